import { menuTranslator, type Named, type ShownName } from "~/lib/translations";

/** Translates the names in carts and orders, which are stored in the bar's language, into the page's language. */
export interface OrderNames {
  /** Falls back to `name` if the drink is unknown or has been removed. */
  drink(productId: string, name: string): ShownName;
  /** Also translates the names of choice groups and options. */
  ingredient(name: string): ShownName;
}

/** Builds the translator from a bar's `texts` and its `drinks` by id. Without them, names stay untranslated. */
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
