import { accountStore } from "~/lib/account-store";

/** The content policy lets a page run code from its own origin only. So the page puts the code of the other pages into
 * the browser's cache while its member still responds. */

const FILES_URL = "/files.json"; // The build writes it (`worker/file-list.ts`).

/** Returns what caches the files that the signed-in person may open, one at a time. After a failure its next call goes
 * on. */
export function createSiteCacher(): () => Promise<void> {
  const cached = new Set<string>();
  let cachedFor: "guest" | "staff" | undefined;
  let isCaching = false;

  return async () => {
    const reader = accountStore.get()?.role === "merchant" ? "staff" : "guest";
    if (isCaching || cachedFor === reader || cachedFor === "staff") return;
    isCaching = true;
    try {
      const { guest, staff } = (await (await fetch(FILES_URL)).json()) as Record<"guest" | "staff", string[]>;
      for (const file of reader === "staff" ? [...guest, ...staff] : guest) {
        if (cached.has(file)) continue;
        await (await fetch(file, { priority: "low" })).blob();
        cached.add(file);
      }
      cachedFor = reader;
    } catch {
      // The member is gone.
    } finally {
      isCaching = false;
    }
  };
}
