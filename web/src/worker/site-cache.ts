/**
 * Caches the site's files so that it opens offline.
 *
 * Each build has its own cache, which is complete or absent. Files under `/assets/` are named by content hash, so a
 * page that was opened before an update still finds its files in the older cache.
 */

const CACHE_PREFIX = "site-";
const BUILDS_MAX = 3; // A page that stays open through more updates than this asks the user to reload.
const RESPONSE_MS_MAX = 4_000; // A network that needs longer for a 1 KB page counts as offline.
const PAGE = "/";

export interface Build {
  /** A hash that changes whenever any file does. */
  version: string;
  /** The entry script that this build's HTML page loads. */
  entry: string;
}

const openCache = ({ version }: Build) => caches.open(CACHE_PREFIX + version);

/** Fetches those of `files` that this build's cache lacks. */
export async function cacheFiles(build: Build, files: readonly string[]): Promise<void> {
  const cache = await openCache(build);
  const kept = new Set((await cache.keys()).map(({ url }) => new URL(url).pathname));
  await cache.addAll(files.filter((file) => !kept.has(file)));
}

/** Caches the HTML page and `files`. Throws if the page comes from a node with another build, which happens during a
 * rolling update. The browser then retries the installation later. */
export async function cacheSite(build: Build, files: readonly string[]): Promise<void> {
  await cacheFiles(build, [PAGE, ...files]);
  const cache = await openCache(build);
  const page = await (await cache.match(PAGE))?.text();
  if (page?.includes(build.entry) === true) return;
  await cache.delete(PAGE);
  throw new Error("The page is of another build than this worker.");
}

/** Deletes the oldest caches beyond `BUILDS_MAX`, but never the current build's. */
export async function deleteOldBuilds({ version }: Build): Promise<void> {
  const others = (await caches.keys()).filter(
    (name) => name.startsWith(CACHE_PREFIX) && name !== CACHE_PREFIX + version,
  );
  await Promise.all(others.slice(0, 1 - BUILDS_MAX).map((name) => caches.delete(name)));
}

/** Serves a file from this build's cache, an older build's cache or the network, in that order. */
export async function serveFile(build: Build, request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  const found = (await (await openCache(build)).match(pathname)) ?? (await caches.match(pathname));
  return found ?? fetch(request);
}

/** Serves the HTML page from the network, or from the cache if no node responds in time. */
export async function servePage(build: Build, request: Request): Promise<Response> {
  const kept = await (await openCache(build)).match(PAGE);
  const answer = fetch(request);
  if (kept === undefined) return answer;
  const late = new Promise<undefined>((resolve) => void setTimeout(resolve, RESPONSE_MS_MAX));
  const first = await Promise.race([answer.catch(() => undefined), late]);
  // Proxies have many 5xx statuses for a node that is down. A node serves the page at any path, so a 404 is theirs too.
  return first === undefined || first.status === 404 || first.status > 500 ? kept : first;
}
