import { allergyWarning } from "~/lib/allergens";
import { isOffered, type Priced } from "~/lib/choices";
import type { CartLine } from "./cart";

/** What the menu says about a drink. */
export interface OfferedDrink extends Priced {
  id: string;
  name: string;
  section: string;
  currency: string;
  available: boolean;
  /** Null: nothing that it needs is counted. */
  servings_left: number | null;
  /** The main one first. */
  ingredients: readonly string[];
  allergens: readonly string[];
  allergens_incomplete?: boolean;
}

export interface Trouble {
  line: CartLine;
  /** Undefined: it is no longer on the menu. */
  drink: OfferedDrink | undefined;
  /** What the whole order needs too much of. */
  short: readonly string[];
  /** How many of this drink alone could be made; null: as many as one likes. */
  servingsLeft: number | null;
}

/** A smaller number of the drink that may be had; 0: none. The bar is asked again after each change. */
export function findLess({ line, drink, servingsLeft }: Trouble): number {
  if (drink === undefined || !drink.available || !isOffered(drink, line.choices)) return 0;
  return Math.max(0, Math.min(line.quantity - 1, servingsLeft ?? line.quantity));
}

/**
 * The drink that comes closest: of the same section, with the main ingredient of the one that is missing, or
 * with something else in common where that has run out. Undefined: there is none that the guest may have.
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
