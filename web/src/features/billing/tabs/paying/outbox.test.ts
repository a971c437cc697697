import { afterEach, expect, it } from "vitest";
import { ConnectionLost, parseProblem } from "~/lib/problem";
import { forgetPayment, keepPayment, outbox, sendWaiting } from "./outbox";

function take(key: string, bar = "owl"): void {
  const body = { method: "cash", amount_minor: 900, payments_seen: 0 } as const;
  keepPayment({ key, bar, tabId: key, label: "", at: "", currency: "EUR", totalMinor: 900, body });
}

/** Sends the outbox to a fake server that fails the first request with `error`. Returns the keys that were sent. */
async function sent(error?: Error): Promise<string[]> {
  const keys: string[] = [];
  await sendWaiting("owl", async ({ key }) => {
    if (keys.push(key) === 1 && error !== undefined) throw error;
  });
  return keys;
}

afterEach(() => outbox.get().forEach(forgetPayment));

it("sends a double-tapped payment once, and only to its own bar", async () => {
  take("a");
  take("a");
  take("b", "lark");
  expect(await sent()).toEqual(["a"]);
  expect(await sent()).toEqual([]);
});

it.each([
  ["a lost connection", () => new ConnectionLost()],
  ["a leader failure", () => parseProblem(503, { code: "outcome_unknown" })],
  ["an expired session", () => parseProblem(401, { code: "not_authenticated" })],
  ["a proxy's error page", () => parseProblem(404, "<html>")],
])("retries a payment after %s before it sends later ones", async (_, fault) => {
  take("a");
  take("b");
  expect(await sent(fault())).toEqual(["a"]);
  expect(await sent()).toEqual(["a", "b"]);
});

it("keeps a refused payment with its reason, and sends the next one", async () => {
  take("a");
  take("b");
  expect(await sent(parseProblem(409, { code: "tab_settled", detail: "Settled." }))).toEqual(["a", "b"]);
  expect(await sent()).toEqual([]);
  expect(outbox.get()).toMatchObject([{ key: "a", refusal: "Settled." }]);
});
