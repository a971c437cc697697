import { expect, test } from "vitest";
import { mappingWith } from "./mapping.fixture";
import { NOTHING_STATED, statedQuery, withHeaderRow, withOption, withTarget } from "./mapping";

test.each([
  ["a price replaces the other prices", ["product", "price", "price"], "price", ["#3=price"]],
  [
    "a size's price makes the other price one",
    ["product", "price", null],
    "size_price",
    ["#2=size_price", "#3=size_price"],
  ],
  ["allergens add up", ["product", "allergen:milk", null], "allergen:eggs", ["#2=allergen:milk", "#3=allergen:eggs"]],
  ["a recipe's amounts share a unit", ["product", "amount", "amount"], "amount:oz", ["#2=amount:oz", "#3=amount:oz"]],
  [
    "a count's amounts keep their units",
    ["ingredient", "amount", "amount"],
    "amount:ml",
    ["#2=amount", "#3=amount:ml"],
  ],
  ["a count replaces the suggested one", ["ingredient", "amount", null], "amount", ["#3=amount"]],
])("%s", (_, targets, target, sent) => {
  const mapping = mappingWith(...targets);
  expect(statedQuery(withTarget(NOTHING_STATED, mapping, mapping.columns[2]!, target)).column).toEqual(sent);
});

test("mapping a column to a field unmaps the column that had it", () => {
  const stated = { ...NOTHING_STATED, columns: { 2: "price:cents" } };
  const mapping = mappingWith("product", "price:cents", null);
  expect(statedQuery(withTarget(stated, mapping, mapping.columns[2]!, "price")).column).toEqual(["#3=price"]);
});

test("the meaning of a value is sent as a correction, and does not map its column", () => {
  const option = { field: "hidden", numbers: [3], column: ["#3:Paused=hidden"], decimal: null, sheet: null };
  const stated = withOption({ ...NOTHING_STATED, corrections: ["#3:Live=available"] }, option);
  expect(statedQuery(stated).column).toEqual(["#3:Live=available", "#3:Paused=hidden"]);
});

test("another header row keeps the sheet, and drops the choices for the old columns", () => {
  const stated = withHeaderRow({ ...NOTHING_STATED, columns: { 1: "price" } }, { ...mappingWith(), sheet: 2 }, 0);
  expect(statedQuery(stated)).toEqual({ column: [], sheet: 2, header_row: 0 });
});
