import { allergyWarning } from "~/lib/allergens";
import { isOffered, type Priced } from "~/lib/choices";
import type { Availability } from "~/lib/serving-hours";
import type { CartLine } from "./cart";

/** A drink as it is listed on the menu. */
export interface OfferedDrink extends Priced, Availability {
  id: string;
  name: string;
  section: string;
  currency: string;
  kinds?: readonly string[];
  /** The main ingredient comes first. */
  ingredients: readonly string[];
  allergens: readonly string[];
  allergens_incomplete?: boolean;
  abv_permille?: number | null;
}

export interface Trouble {
  line: CartLine;
  /** Undefined if the drink is no longer on the menu. */
  drink: OfferedDrink | undefined;
  /** The ingredients that are short for the order as a whole. */
  short: readonly string[];
  /** The servings that could be made of this drink alone, or null if unlimited. */
  servingsLeft: number | null;
}

/** Returns a smaller quantity that may be available, or 0. The cart gets a new quote after each change. */
export function findSmallerQuantity({ line, drink, servingsLeft }: Trouble): number {
  if (drink === undefined || !drink.available || !isOffered(drink, line.choices)) return 0;
  return Math.max(0, Math.min(line.quantity - 1, servingsLeft ?? line.quantity));
}

/**
 * Finds the most similar drink in the same section: one with the same main ingredient or, if that has run out, another
 * shared ingredient. Returns undefined if none is suitable for the guest.
 */
export function findSimilar(
  { line, drink, short }: Trouble,
  offered: Iterable<OfferedDrink>,
  cart: readonly CartLine[],
  avoided: readonly string[],
): OfferedDrink | undefined {
  if (drink === undefined) return undefined;
  const left = drink.ingredients.filter((ingredient) => !short.includes(ingredient));
  const main = drink.ingredients[0];
  const score = ({ ingredients }: OfferedDrink) =>
    ingredients.filter((ingredient) => left.includes(ingredient)).length +
    (main !== undefined && ingredients[0] === main ? ingredients.length + left.length : 0);
  return [...offered]
    .filter(
      (other) =>
        other.available &&
        isOffered(other) &&
        other.section === drink.section &&
        (other.servings_left ?? line.quantity) >= line.quantity &&
        !cart.some(({ productId }) => productId === other.id) &&
        !other.ingredients.some((ingredient) => short.includes(ingredient)) &&
        allergyWarning(other, avoided) === "" &&
        score(other) > 0,
    )
    .toSorted((one, other) => score(other) - score(one) || one.price_minor - other.price_minor)[0];
}
