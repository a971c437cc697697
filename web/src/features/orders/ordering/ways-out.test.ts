import { expect, it } from "vitest";
import { findSmallerQuantity, findSimilar, type OfferedDrink } from "./ways-out";

const drink = (name: string, ingredients: string[], change: Partial<OfferedDrink> = {}): OfferedDrink => ({
  id: `id-${name}`,
  name,
  section: "Stirred",
  price_minor: 1000,
  currency: "EUR",
  available: true,
  servings_left: null,
  ingredients,
  allergens: [],
  allergens_incomplete: false,
  ...change,
});
const negroni = drink("Negroni", ["Gin", "Bitter", "Vermouth"]);
const line = { productId: negroni.id, name: negroni.name, quantity: 3, note: "" };
const noBitter = { line, drink: negroni, short: ["Bitter"], servingsLeft: 2 };

it("suggests the servings left, or one fewer if other drinks in the order share the ingredient", () => {
  expect(findSmallerQuantity(noBitter)).toBe(2);
  expect(findSmallerQuantity({ ...noBitter, servingsLeft: 9 })).toBe(2);
  expect(findSmallerQuantity({ ...noBitter, servingsLeft: 0 })).toBe(0);
  expect(findSmallerQuantity({ ...noBitter, drink: { ...negroni, available: false } })).toBe(0);
});

const martini = drink("Martini", ["Gin", "Vermouth"]);
const manhattan = drink("Manhattan", ["Rye", "Vermouth"]);
const similar = (offered: OfferedDrink[], change: object = {}, cart = [line], avoided: string[] = []) =>
  findSimilar({ ...noBitter, ...change }, [negroni, ...offered], cart, avoided)?.name;

it("prefers a replacement with the same main ingredient", () => {
  expect(similar([manhattan, martini])).toBe("Martini");
});

it("suggests a drink with another shared ingredient if the main one has run out", () => {
  expect(similar([manhattan, martini], { short: ["Gin"] })).toBe("Manhattan");
});

it.each([
  ["is sold out", { available: false }],
  ["has too few servings left", { servings_left: 2 }],
  ["is in another menu section", { section: "Sours" }],
  ["needs the same missing ingredient", { ingredients: ["Gin", "Bitter"] }],
  ["has nothing in common", { ingredients: ["Cognac"] }],
  ["the guest is allergic to", { allergens: ["sulphites"] }],
  ["has undeclared allergens", { allergens_incomplete: true }],
])("does not suggest a drink that %s", (_, change) => {
  expect(similar([{ ...martini, ...change }], {}, [line], ["sulphites"])).toBeUndefined();
});

it("does not suggest a drink that is already in the cart", () => {
  expect(similar([martini], {}, [line, { ...line, productId: martini.id }])).toBeUndefined();
});
