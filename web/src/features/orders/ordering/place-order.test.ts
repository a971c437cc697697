import { afterEach, describe, expect, it, vi } from "vitest";
import { unwrap } from "~/lib/api";
import { ApiProblem, ConnectionLost } from "~/lib/problem";
import { sendUntilDefinite } from "./place-order";

const waits: number[] = [];
const sleepAnHour = async () => void vi.setSystemTime(Date.now() + 3_600_000);
let uncertain = 0;
const sending = {
  isRepeat: false,
  onUncertain: () => {
    uncertain += 1;
  },
  wait: async (ms: number) => void waits.push(ms),
};
const signedOut = new ApiProblem(401, "not_authenticated", "", [], {});
const refusal = new ApiProblem(409, "insufficient_stock", "", [], {});

function answering(...answers: (Error | string)[]) {
  let calls = 0;
  return async () => {
    const answer = answers[Math.min(calls, answers.length - 1)];
    calls += 1;
    if (answer instanceof Error) throw answer;
    return answer;
  };
}

describe("sending an order", () => {
  afterEach(() => {
    uncertain = 0;
    waits.length = 0;
    vi.useRealTimers();
  });

  it("retries after a lost connection or an unknown outcome until it gets a definite response", async () => {
    const unknown = new ApiProblem(503, "outcome_unknown", "", [], {});
    const send = answering(new ConnectionLost(), unknown, unknown, "order 7");
    expect(await sendUntilDefinite(send, sending)).toBe("order 7");
    expect(uncertain).toBe(3);
  });

  it.each([404, 429])("retries after a proxy's %i, which leaves the outcome unknown", async (status) => {
    const answers = [502, status, 201].map((one) => ({
      data: "order 7",
      error: "the proxy's own page",
      response: new Response(null, { status: one }),
    }));
    expect(await sendUntilDefinite(() => unwrap<string>(Promise.resolve(answers.shift() ?? {})), sending)).toBe(
      "order 7",
    );
  });

  it.each([
    [401, "the proxy's own page"],
    [403, "the proxy's own page"],
    [429, { code: "too_many_requests" }],
  ])("keeps the outcome unknown when a retry gets a %i that ignores the idempotency key", async (status, error) => {
    const send = () => unwrap(Promise.resolve({ error, response: new Response(null, { status }) }));
    await expect(sendUntilDefinite(send, { ...sending, isRepeat: true })).rejects.toBeInstanceOf(ConnectionLost);
    await expect(sendUntilDefinite(send, sending)).rejects.toBeInstanceOf(ApiProblem);
  });

  it.each([
    ["overloaded", "1", 1_000, 1_500],
    ["overloaded", "3600", 4_000, 4_000],
    ["overloaded", "Fri, 31 Dec 1999 23:59:59 GMT", 400, 400],
    ["no_leader", "1", 400, 400],
  ])("after %s with Retry-After %s, waits %i to %i ms before retrying", async (code, asked, msMin, msMax) => {
    const response = new Response(null, { status: 503, headers: { "Retry-After": asked } });
    const send = () => unwrap(Promise.resolve({ data: undefined, error: { code }, response }));
    await expect(sendUntilDefinite(send, sending)).rejects.toMatchObject({ code });
    expect(waits[0]).toBeGreaterThanOrEqual(msMin);
    expect(waits[0]).toBeLessThanOrEqual(msMax);
  });

  it("treats a refusal as final and does not retry", async () => {
    const sent = sendUntilDefinite(answering(refusal), sending);
    await expect(sent).rejects.toBe(refusal);
    expect(uncertain).toBe(0);
  });

  it("gives up after about a minute without a definite response", async () => {
    const lost = new ConnectionLost();
    await expect(sendUntilDefinite(answering(lost), sending)).rejects.toBe(lost);
    const totalMs = waits.reduce((sum, ms) => sum + ms, 0);
    expect(totalMs).toBeGreaterThan(45_000);
    expect(totalMs).toBeLessThan(90_000);
  });

  it("treats an expired session as a final refusal only on the first attempt", async () => {
    const lost = new ConnectionLost();
    await expect(sendUntilDefinite(answering(signedOut), sending)).rejects.toBe(signedOut);
    await expect(sendUntilDefinite(answering(lost, signedOut), sending)).rejects.toBe(lost);
    await expect(sendUntilDefinite(answering(signedOut), { ...sending, isRepeat: true })).rejects.toBeInstanceOf(
      ConnectionLost,
    );
  });

  it("stops retrying when the phone wakes from a long sleep", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    const lost = new ConnectionLost();
    await expect(sendUntilDefinite(answering(lost, "order 7"), { ...sending, wait: sleepAnHour })).rejects.toBe(lost);
  });
});
