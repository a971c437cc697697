import { readFileSync } from "node:fs";
import { afterEach, expect, it, vi } from "vitest";
import { SiteCacher } from "./site-files";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("caches the site at once until a visit has cached all of it, and later only after the page has drawn", async () => {
  vi.useFakeTimers();
  localStorage.clear();
  const fetch = vi
    .fn(async () => Response.json({ guest: ["/cart.js"], staff: [], languages: {} }))
    .mockRejectedValueOnce(new TypeError("refused"));
  vi.stubGlobal("fetch", fetch);
  await new SiteCacher().cache();
  await new SiteCacher().cache();
  expect(fetch).toHaveBeenCalledTimes(3);
  const again = new SiteCacher();
  await again.cache();
  expect(fetch).toHaveBeenCalledTimes(3);
  vi.advanceTimersByTime(5_000);
  await again.cache();
  expect(fetch).toHaveBeenCalledTimes(5);
});

it("knows which routes are staff pages", () => {
  const source = readFileSync("src/app/router.tsx", "utf8");
  const routes = [...source.matchAll(/(?:atRoot|withNext)\("([^"]+)", (\w+)/g)];
  expect(routes.length).toBeGreaterThan(20);
  const skipped = routes.filter(([, path = ""]) => new SiteCacher().hasSkipped(path));
  expect(skipped).toEqual(routes.filter((route) => route[2] === "staffPage"));
});
