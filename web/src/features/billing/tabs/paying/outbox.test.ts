import { afterEach, expect, it } from "vitest";
import { ConnectionLost, parseProblem } from "~/lib/problem";
import { forgetPayment, keepPayment, outbox, sendWaiting } from "./outbox";

function take(key: string, bar = "owl"): void {
  const body = { method: "cash", amount_minor: 900, payments_seen: 0 } as const;
  keepPayment({ key, bar, tabId: key, label: "", at: "", currency: "EUR", totalMinor: 900, body });
}

/** The keys that are sent to a bar which answers the first with `error`. */
async function sent(error?: Error): Promise<string[]> {
  const keys: string[] = [];
  await sendWaiting("owl", async ({ key }) => {
    if (keys.push(key) === 1 && error !== undefined) throw error;
  });
  return keys;
}

afterEach(() => outbox.get().forEach(forgetPayment));

it("makes one payment of a double tap, and sends it to its own bar only", async () => {
  take("a");
  take("a");
  take("b", "lark");
  expect(await sent()).toEqual(["a"]);
  expect(await sent()).toEqual([]);
});

it.each([
  ["no answer", () => new ConnectionLost()],
  ["a leader's death", () => parseProblem(503, { code: "outcome_unknown" })],
  ["the end of a session", () => parseProblem(401, { code: "not_authenticated" })],
  ["a proxy's page", () => parseProblem(404, "<html>")],
])("sends the same again after %s, and nothing overtakes it", async (_, fault) => {
  take("a");
  take("b");
  expect(await sent(fault())).toEqual(["a"]);
  expect(await sent()).toEqual(["a", "b"]);
});

it("keeps a refused payment with the reason, and goes on with the next", async () => {
  take("a");
  take("b");
  expect(await sent(parseProblem(409, { code: "tab_settled", detail: "Settled." }))).toEqual(["a", "b"]);
  expect(await sent()).toEqual([]);
  expect(outbox.get()).toMatchObject([{ key: "a", refusal: "Settled." }]);
});
