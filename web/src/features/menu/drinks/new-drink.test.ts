import { expect, it } from "vitest";
import type { Product } from "./api";
import { newDrink } from "./new-drink";

it.each([
  [["Sours", "Sours", "After Dinner"], true, "House drinks"],
  [["Beer", "Sours", "Sours", "After Dinner"], false, "Sours"],
  [["Cocktails", "After Dinner"], true, "Cocktails"],
])("with the sections %j (at home: %s), a new drink starts in %s", (sections, isHome, expected) => {
  const products = sections.map((section) => ({ section, status: "active" }) as Product);
  expect(newDrink({ products, names: new Map(), alcoholFreeSections: [], moved: [] }, isHome).section).toBe(expected);
});
