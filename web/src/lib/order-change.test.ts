import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { moveOrder } from "~/client/sdk.gen";
import { endSession, rememberAccount } from "~/lib/account-store";
import { ANN } from "~/lib/failover/members.fixture";
import { changeOrderStatus } from "~/lib/order-change";
import { ConnectionLost, type ApiProblem } from "~/lib/problem";
import { RESEND_MS_MAX } from "~/lib/resend";

type Fate = "request lost" | "response lost" | "no leader" | "tunnel down";

/** The server's order, and what happens to the next requests for a change. */
let order: { id: string; status: string; version: number; history: { actor_id: string }[] };
let fates: Fate[];
let sentCount: number;

function step(status: string, actorId: string): void {
  order = { ...order, status, version: order.version + 1, history: [...order.history, { actor_id: actorId }] };
}

async function server(request: Request): Promise<Response> {
  if (request.method === "GET") return Response.json(order);
  sentCount += 1;
  const fate = fates.shift();
  if (fate === "request lost") throw new TypeError("refused");
  if (fate === "no leader") return Response.json({ code: "no_leader" }, { status: 503 });
  if (fate === "tunnel down") return new Response("error code: 1033", { status: 530 });
  if (request.headers.get("If-Match") !== `"${order.version}"`)
    return Response.json({ code: "stale_version" }, { status: 412 });
  step("preparing", ANN.id);
  if (fate === "response lost") throw new TypeError("reset");
  return Response.json(order);
}

/** Taps Start on version 4, and returns the new version or the error. `meanwhile` runs after the first attempt. */
async function start(meanwhile?: () => void): Promise<unknown> {
  const outcome = changeOrderStatus("resending-bar", { id: "a", version: 4 }, "preparing", (request) =>
    moveOrder({ ...request, body: { to: "preparing" } }),
  ).then(
    ({ version }) => version,
    (error: unknown) => (error instanceof ConnectionLost ? "connection lost" : (error as ApiProblem).code),
  );
  await vi.advanceTimersByTimeAsync(1);
  meanwhile?.();
  await vi.advanceTimersByTimeAsync(2 * RESEND_MS_MAX);
  return outcome;
}

beforeEach(() => {
  [order, fates, sentCount] = [{ id: "a", status: "accepted", version: 4, history: [] }, [], 0];
  rememberAccount(ANN);
  vi.useFakeTimers();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", server);
});

afterEach(() => {
  endSession();
  vi.useRealTimers();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it.each<Fate[]>([["request lost", "request lost", "no leader"], ["response lost"], ["tunnel down"]])(
  "applies a step once and reports success after: %s",
  async (...interruptions) => {
    fates = interruptions;
    expect(await start()).toBe(5);
    expect(order.version).toBe(5);
  },
);

it.each([
  ["a colleague took the same step", "request lost", "preparing", "bob"],
  ["the same account took another step", "request lost", "cancelled", ANN.id],
  ["the step applied and was undone", "response lost", "accepted", ANN.id],
] as const)("reports a stale version and changes nothing if %s", async (_, fate, status, actorId) => {
  fates = [fate];
  expect(await start(() => step(status, actorId))).toBe("stale_version");
  expect(order.status).toBe(status);
});

it("gives up if no member responds", async () => {
  fates = Array.from({ length: 1_000 }, () => "request lost");
  expect(await start()).toBe("connection lost");
});

it.each([
  ["the tablet has slept", () => void vi.setSystemTime(Date.now() + 60_000)],
  ["staff have switched", () => rememberAccount({ ...ANN, id: "bob" })],
])("does not resend after %s", async (_, meanwhile) => {
  fates = ["request lost"];
  expect(await start(meanwhile)).toBe("connection lost");
  expect(sentCount).toBe(1);
});
