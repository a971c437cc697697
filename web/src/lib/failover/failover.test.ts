import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { endSession, rememberAccount } from "~/lib/account-store";
import { currentMember, fetchFromMember } from "~/lib/member";
import { startFailover } from "./failover";
import { createSiteCacher } from "./site-files";

const HOME = "";
const SECOND = "http://10.0.0.2:8080";
const THIRD = "http://10.0.0.3:8080";
const SLOW_BODY_MS = 3_000;
const ANN = { id: "ann", email: "ann@example.org", display_name: "Ann", role: "customer" } as const;

type State = "ready" | "slow" | "silent" | "dying" | "refusing" | "overloaded" | "without quorum" | "stranger";

let states: Record<string, State>;
let seen: { origin: string; path: string; headers: Headers; credentials: string | undefined }[];
let stop: () => void;
const unmoved = { ...currentMember.get() };

function respond(path: string, state: State): Response {
  const headers = { "BiteByte-Cluster": state === "stranger" ? "8" : "7", "BiteByte-Index": "42" };
  if (path === "/readyz") return new Response("{}", { status: state === "without quorum" ? 503 : 200, headers });
  if (path === "/files.json") return Response.json({ guest: ["/assets/cart.js"], staff: ["/assets/board.js"] });
  if (state === "slow")
    return new Response(new ReadableStream({ start: (body) => void setTimeout(() => body.close(), SLOW_BODY_MS) }));
  if (state === "overloaded") return new Response("{}", { status: 503, headers });
  if (path === "/api/v1/session") return Response.json({ token: "new", account: ANN }, { status: 201, headers });
  return Response.json({ token: "of-the-cookie" }, { headers });
}

/** A fake `fetch` for three members, each of which behaves as `states` says. */
async function network(input: string, init: RequestInit = {}): Promise<Response> {
  const origin = [SECOND, THIRD].find((one) => input.startsWith(one)) ?? HOME;
  const path = input.slice(origin.length);
  const state = states[origin] ?? "ready";
  seen.push({ origin, path, headers: new Headers(init.headers), credentials: init.credentials });
  if (state === "refusing") throw new TypeError("refused");
  const onAbort = (fail: (reason: unknown) => void) =>
    init.signal?.addEventListener("abort", () => fail(init.signal?.reason));
  if (state === "silent") return new Promise((_, reject) => onAbort(reject));
  if (state !== "dying") return respond(path, state);
  states[origin] = "silent"; // The member dies between the headers and the body.
  return new Response(new ReadableStream({ start: (body) => onAbort((reason) => body.error(reason)) }));
}

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const last = (path: string) => seen.findLast((one) => one.path === path);
const origin = () => currentMember.get().origin;

function start(): void {
  const tag = document.createElement("meta");
  tag.content = `${location.origin} ${SECOND} ${THIRD}`;
  tag.dataset.cluster = "7";
  stop = startFailover(tag);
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
  [states, seen] = [{}, []];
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
  states = { [HOME]: state, [SECOND]: "without quorum", [THIRD]: "without quorum" };
  await pass(2_000); // The election takes this long.
  states = { [HOME]: state };
  await pass(2_000);
  expect([SECOND, THIRD]).toContain(origin());
});

it("stays on the home member if it is ready again after an election", async () => {
  states = { [HOME]: "without quorum", [SECOND]: "without quorum", [THIRD]: "silent" };
  await pass(1_100);
  states = { [THIRD]: "silent" };
  await pass(5_000);
  expect(origin()).toBe(HOME);
});

it.each([
  ["ready", HOME],
  ["refusing", SECOND],
] as const)("waits a moment for the home member after an offline reload: %s", async (state, expected) => {
  stop();
  states = { [HOME]: "refusing", [SECOND]: "refusing", [THIRD]: "refusing" };
  start();
  await pass(18_000);
  states[SECOND] = "ready";
  await pass(1_000);
  expect(origin()).toBe(HOME);
  states[HOME] = state;
  await pass(5_000);
  expect(origin()).toBe(expected);
});

it("never fails over or sends the token to another cluster's node at a member's address", async () => {
  states = { [HOME]: "silent", [SECOND]: "stranger", [THIRD]: "refusing" };
  await pass(20_000);
  expect(origin()).toBe(HOME);
  expect(seen.filter(({ headers }) => headers.has("Authorization"))).toEqual([]);
});

it.each(["silent", "dying"] as const)("aborts a request to a %s member on failover", async (state) => {
  states = { [HOME]: state };
  const failed = vi.fn<(error: unknown) => void>();
  void fetchFromMember("/api/v1/me")
    .then((response) => response.json())
    .catch(failed);
  await pass(5_000);
  expect(String(failed.mock.lastCall)).toContain("moved to another member");
});

it("sends the session token and last write index to the new member, without cookies", async () => {
  states = { [HOME]: "silent", [THIRD]: "silent" };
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
  states = { [HOME]: "refusing" };
  await pass(5_000);
  await fetchFromMember("/api/v1/session", { method: "POST", body: "{}" });
  seen = [];
  states = {};
  await pass(1_100);
  expect(origin()).toBe(HOME);
  expect(seen.find(({ path }) => path.endsWith("/handover"))?.headers.get("Authorization")).toBe("Bearer new");
});

it("does not return to the home member while a response is still arriving", async () => {
  states = { [HOME]: "refusing", [THIRD]: "refusing" };
  await pass(5_000);
  states = { [SECOND]: "slow" };
  const waiting = fetchFromMember("/api/v1/me", { method: "PATCH", body: "{}" });
  await pass(SLOW_BODY_MS - 1);
  expect(origin()).toBe(SECOND);
  await pass(1_100);
  expect([(await waiting).ok, origin()]).toEqual([true, HOME]);
});

it("caches every page, since a guest may sign in as staff after a failover", () => {
  expect([last("/assets/cart.js")?.origin, last("/assets/board.js")?.origin]).toEqual([HOME, HOME]);
});

it("retries caching the site's files after a 503 from an overloaded member", async () => {
  localStorage.clear(); // This is the first visit.
  const cacheSiteFiles = createSiteCacher();
  states = { [HOME]: "overloaded" };
  await cacheSiteFiles();
  [states, seen] = [{}, []];
  await cacheSiteFiles();
  expect(seen.map(({ path }) => path)).toEqual(["/files.json", "/assets/cart.js", "/assets/board.js"]);
});
