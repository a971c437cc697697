import { expect, it } from "vitest";
import { ConnectionLost, parseProblem } from "~/lib/problem";
import { sendTicket } from "./sending";
import { changeTicket, ticketAt } from "./ticket";

const lines = [{ product_id: "1", quantity: 1, choices: [], note: "" }];

async function afterFailing(error: Error) {
  const store = ticketAt("bar");
  store.set({ key: "first", lines, isServed: true, sent: { lines } });
  await sendTicket(store, () => Promise.reject(error));
  return store;
}

it.each([
  new ConnectionLost(),
  parseProblem(503, { code: "outcome_unknown" }),
  parseProblem(401, { code: "not_authenticated" }),
])("locks the ticket while its sale may have been recorded: %s", async (error) => {
  const store = await afterFailing(error);
  changeTicket("bar", { lines: [] });
  expect(store.get()).toMatchObject({ key: "first", lines, sent: { lines } });
});

it("unlocks a refused ticket, and keeps the reason and the idempotency key", async () => {
  const store = await afterFailing(parseProblem(409, { code: "insufficient_stock", detail: "No gin." }));
  expect(store.get()).toMatchObject({
    key: "first",
    lines,
    sent: undefined,
    refusal: "The sale was not recorded. No gin.",
  });
});

it("starts a new ticket if an earlier attempt was already recorded", async () => {
  const { key, ...rest } = (await afterFailing(parseProblem(422, { code: "idempotency_key_reused" }))).get();
  expect([key === "first", rest.lines, rest.sent]).toEqual([false, [], undefined]);
});
