/** The content security policy allows scripts only from the page's own origin. The page therefore loads the code of all
 * other pages into the browser's cache while its member is still up. */

const FILES_URL = "/files.json"; // The build writes it (`worker/file-list.ts`).

/** Returns a function that caches every page, one file at a time and the guests' first. Staff pages are included for
 * everybody, because anybody may sign in after a failover. After a failure, the next call continues. */
export function createSiteCacher(): () => Promise<void> {
  const cached = new Set<string>();
  let isComplete = false;
  let isCaching = false;

  return async () => {
    if (isCaching || isComplete) return;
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
    } catch {
      // The member is unreachable. The next call continues.
    } finally {
      isCaching = false;
    }
  };
}
