import { expect, it } from "vitest";
import { checkableIds } from "./shelf-allergens";
import { NO_DRAFT, type Kind } from "./shelf-draft";

const kind = (id: string, ingredients: string[]) =>
  ({ id, ingredients, in_stock: true, allergens_declared: false, typical_allergens: [] }) as unknown as Kind;

it("asks only once about the allergens of limes and the lime juice made from them", () => {
  const kinds = [kind("Lime", ["limes"]), kind("Lime juice", ["limes"]), kind("Gin", []), kind("Vodka", [])];
  expect(checkableIds(kinds, NO_DRAFT)).toEqual(["Lime", "Gin", "Vodka"]);
});
