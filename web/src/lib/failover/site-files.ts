import { readStored, writeStored } from "~/lib/storage";

/** The content security policy allows scripts only from the page's own origin. The page therefore loads the code of all
 * other pages into the browser's cache while its member is still up. */

const FILES_URL = "/files.json"; // The build writes it (`worker/file-list.ts`).
const STORED_AS = "cached-build";
const BUILD = import.meta.url; // The file's name has a hash that changes with the name of any other file.
/** If an earlier visit has cached this build, the page draws first. The browser may have evicted files since. */
const RECHECK_DELAY_MS = 5_000;

/** Returns a function that caches every page, one file at a time and the guests' first. Staff pages are included for
 * everybody, because anybody may sign in after a failover. After a failure, the next call continues. */
export function createSiteCacher(): () => Promise<void> {
  const cached = new Set<string>();
  let isComplete = false;
  let isCaching = false;
  const startsAt = readStored(STORED_AS, String) === BUILD ? performance.now() + RECHECK_DELAY_MS : 0;

  return async () => {
    if (isCaching || isComplete || performance.now() < startsAt) return;
    isCaching = true;
    try {
      const { guest, staff } = (await (await fetch(FILES_URL)).json()) as Record<"guest" | "staff", string[]>;
      for (const file of [...guest, ...staff]) {
        if (cached.has(file)) continue;
        const response = await fetch(file, { priority: "low" });
        await response.blob();
        if (!response.ok) return;
        cached.add(file);
      }
      isComplete = true;
      writeStored(STORED_AS, BUILD);
    } catch {
      // The member is unreachable. The next call continues.
    } finally {
      isCaching = false;
    }
  };
}
