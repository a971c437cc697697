import { accountStore } from "~/lib/account-store";
import { currentLanguage } from "~/lib/language";
import { lastWorkBar } from "~/lib/last-work-bar";
import { readStored, writeStored } from "~/lib/storage";

/** The content security policy allows scripts only from the page's own origin. The page therefore loads the code of the
 * pages that its user can reach into the browser's cache while its member is still up. */

const FILES_URL = "/files.json"; // The build writes it (`worker/file-list.ts`).
const STORED_AS = "cached-build";
const BUILD = import.meta.url; // The file's name has a hash that changes with the name of any other file.
/** If an earlier visit has cached the same files, the page draws first. The browser may have evicted some since. */
const RECHECK_DELAY_MS = 5_000;
/** The paths of the routes that are declared with `staffPage`. */
const STAFF_PAGE = /^\/(work|admin|cluster|invitation|join|notifications\/settings|bars\/[^/]+\/pickup)(\/|$)/;
const WHOLE_SITE = "all";

interface SiteFiles {
  guest: string[];
  /** All other files, including every language. */
  staff: string[];
  languages: Record<string, string[]>;
}

/** Staff pages can be reached only with an account, which a table's guest does not have. */
function mayOpenStaffPages(): boolean {
  const { pathname } = location;
  const role = accountStore.get()?.role ?? "guest";
  return role !== "guest" || lastWorkBar() !== null || pathname === "/sign-in" || STAFF_PAGE.test(pathname);
}

/** Caches the guest pages in the page's language, and the whole site once its user may be staff. */
export class SiteCacher {
  #cached = new Set<string>();
  #wantsWholeSite = false;
  #completed: string | undefined;
  #hasCachedGuestFiles = false;
  #isCaching = false;
  #createdAt = performance.now();

  /** Whether this visit or an earlier one has cached all the guest pages. */
  get hasGuestFiles(): boolean {
    return this.#hasCachedGuestFiles || readStored(STORED_AS, String)?.startsWith(`${BUILD} `) === true;
  }

  /** Whether the page at `path` was left out. */
  hasSkipped(path: string): boolean {
    return !this.#wantsWholeSite && STAFF_PAGE.test(path);
  }

  /** Fetches the missing files one at a time, the guests' first. After a failure, the next call continues. */
  async cache(): Promise<void> {
    this.#wantsWholeSite ||= mayOpenStaffPages();
    const part = this.#wantsWholeSite ? WHOLE_SITE : currentLanguage();
    const name = `${BUILD} ${part}`;
    if (this.#isCaching || this.#completed === part) return;
    if (readStored(STORED_AS, String) === name && performance.now() < this.#createdAt + RECHECK_DELAY_MS) return;
    this.#isCaching = true;
    try {
      const { guest, staff, languages } = (await (await fetch(FILES_URL)).json()) as SiteFiles;
      await this.#fetchMissing([...guest, ...(languages[currentLanguage()] ?? [])]);
      this.#hasCachedGuestFiles = true;
      if (part === WHOLE_SITE) await this.#fetchMissing(staff);
      this.#completed = part;
      writeStored(STORED_AS, name);
    } catch {
      // The member is unreachable. The next call continues.
    } finally {
      this.#isCaching = false;
    }
  }

  async #fetchMissing(files: readonly string[]): Promise<void> {
    for (const file of files) {
      if (this.#cached.has(file)) continue;
      const response = await fetch(file, { priority: "low" });
      await response.blob();
      if (!response.ok) throw new Error(`${file} is not available.`);
      this.#cached.add(file);
    }
  }
}
