import { expect, it } from "vitest";
import { emptyTicket, matchesUnconfirmedSale, withChoices, type Line } from "./ticket";

const sours = (quantity: number, note = ""): Line => ({ product_id: "sour", quantity, choices: [], note });

it("splits a line when some drinks get a note, and merges lines that become equal", () => {
  const three = sours(3);
  const split = withChoices([three], three, 1, { choices: [], note: "No egg" });
  expect(split).toEqual([sours(2), sours(1, "No egg")]);
  expect(withChoices(split, split[0]!, 2, { choices: [], note: "No egg" })).toEqual([sours(3, "No egg")]);
});

it("matches an order to the unconfirmed sale only if it has the same drinks", () => {
  const [gin, rum] = [
    { product_id: "gin", quantity: 2 },
    { product_id: "rum", quantity: 1 },
  ];
  const ticket = { ...emptyTicket(), sent: { is_served: false, lines: [gin, rum] } };
  const orders = [[rum, gin], [gin], [gin, { ...rum, quantity: 2 }]];
  expect(orders.map((lines) => matchesUnconfirmedSale(ticket, { lines }))).toEqual([true, false, false]);
  expect(matchesUnconfirmedSale(emptyTicket(), { lines: [gin, rum] })).toBe(false);
});
