import { t } from "@lingui/core/macro";
import { joinNames } from "~/lib/lists";
import type { Order } from "./api";
import type { Recipes } from "./recipes-api";

/** "Glass: Rocks · Garnish: Orange", or as much of it as the bar has entered. `say` translates an ingredient. */
export function describeServing(
  line: Pick<Order["lines"][number], "product_id" | "recipe">,
  recipes: Recipes | undefined,
  say = (name: string) => name,
): string {
  const product = recipes?.products.get(line.product_id);
  if (product === undefined) return "";
  const { glass } = product;
  const garnishes = (line.recipe ?? product.recipe).filter((one) => one.garnish);
  const ingredients = garnishes.flatMap(({ ingredient_id: id }) => recipes?.names.get(id) ?? []);
  // The text says how it is cut, such as "Orange twist" for the ingredient "Orange".
  const garnish = product.garnish || joinNames(ingredients.map(say));
  return [glass !== "" && t`Glass: ${glass}`, garnish !== "" && t`Garnish: ${garnish}`].filter(Boolean).join(" · ");
}
