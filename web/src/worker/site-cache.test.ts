import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { serveFile, servePage, deleteOldBuilds, cacheFiles, cacheSite } from "./site-cache";

const BAR = "https://bar.test";
const build = (version: string) => ({ version, entry: `assets/index-${version}.js` });

/** What the nodes have, by path. Missing: no network. */
let served: Map<string, string>;
let kept: Map<string, Map<string, string>>;

const pathOf = (request: Request | string) =>
  new URL(typeof request === "string" ? request : request.url, BAR).pathname;

async function fetchServed(request: Request | string): Promise<Response> {
  const body = served.get(pathOf(request));
  if (body === undefined) throw new TypeError("Failed to fetch");
  return new Response(body);
}

/** Cache Storage as far as the worker uses it, with its rule that `addAll` keeps all or nothing. */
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

it("opens any page without a network", async () => {
  serve("one");
  await install("one");
  served.clear();
  expect(await textOf(servePage(build("one"), new Request(`${BAR}/bars/night-owl`)))).toContain("index-one");
});

it("shows the page that the node has while there is one", async () => {
  serve("one");
  await install("one");
  served.set("/orders", "of the node");
  expect(await textOf(servePage(build("one"), new Request(`${BAR}/orders`)))).toBe("of the node");
});

it("opens the kept page when the network says nothing for seconds", async () => {
  serve("one");
  await install("one");
  vi.useFakeTimers();
  vi.stubGlobal("fetch", () => new Promise(() => undefined));
  const opened = textOf(servePage(build("one"), new Request(`${BAR}/`)));
  await vi.advanceTimersByTimeAsync(5_000);
  vi.useRealTimers();
  expect(await opened).toContain("index-one");
});

it("gives a page of the build before its files after an update", async () => {
  serve("one");
  await install("one");
  serve("two");
  await install("two");
  await deleteOldBuilds(build("two"));
  const late = new Request(`${BAR}/assets/cart-one.js`);
  expect(await textOf(serveFile(build("two"), late))).toBe("cart one");
});

it("keeps three builds, the present one among them", async () => {
  for (const version of ["one", "two", "three", "four"]) {
    serve(version);
    await install(version);
  }
  await deleteOldBuilds(build("one")); // The one before the update is back.
  expect([...kept.keys()]).toEqual(["site-one", "site-three", "site-four"]);
});

it("is not installed while another node still serves the build before", async () => {
  serve("two");
  served.set("/", '<script src="/assets/index-one.js">');
  await expect(install("two")).rejects.toThrow("another build");
  serve("two");
  await install("two");
  served.clear();
  expect(await textOf(servePage(build("two"), new Request(`${BAR}/`)))).toContain("index-two");
});

it("fetches no file twice", async () => {
  serve("one");
  await install("one");
  served.clear();
  await cacheFiles(build("one"), ["/assets/cart-one.js"]);
});

it.each([404, 502, 503, 504])("opens the cached page when a proxy without a node responds with %i", async (status) => {
  serve("one");
  await install("one");
  vi.stubGlobal("fetch", async () => new Response("no backend", { status }));
  expect(await textOf(servePage(build("one"), new Request(`${BAR}/orders`)))).toContain("index-one");
});
