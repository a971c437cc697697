import { createMemoryHistory, createRootRoute, createRouter } from "@tanstack/react-router";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { endSession, rememberAccount } from "~/lib/account-store";
import { follow } from "~/lib/live";
import { startLive } from "~/lib/live-stream";
import { currentMember, fetchFromMember } from "~/lib/member";
import { startFailover } from "./failover";
import { ANN, fake, HOME, network, ROUND_MS, SECOND, SLOW_BODY_MS, THIRD } from "./members.fixture";
import { SiteCacher } from "./site-files";

let stop: () => void;
const unmoved = { ...currentMember.get() };

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const last = (path: string) => fake.seen.findLast((one) => one.path === path);
const origin = () => currentMember.get().origin;

const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });

function start(): void {
  const tag = document.createElement("meta");
  tag.content = `${location.origin} ${SECOND} ${THIRD}`;
  tag.dataset.cluster = "7";
  stop = startFailover(tag, router, () => undefined);
}

/** Opens a live stream until the end of the test, and waits until just after one of its heartbeats. */
async function openStream(): Promise<void> {
  const handlers = { current: { onState: () => undefined, onPoll: () => undefined } };
  const stops = [stop, follow({ topic: "menu:owl", handlers }), startLive()];
  stop = () => stops.forEach((end) => end());
  await pass(3 * ROUND_MS + 10);
}

async function restartAsVisitor(): Promise<void> {
  stop();
  endSession();
  fake.seen = [];
  start();
  await pass(0);
}

beforeEach(async () => {
  localStorage.clear(); // This is the first visit.
  vi.useFakeTimers();
  vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const timeout = new AbortController();
    setTimeout(() => timeout.abort(), ms);
    return timeout.signal;
  });
  vi.stubGlobal("fetch", network);
  [fake.states, fake.seen] = [{}, []];
  rememberAccount(ANN);
  start();
  await pass(0);
});

