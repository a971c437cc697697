import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { serveFile, servePage, deleteOldBuilds, cacheFiles, cacheSite } from "./site-cache";

const BAR = "https://bar.test";
const build = (version: string) => ({ version, entry: `assets/index-${version}.js` });

/** The files that the server has, by path. Any other path fails like a network error. */
let served: Map<string, string>;
let kept: Map<string, Map<string, string>>;

const pathOf = (request: Request | string) =>
  new URL(typeof request === "string" ? request : request.url, BAR).pathname;

async function fetchServed(request: Request | string): Promise<Response> {
  const body = served.get(pathOf(request));
  if (body === undefined) throw new TypeError("Failed to fetch");
  return new Response(body);
}

/** A fake of the Cache API. Like the real one, `addAll` stores all files or none. */
function openKept(name: string) {
  const files = kept.get(name) ?? new Map<string, string>();
  kept.set(name, files);
  return {
    keys: async () => [...files.keys()].map((path) => ({ url: BAR + path })),
    match: async (path: string) => (files.has(path) ? new Response(files.get(path)) : undefined),
    delete: async (path: string) => files.delete(path),
    addAll: async (paths: string[]) => {
      const bodies = await Promise.all(paths.map(async (path) => (await fetchServed(path)).text()));
      paths.forEach((path, index) => files.set(path, bodies[index] ?? ""));
    },
  };
}

function serve(version: string): void {
  served = new Map([
    ["/", `<script src="/assets/index-${version}.js">`],
    [`/assets/index-${version}.js`, `entry ${version}`],
    [`/assets/cart-${version}.js`, `cart ${version}`],
  ]);
}

const install = (version: string) =>
  cacheSite(build(version), [`/assets/index-${version}.js`, `/assets/cart-${version}.js`]);
const textOf = async (answer: Promise<Response>) => (await answer).text();

beforeEach(() => {
  kept = new Map();
  vi.stubGlobal("fetch", fetchServed);
  vi.stubGlobal("caches", {
    open: async (name: string) => openKept(name),
    keys: async () => [...kept.keys()],
    delete: async (name: string) => kept.delete(name),
    match: async (path: string) => {
      const found = [...kept.values()].find((files) => files.has(path));
      return found && new Response(found.get(path));
    },
  });
});

afterEach(() => vi.unstubAllGlobals());

it("serves the cached page for any path while offline", async () => {
  serve("one");
  await install("one");
  served.clear();
  expect(await textOf(servePage(build("one"), new Request(`${BAR}/bars/night-owl`)))).toContain("index-one");
});

it("serves the page from the network while a node responds", async () => {
  serve("one");
  await install("one");
  served.set("/orders", "of the node");
  expect(await textOf(servePage(build("one"), new Request(`${BAR}/orders`)))).toBe("of the node");
});

it("serves the cached page when the network request times out", async () => {
  serve("one");
  await install("one");
  vi.useFakeTimers();
  vi.stubGlobal("fetch", () => new Promise(() => undefined));
  const opened = textOf(servePage(build("one"), new Request(`${BAR}/`)));
  await vi.advanceTimersByTimeAsync(5_000);
  vi.useRealTimers();
  expect(await opened).toContain("index-one");
});

it("still serves the previous build's files after an update", async () => {
  serve("one");
  await install("one");
  serve("two");
  await install("two");
  await deleteOldBuilds(build("two"));
  const late = new Request(`${BAR}/assets/cart-one.js`);
  expect(await textOf(serveFile(build("two"), late))).toBe("cart one");
});

it("keeps three builds in the cache, always including the current one", async () => {
  for (const version of ["one", "two", "three", "four"]) {
    serve(version);
    await install(version);
  }
  await deleteOldBuilds(build("one")); // The site was rolled back to the first build.
  expect([...kept.keys()]).toEqual(["site-one", "site-three", "site-four"]);
});

it("fails to install while a node still serves the previous build's page", async () => {
  serve("two");
  served.set("/", '<script src="/assets/index-one.js">');
  await expect(install("two")).rejects.toThrow("another build");
  serve("two");
  await install("two");
  served.clear();
  expect(await textOf(servePage(build("two"), new Request(`${BAR}/`)))).toContain("index-two");
});

it("does not download a file that is already cached", async () => {
  serve("one");
  await install("one");
  served.clear();
  await cacheFiles(build("one"), ["/assets/cart-one.js"]);
});

it.each([404, 502, 503, 504, 520, 524, 530])(
  "opens the cached page when a proxy without a node responds with %i",
  async (status) => {
    serve("one");
    await install("one");
    vi.stubGlobal("fetch", async () => new Response("no backend", { status }));
    expect(await textOf(servePage(build("one"), new Request(`${BAR}/orders`)))).toContain("index-one");
  },
);
