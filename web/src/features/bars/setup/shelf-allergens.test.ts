import { expect, it } from "vitest";
import { checkableIds, needsAllergenStep } from "./shelf-allergens";
import { NO_DRAFT, type Kind } from "./shelf-draft";

const kind = (id: string, ingredients: string[]) =>
  ({ id, ingredients, in_stock: true, allergens_declared: false, typical_allergens: [] }) as unknown as Kind;

it("asks only once about the allergens of limes and the lime juice made from them", () => {
  const kinds = [kind("Lime", ["limes"]), kind("Lime juice", ["limes"]), kind("Gin", []), kind("Vodka", [])];
  expect(checkableIds(kinds, NO_DRAFT)).toEqual(["Lime", "Gin", "Vodka"]);
});

it.each([
  { listed: false, declared: true, asks: true },
  { listed: true, declared: false, asks: true }, // The host's own drink has the name of a classic.
  { listed: true, declared: true, asks: false },
])("asks about allergens until the bar has a classic and a declared bottle: %o", ({ listed, declared, asks }) => {
  const kinds = [kind("Gin", []), { ...kind("Vodka", []), allergens_declared: declared }];
  expect(needsAllergenStep({ kinds, classics: [{ listed }] }, NO_DRAFT)).toBe(asks);
});
