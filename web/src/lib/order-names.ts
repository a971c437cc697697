import { menuTranslator, type Named, type ShownName } from "~/lib/translations";

/** Carts and orders hold the bar's own names. These are the same for readers of the page. */
export interface OrderNames {
  /** By `name` alone where the drink is not known, or not any more. */
  drink(productId: string, name: string): ShownName;
  /** Also of a group of choices, or an option. */
  ingredient(name: string): ShownName;
}

/** The names by a bar's `texts` and its `drinks`, by id; the bar's own while these are not there. */
export function orderNamesOf(
  texts?: Parameters<typeof menuTranslator>[0],
  drinks?: ReadonlyMap<string, Named>,
): OrderNames {
  const words = menuTranslator(texts);
  return {
    drink: (productId, name) => words.nameOf({ name, translations: drinks?.get(productId)?.translations ?? [] }),
    ingredient: words.ingredient,
  };
}
