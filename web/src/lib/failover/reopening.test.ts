import { createMemoryHistory, createRootRoute, createRouter } from "@tanstack/react-router";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { endSession, rememberAccount } from "~/lib/account-store";
import { currentMember } from "~/lib/member";
import { startFailover } from "./failover";
import { ANN, fake, HOME, network, SECOND } from "./members.fixture";
import { SiteCacher } from "./site-files";

const unmoved = { ...currentMember.get() };

beforeEach(() => {
  localStorage.clear();
  endSession();
  fake.states = {};
  vi.useFakeTimers();
  vi.stubGlobal("fetch", network);
});

afterEach(async () => {
  endSession();
  await vi.advanceTimersByTimeAsync(5_000);
  currentMember.set({ ...unmoved });
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  ["a visitor on a first scan", () => undefined, [[SECOND]]],
  ["not a visitor who has cached it earlier", () => new SiteCacher().cache(), []],
  ["not an account, which would be signed out", () => rememberAccount(ANN), []],
])("reopens the site at the new member if its own fails at once: %s", async (_, prepare, calls) => {
  await prepare();
  fake.states = { [HOME]: "refusing" };
  const tag = Object.assign(document.createElement("meta"), { content: SECOND });
  tag.dataset.cluster = "7";
  const reopenAt = vi.fn<(origin: string) => void>();
  const stop = startFailover(
    tag,
    createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() }),
    reopenAt,
  );
  await vi.advanceTimersByTimeAsync(10_000);
  stop();
  expect(currentMember.get().origin).toBe(SECOND);
  expect(reopenAt.mock.calls).toEqual(calls);
});
