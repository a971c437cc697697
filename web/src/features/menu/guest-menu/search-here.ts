import type { MenuAnswer as Menu, MenuProductAnswer as Drink } from "~/client/types.gen";
import { allergyWarning } from "~/lib/allergens";
import { foldedWords, matchesSearch } from "~/lib/fold";
import { tasteWords } from "~/lib/tastes";
import type { Search } from "./search";

// Only the server understands "no egg" or "gluten-free" (query_words.py). A literal match would find the opposite.
const NEGATION =
  /\b(no[nt]?|never|nothing|without|zero|avoid|can ?t|don ?t|ohne|kein\w*|nichts?|sin|ni|nada|libre|sans|pas|rien|but|except|menos|sauf) \S|(free|frei(e[mnrs]?)?|less|\bgf|mocktails?|nonalcoholic)\b|\bvegan|[无不没免忌别]/;
const SOBER =
  /\b(driv(e|er|ing)|pregnant|sober|teetotal|fahre[nr]?|schwanger|nuchtern|conduc?i\w+|embarazada|sobri[oa]|enceinte|soft ?drinks?|refrescos?|kids|children|kinder|ninos|enfants)\b|开 ?车|孕/;
// Alcohol is mostly named by the drinks that have none.
const ALCOHOL = /\bal[ck]oh?ol|\bbooze|酒 ?精/;
const MINUS_OR_ZERO = /(^|\s)(-\p{L}|0([.,]0| ?%))/u;

/** Whether a search text speaks of an allergy or intolerance, in any of the site's languages. */
export function mentionsAllergy(words: string): boolean {
  return /al+[eé]rg|intol[eé]ran|unvertr|(c[oœ]?[eé]?|z[oö]e?)l[ií]a[ckq]|过敏/i.test(words);
}

export function isNegated({ words }: Search): boolean {
  const folded = foldedWords(words).join(" ");
  return (
    mentionsAllergy(words) || MINUS_OR_ZERO.test(words) || [NEGATION, SOBER, ALCOHOL].some((one) => one.test(folded))
  );
}

export function fits(drink: Drink, search: Search): boolean {
  return (
    search.tags.every((tag) => drink.tags.includes(tag)) &&
    allergyWarning(drink, search.without) === "" &&
    (!search.isAlcoholFree || drink.abv_permille === 0) &&
    (!search.isAvailable || drink.available)
  );
}

const namesOf = (drink: Drink) => [drink, ...drink.translations].map(({ name }) => name);

/**
 * Applies the filters to the loaded menu, and finds the words literally, in names first. The server's search ranks
 * better and tolerates typos, so this one serves for words only where that has no answer.
 */
export function searchLocally(menu: Menu, search: Search): Drink[] {
  const drinks = menu.sections.flatMap(({ products }) => products).filter((drink) => fits(drink, search));
  if (search.words.trim() === "") return drinks;
  if (isNegated(search)) return [];
  const otherNames = new Map(menu.ingredient_translations.map(({ text, translations }) => [text, translations]));
  const textsOf = (drink: Drink) => [
    ...[drink, ...drink.translations].flatMap(({ name, description }) => [name, description]),
    ...drink.ingredients.concat(drink.summary ?? [], drink.tags, tasteWords(drink.tags), drink.glass),
    ...drink.ingredients.flatMap((own) => otherNames.get(own) ?? []).map(({ name }) => name),
  ];
  const matching = (texts: typeof namesOf) =>
    drinks.filter((drink) => matchesSearch(texts(drink).join(" "), search.words));
  return [...new Set([...matching(namesOf), ...matching(textsOf)])];
}

/** The number of drinks that the allergen filters hide only because a declaration is missing. */
export function countUndeclared(menu: Menu, search: Search): number {
  const { without } = search;
  if (without.length === 0) return 0;
  return searchLocally(menu, { ...search, without: [] }).filter(
    (drink) => drink.allergens_incomplete && !without.some((one) => drink.allergens.includes(one)),
  ).length;
}
