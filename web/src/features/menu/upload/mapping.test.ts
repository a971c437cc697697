import { expect, test } from "vitest";
import { NOTHING_STATED, statedQuery, withField, type Mapping } from "./mapping";

function mapped(...fields: (string | null)[]): Mapping {
  const columns = fields.map((field, at) => ({ number: at + 1, header: "", field, unit: null, samples: [] }));
  return { columns, fields: [], questions: [] };
}

test("a column takes the place of the one that was that field", () => {
  const stated = { ...NOTHING_STATED, columns: { 2: "price:cents" } };
  expect(statedQuery(withField(stated, mapped("product", "price", null), 3, "price")).column).toEqual(["#3=price"]);
});

test("the unit of one amount leaves the other amounts mapped", () => {
  const changed = withField(NOTHING_STATED, mapped("ingredient", "amount", "amount"), 3, "amount:ml");
  expect(statedQuery(changed).column).toEqual(["#2=amount", "#3=amount:ml"]);
});
