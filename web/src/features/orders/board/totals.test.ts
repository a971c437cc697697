import { expect, it } from "vitest";
import type { Order } from "./api";
import { batchSteps, drinkTotals, ordersOf } from "./totals";

const order = (id: string, status: Order["status"], drinks: Record<string, number>) =>
  ({
    id,
    status,
    lines: Object.entries(drinks).map(([name, quantity]) => ({ product_id: name, name, quantity })),
  }) as Order;

const orders = [
  order("a", "placed", { Daiquiri: 2, Negroni: 1 }),
  order("b", "preparing", { Daiquiri: 1 }),
  order("c", "accepted", { Gimlet: 3 }),
  order("d", "ready", { Daiquiri: 9 }),
];

const made = (...ingredients: string[]) => ({
  recipe: ingredients.map((ingredient_id) => ({ ingredient_id, garnish: ingredient_id === "peel", optional: false })),
});
const said = (totals: { name: string; servings: number }[]) =>
  totals.map(({ name, servings }) => `${servings} ${name}`);

it("totals the servings still to make for each drink", () => {
  expect(said(drinkTotals(orders))).toEqual(["3 Daiquiri", "3 Gimlet", "1 Negroni"]);
});

it("advances together the orders of a batch that are in the same column", () => {
  const [daiquiris] = drinkTotals(orders);
  if (daiquiris === undefined) throw new Error("no total");
  const steps = batchSteps(ordersOf(daiquiris, [...orders, order("e", "accepted", { Daiquiri: 1, Gimlet: 1 })]));
  expect(steps.map((moves) => moves.map(({ order: { id }, to }) => `${id} ${to}`))).toEqual([
    ["a preparing", "e preparing"],
    ["b ready"],
  ]);
});

it("totals a customized drink separately from the standard one", () => {
  const changed = order("e", "placed", { Daiquiri: 2 });
  Object.assign(changed.lines[0] ?? {}, made("lime", "gin"));
  expect(said(drinkTotals([...orders, changed]))).toEqual(["3 Daiquiri", "3 Gimlet", "2 Daiquiri", "1 Negroni"]);
});
