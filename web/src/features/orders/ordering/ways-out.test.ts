import { expect, it } from "vitest";
import { findLess, findSimilar, type OfferedDrink } from "./ways-out";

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

it("offers as many as there are, and one less where other drinks of the order need the same", () => {
  expect(findLess(noBitter)).toBe(2);
  expect(findLess({ ...noBitter, servingsLeft: 9 })).toBe(2);
  expect(findLess({ ...noBitter, servingsLeft: 0 })).toBe(0);
  expect(findLess({ ...noBitter, drink: { ...negroni, available: false } })).toBe(0);
});

const martini = drink("Martini", ["Gin", "Vermouth"]);
const manhattan = drink("Manhattan", ["Rye", "Vermouth"]);
const similar = (offered: OfferedDrink[], change: object = {}, cart = [line], avoided: string[] = []) =>
  findSimilar({ ...noBitter, ...change }, [negroni, ...offered], cart, avoided)?.name;

it("offers the drink with the same main ingredient first", () => {
  expect(similar([manhattan, martini])).toBe("Martini");
});

it("offers another with something in common where the main ingredient has run out", () => {
  expect(similar([manhattan, martini], { short: ["Gin"] })).toBe("Manhattan");
});

it.each([
  ["is sold out", { available: false }],
  ["is too scarce", { servings_left: 2 }],
  ["stands elsewhere on the menu", { section: "Sours" }],
  ["needs the same missing thing", { ingredients: ["Gin", "Bitter"] }],
  ["has nothing in common", { ingredients: ["Cognac"] }],
  ["the guest must not have", { allergens: ["sulphites"] }],
  ["has undeclared allergens", { allergens_incomplete: true }],
])("offers no drink that %s", (_, change) => {
  expect(similar([{ ...martini, ...change }], {}, [line], ["sulphites"])).toBeUndefined();
});

it("offers nothing that is in the order already", () => {
  expect(similar([martini], {}, [line, { ...line, productId: martini.id }])).toBeUndefined();
});
