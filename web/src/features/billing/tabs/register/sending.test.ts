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
])("keeps a sale unchangeable while it may have been booked: %s", async (error) => {
  const store = await afterFailing(error);
  changeTicket("bar", { lines: [] });
  expect(store.get()).toMatchObject({ key: "first", lines, sent: { lines } });
});

it("gives a refused ticket back with its reason and its key", async () => {
  const store = await afterFailing(parseProblem(409, { code: "insufficient_stock", detail: "No gin." }));
  expect(store.get()).toMatchObject({
    key: "first",
    lines,
    sent: undefined,
    refusal: "The sale was not recorded. No gin.",
  });
});

it("starts a new ticket when an earlier attempt turns out to be booked", async () => {
  const { key, ...rest } = (await afterFailing(parseProblem(422, { code: "idempotency_key_reused" }))).get();
  expect([key === "first", rest.lines, rest.sent]).toEqual([false, [], undefined]);
});