afterEach(async () => {
  stop();
  endSession();
  await pass(5_000);
  currentMember.set({ ...unmoved });
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each(["silent", "refusing", "without quorum"] as const)("fails over in 5 s if a member is %s", async (state) => {
  await pass(1_001); // Just after a heartbeat.
  fake.states = { [HOME]: state, [SECOND]: "without quorum", [THIRD]: "without quorum" };
  await pass(2_000); // The election takes this long.
  fake.states = { [HOME]: state };
  await pass(2_000);
  expect([SECOND, THIRD]).toContain(origin());
});

it("sends no probe while the stream has a heartbeat", async () => {
  await openStream();
  fake.seen = [];
  await pass(60_000);
  expect(fake.seen).toEqual([]);
});

it.each([
  ["silent", 2_950],
  ["refusing", 1_450],
  ["without quorum", 1_450],
] as const)("leaves a %s member within %i ms, with or without a stream", async (state, ms) => {
  const failAndRecover = async () => {
    fake.states = { [HOME]: state };
    await pass(ms);
    expect(origin()).not.toBe(HOME);
    fake.states = {};
    await pass(5_000);
    expect(origin()).toBe(HOME);
  };
  await pass(1_001);
  await failAndRecover();
  await openStream();
  await failAndRecover();
});

it("stays on the home member if it is ready again after an election", async () => {
  fake.states = { [HOME]: "without quorum", [SECOND]: "without quorum", [THIRD]: "silent" };
  await pass(1_100);
  fake.states = { [THIRD]: "silent" };
  await pass(5_000);
  expect(origin()).toBe(HOME);
});

it.each([
  ["ready", HOME],
  ["refusing", SECOND],
] as const)("waits a moment for the home member after an offline reload: %s", async (state, expected) => {
  stop();
  fake.states = { [HOME]: "refusing", [SECOND]: "refusing", [THIRD]: "refusing" };
  start();
  await pass(18_000);
  fake.states[SECOND] = "ready";
  await pass(1_000);
  expect(origin()).toBe(HOME);
  fake.states[HOME] = state;
  await pass(5_000);
  expect(origin()).toBe(expected);
});

it("never fails over or sends the token to another cluster's node at a member's address", async () => {
  fake.states = { [HOME]: "silent", [SECOND]: "stranger", [THIRD]: "refusing" };
  await pass(20_000);
  expect(origin()).toBe(HOME);
  expect(fake.seen.filter(({ headers }) => headers.has("Authorization"))).toEqual([]);
});

it.each(["silent", "dying"] as const)("aborts a request to a %s member on failover", async (state) => {
  fake.states = { [HOME]: state };
  const failed = vi.fn<(error: unknown) => void>();
  void fetchFromMember("/api/v1/me")
    .then((response) => response.json())
    .catch(failed);
  await pass(5_000);
  expect(String(failed.mock.lastCall)).toContain("moved to another member");
});

it("sends the session token and last write index to the new member, without cookies", async () => {
  fake.states = { [HOME]: "silent", [THIRD]: "silent" };
  await pass(5_000);
  await fetchFromMember("/api/v1/me", { method: "PATCH", body: "{}" });
  await fetchFromMember("/api/v1/me");
  const sent = last("/api/v1/me");
  expect([sent?.origin, sent?.credentials]).toEqual([SECOND, "omit"]);
  expect(sent?.headers.get("Authorization")).toBe("Bearer of-the-cookie");
  expect(sent?.headers.get("BiteByte-Min-Index")).toBe("42");
  endSession();
  await fetchFromMember("/api/v1/me");
  expect(last("/api/v1/me")?.headers.has("Authorization")).toBe(false);
});

it("copies a session opened on another member into the cookie when returning to the home member", async () => {
  fake.states = { [HOME]: "refusing" };
  await pass(5_000);
  await fetchFromMember("/api/v1/session", { method: "POST", body: "{}" });
  fake.seen = [];
  fake.states = {};
  await pass(1_100);
  expect(origin()).toBe(HOME);
  expect(fake.seen.find(({ path }) => path.endsWith("/handover"))?.headers.get("Authorization")).toBe("Bearer new");
});

it("does not return to the home member while a response is still arriving", async () => {
  fake.states = { [HOME]: "refusing", [THIRD]: "refusing" };
  await pass(5_000);
  fake.states = { [SECOND]: "slow" };
  const waiting = fetchFromMember("/api/v1/me", { method: "PATCH", body: "{}" });
  await pass(SLOW_BODY_MS - 1);
  expect(origin()).toBe(SECOND);
  await pass(1_100);
  expect([(await waiting).ok, origin()]).toEqual([true, HOME]);
});

const fetched = () => fake.seen.map(({ path }) => path).filter((path) => path.endsWith(".js"));

it("caches the guest pages in one language for a visitor, and the staff pages once they sign in", async () => {
  await restartAsVisitor();
  expect(fetched()).toEqual(["/assets/cart.js", "/en.js"]);
  rememberAccount(ANN);
  await pass(0);
  expect(fetched()).toEqual(["/assets/cart.js", "/en.js", "/assets/board.js"]);
});

it.each([
  ["a visitor", restartAsVisitor, [[`${SECOND}/work/owl`]]],
  ["an account", () => Promise.resolve(), []],
])("loads a staff page from the new member only if it was not cached: %s", async (_, begin, loads) => {
  await begin();
  const assign = vi.spyOn(location, "assign").mockReturnValue();
  fake.states = { [HOME]: "silent", [THIRD]: "silent" };
  await pass(5_000);
  rememberAccount(ANN);
  const slug = "owl";
  for (const path of ["/orders", `/work/${slug}`]) {
    router.history.push(path);
    await router.load();
  }
  expect(assign.mock.calls).toEqual(loads);
});

it("retries caching the site's files after a 503 from an overloaded member", async () => {
  localStorage.clear(); // This is the first visit.
  const siteFiles = new SiteCacher();
  fake.states = { [HOME]: "overloaded" };
  await siteFiles.cache();
  [fake.states, fake.seen] = [{}, []];
  await siteFiles.cache();
  expect(fetched()).toEqual(["/assets/cart.js", "/en.js", "/assets/board.js"]);
});
