import { expect, it } from "vitest";
import { BLANK, changedDrink, type TypedDrink } from "./typed";
import { NEW_SIZE, typedSizes, withMeasures } from "./typed-sizes";

const options = [
  { name: "Pint", price_minor: 580, default: true, amount: "568", unit: "ml" },
  { name: "Half", price_minor: 300, default: false },
];
const sizes = typedSizes({ name: "Size", options }, { currency: "GBP", needs_price: false });
const plain: TypedDrink = { ...BLANK, price: "5.80", lines: [] };
const sized = { ...plain, sizes };
const changes = (before: TypedDrink, after: TypedDrink) => changedDrink(before, after, new Map());

it("sends every size's full price when one changes, and never the drink's price, which would move them all", () => {
  const renamed = sizes.options.with(1, { ...sizes.options[1]!, name: "Small", price: "3.20" });
  expect(changes(sized, { ...sized, sizes: { ...sizes, options: [...renamed, NEW_SIZE] } })).toEqual({
    sizes: {
      name: "Size",
      options: [
        { name: "Pint", default: true, price: "5.80", amount: "568", unit: "ml", previous_name: "Pint" },
        { name: "Small", default: false, price: "3.20", amount: "", previous_name: "Half" },
      ],
    },
  });
});

it("mentions sizes only if the drink has or had any", () => {
  expect(changes(plain, { ...plain, price: "6" })).toEqual({ price: "6" });
  expect(changes(sized, plain)).toEqual({ sizes: { options: [] }, price: "5.80" });
});

it.each([
  ["10 ml", "25 ml", ["", ""]],
  ["10 ml", "drink", ["", ""]],
  ["10 ml", "10 ml #2", ["10 ml", "20 ml"]],
  ["drink", "25 ml", ["10 ml", "20 ml"]],
])("clears only the amounts that followed the previous line: %s to %s", (previous, chosen, expected) => {
  const options = ["10", "20"].map((amount) => ({ name: amount, price_minor: 0, default: false, amount, unit: "ml" }));
  const sizes = typedSizes({ name: "Size", options }, { currency: "GBP", needs_price: false });
  const changed = withMeasures(sizes, ["10 ml", "25 ml", "10 ml #2", "150 ml"], previous, chosen);
  expect(changed.options.map(({ amount }) => amount.replace(/\s/u, " "))).toEqual(expected);
});
