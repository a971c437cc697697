import { expect, it } from "vitest";
import type { Product } from "./recipes";
import { scaledRecipe } from "./scaled-recipe";

const line = (ingredient_id: string, amount: string, unit: string, more: object = {}) => ({
  ingredient_id,
  amount,
  unit,
  garnish: false,
  optional: false,
  substitutes: [] as string[],
  ...more,
});

it("scales a recipe to several drinks and lists its substitutes", () => {
  const recipe = [
    line("rum", "22.5", "ml", { substitutes: ["cachaca"] }),
    line("lime", "0.1", "piece"),
    line("mint", "1", "sprig", { garnish: true, optional: true }),
  ] as Product["recipe"];
  const names = new Map([
    ["rum", "White rum"],
    ["lime", "Lime"],
    ["mint", "Mint"],
    ["cachaca", "Cachaça"],
  ]);
  expect(scaledRecipe(recipe, 3, names, "ml").map(({ amount, name, detail }) => [amount, name, detail])).toEqual([
    ["67.5 ml", "White rum", "substitutes: Cachaça"],
    ["0.3", "lime", ""],
    ["3 sprigs", "Mint", "as garnish · if available"],
  ]);
});

it("names an ordered ingredient that has left the stock list", () => {
  const recipe = [line("merged", "50", "ml", { ingredient_name: "Gin" })] as Product["recipe"];
  expect(scaledRecipe(recipe, 1, new Map(), "ml")[0]?.name).toBe("Gin");
});
