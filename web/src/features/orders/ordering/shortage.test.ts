import { expect, it } from "vitest";
import type { QuoteLineAnswer } from "~/client/types.gen";
import { parseProblem } from "~/lib/problem";
import { checkLine, shortagesOf } from "./cart-facts";
import type { OfferedDrink } from "./ways-out";

const refusal = parseProblem(409, {
  code: "insufficient_stock",
  detail: "Lime juice is short.",
  shortages: [
    {
      ingredient_id: "1",
      name: "Lime juice",
      needed: { amount: "60", unit: "ml", base: 60000, base_unit: "ul" },
      available: { amount: "45", unit: "ml", base: 45000, base_unit: "ul" },
    },
  ],
});

it("names each short ingredient", () => {
  expect(shortagesOf(refusal)).toEqual(["Lime juice"]);
});

it("finds which of a drink's ingredients are short", () => {
  const line = { productId: "one", name: "One", quantity: 1, note: "" };
  const shortOf = (...ingredients: string[]) =>
    checkLine(line, { ingredients } as unknown as OfferedDrink, undefined, shortagesOf(refusal)).short;
  expect(shortOf("White rum", "Lime juice")).toEqual(["Lime juice"]);
  expect(shortOf("Gin")).toEqual([]);
});

it("blames a line with options only for its own shortage", () => {
  const line = {
    productId: "ale",
    name: "Ale",
    quantity: 2,
    note: "",
    choices: [{ group: "Size", options: ["Pint"] }],
  };
  const quoted = { servings_left: 1, short_ingredients: ["Ale"] } as QuoteLineAnswer;
  expect(checkLine(line, undefined, quoted, ["Ale", "Lime juice"]).short).toEqual(["Ale"]);
});

it("finds no shortages in a refusal that is not about stock", () => {
  expect(shortagesOf(parseProblem(401, { code: "not_signed_in" }))).toEqual([]);
});
