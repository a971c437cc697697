/**
 * The files of this site, kept in the browser so that it opens without a network.
 *
 * Each build has a cache of its own, complete or absent. Files under `/assets/` are named after what is in
 * them, so a page that was opened before an update goes on finding its own in the older cache.
 */

const CACHE_PREFIX = "site-";
const BUILDS_MAX = 3; // Who leaves a page open over more updates than that is asked to load it anew.
const ANSWER_MS_MAX = 4_000; // A network that takes longer for a page of 1 KB is none.
// An ingress speaks for a node that is gone. A node serves the page at any path, so a 404 is a proxy's too.
const GATEWAY_STATUSES = new Set([404, 502, 503, 504]);
const PAGE = "/";

export interface Build {
  /** Differs whenever a file does. */
  version: string;
  /** The script that the page of this build begins with. */
  entry: string;
}

const openCache = ({ version }: Build) => caches.open(CACHE_PREFIX + version);

/** Fetches those of `files` that this build's cache lacks. */
export async function cacheFiles(build: Build, files: readonly string[]): Promise<void> {
  const cache = await openCache(build);
  const kept = new Set((await cache.keys()).map(({ url }) => new URL(url).pathname));
  await cache.addAll(files.filter((file) => !kept.has(file)));
}

/** Keeps the page and all that it needs. Raises an error where the node that answers has another build,
 * which happens during an update: the browser then tries again later. */
export async function cacheSite(build: Build, files: readonly string[]): Promise<void> {
  await cacheFiles(build, [PAGE, ...files]);
  const cache = await openCache(build);
  const page = await (await cache.match(PAGE))?.text();
  if (page?.includes(build.entry) === true) return;
  await cache.delete(PAGE);
  throw new Error("The page is of another build than this worker.");
}

/** Deletes the oldest builds, never this one. */
export async function deleteOldBuilds({ version }: Build): Promise<void> {
  const others = (await caches.keys()).filter(
    (name) => name.startsWith(CACHE_PREFIX) && name !== CACHE_PREFIX + version,
  );
  await Promise.all(others.slice(0, 1 - BUILDS_MAX).map((name) => caches.delete(name)));
}

/** A file of the site: this build's, an older one's, or the node's. */
export async function serveFile(build: Build, request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  const found = (await (await openCache(build)).match(pathname)) ?? (await caches.match(pathname));
  return found ?? fetch(request);
}

/** The page as the node has it, or the kept one where no node answers in time. */
export async function servePage(build: Build, request: Request): Promise<Response> {
  const kept = await (await openCache(build)).match(PAGE);
  const answer = fetch(request);
  if (kept === undefined) return answer;
  const late = new Promise<undefined>((resolve) => void setTimeout(resolve, ANSWER_MS_MAX));
  const first = await Promise.race([answer.catch(() => undefined), late]);
  return first === undefined || GATEWAY_STATUSES.has(first.status) ? kept : first;
}
