import { expect, it } from "vitest";
import { describeSubstitutions } from "./substitutions";

const vodka = { ingredient_id: "1", name: "Vodka", instead_of: "Gin", servings: 2 };

it("describes a substitution, with a count if it applies to only some drinks", () => {
  expect(describeSubstitutions(undefined, 1)).toBe("");
  expect(describeSubstitutions([vodka], 2)).toBe("Vodka instead of Gin");
  expect(describeSubstitutions([vodka], 3)).toBe("2 × Vodka instead of Gin");
});
