import { expect, it } from "vitest";
import { checkableIds } from "./shelf-allergens";
import { NO_DRAFT, type Kind } from "./shelf-draft";

const kind = (id: string, ingredients: string[]) =>
  ({ id, ingredients, in_stock: true, allergens_declared: false, typical_allergens: [] }) as unknown as Kind;

it("asks once about limes that also give the lime juice", () => {
  const kinds = [kind("Lime", ["limes"]), kind("Lime juice", ["limes"]), kind("Gin", []), kind("Vodka", [])];
  expect(checkableIds(kinds, NO_DRAFT)).toEqual(["Lime", "Gin", "Vodka"]);
});
