import type { MenuAnswer as Menu, MenuProductAnswer as Drink } from "~/client/types.gen";
import { foldedWords } from "~/lib/fold";
import { tasteWords } from "~/lib/tastes";

// Match weights, as at the node. A name outranks an ingredient, but a whole word in either outranks part of a word.
const NAME = 4;
const TASTE = 3;
const INGREDIENT = 2;
const REST = 1;
const SAME = 8;
const BEGINS = 3;
const CONTAINS = 2;
const PART_LENGTH_MIN = 4;

interface SearchText {
  /** Folded words, each between two spaces. */
  words: string;
  weight: number;
  isProse?: boolean;
}

/** What ingredients are called in other languages, by their names on the menu. */
export type OtherNames = ReadonlyMap<string, readonly string[]>;

type Translated = Menu["ingredient_translations"];

const NO_NAMES: OtherNames = new Map();
const namesOf = new WeakMap<Translated, OtherNames>();

/** The same for the same menu, so that what was read of its drinks stays known. */
export function otherNamesOf({ ingredient_translations: translated }: Partial<Menu>): OtherNames {
  if (translated === undefined) return NO_NAMES; // Kept by this device from the version before.
  let names = namesOf.get(translated);
  if (names === undefined) {
    names = new Map(translated.map(({ text, translations }) => [text, translations.map(({ name }) => name)]));
    namesOf.set(translated, names);
  }
  return names;
}

const ready = new WeakMap<OtherNames, WeakMap<Drink, readonly SearchText[]>>();

function join(texts: readonly string[]): string {
  return ` ${texts.flatMap((text) => [...foldedWords(text), "|"]).join(" ")} `;
}

/** All that is said of a drink, in every language that it is said in. Made once for each drink. */
function textsOf(drink: Drink, otherNames: OtherNames): readonly SearchText[] {
  let ofMenu = ready.get(otherNames);
  if (ofMenu === undefined) ready.set(otherNames, (ofMenu = new WeakMap()));
  let texts = ofMenu.get(drink);
  if (texts === undefined) {
    const { name, description, glass, ingredients, tags, translations } = drink;
    texts = [
      { words: join([name, ...translations.map((said) => said.name)]), weight: NAME },
      { words: join(tasteWords(tags)), weight: TASTE },
      {
        words: join([...ingredients, ...ingredients.flatMap((one) => otherNames.get(one) ?? []), ...tags]),
        weight: INGREDIENT,
      },
      { words: join([glass]), weight: REST },
      { words: join([description, ...translations.map((said) => said.description)]), weight: REST, isProse: true },
    ];
    ofMenu.set(drink, texts);
  }
  return texts;
}

const SLICE_MS = 5; // Of a frame's 16: whoever scrolls meanwhile does not notice.

/** Reads the drinks before somebody searches, a few at a time. Returns what ends it. */
export function prepareSearch(menu: Menu): () => void {
  const drinks = menu.sections.flatMap(({ products }) => products);
  const otherNames = otherNamesOf(menu);
  let next = 0;
  const read = () => {
    const endMs = performance.now() + SLICE_MS;
    while (next < drinks.length && performance.now() < endMs) textsOf(drinks[next++]!, otherNames);
    if (next < drinks.length) timer = setTimeout(read, 30);
  };
  let timer = setTimeout(read, 500); // The menu is drawn first.
  return () => clearTimeout(timer);
}

/** The short ones of `words` that are a whole word outside some drink's description. They match only as whole words:
 * "gin" does not find ginger on a menu that has gin. */
export function findExactWords(drinks: readonly Drink[], words: readonly string[], otherNames: OtherNames): string[] {
  const has = (drink: Drink, word: string) =>
    textsOf(drink, otherNames).some((text) => text.isProse !== true && text.words.includes(` ${word} `));
  return words.filter((word) => word.length < PART_LENGTH_MIN && drinks.some((drink) => has(drink, word)));
}

function closeness({ words, isProse = false }: SearchText, word: string, isExact: boolean): number {
  if (!words.includes(word)) return 0;
  if (words.includes(` ${word} `)) return SAME;
  if (isExact) return 0;
  const isShort = word.length < PART_LENGTH_MIN;
  if (words.includes(` ${word}`)) return isShort && isProse ? 0 : BEGINS;
  return isShort || isProse ? 0 : CONTAINS;
}

/** How well a drink fits all of `words`, as `foldedWords` gives them; 0 if one of them is not in it. */
export function scoreOf(
  drink: Drink,
  words: readonly string[],
  exact: readonly string[],
  otherNames: OtherNames,
): number {
  const texts = textsOf(drink, otherNames);
  let sum = 0;
  for (const word of words) {
    const best = Math.max(...texts.map((text) => closeness(text, word, exact.includes(word)) * text.weight));
    if (best === 0) return 0;
    sum += best;
  }
  if (words.length === 1) return sum;
  // Side by side they are what was meant: 金酒 is gin, and not Campari with rum.
  const phrase = ` ${words.join(" ")}`;
  return sum + Math.max(...texts.map((text) => (text.words.includes(phrase) ? SAME * text.weight : 0)));
}
