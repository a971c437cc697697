import { afterEach, expect, it, vi } from "vitest";
import { createSiteCacher } from "./site-files";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("caches the site at once until a visit has cached all of it, and later only after the page has drawn", async () => {
  vi.useFakeTimers();
  localStorage.clear();
  const fetch = vi
    .fn(async () => Response.json({ guest: ["/cart.js"], staff: [] }))
    .mockRejectedValueOnce(new TypeError("refused"));
  vi.stubGlobal("fetch", fetch);
  await createSiteCacher()();
  await createSiteCacher()();
  expect(fetch).toHaveBeenCalledTimes(3);
  const cacheAgain = createSiteCacher();
  await cacheAgain();
  expect(fetch).toHaveBeenCalledTimes(3);
  vi.advanceTimersByTime(5_000);
  await cacheAgain();
  expect(fetch).toHaveBeenCalledTimes(5);
});
