import type { BarAnswer } from "~/client/types.gen";
import { lookOf } from "~/lib/bar-look";
import { currentLanguage } from "~/lib/language";

/** Which of a bar's texts a page shows: for menu, cart and board alike. */

/** A text of a bar. */
export interface BarText {
  text: string;
  /** Its language where that is another than the page's: for the `lang` of its element. */
  lang: string | undefined;
}

/** A name as the page says it. */
export interface ShownName extends BarText {
  /** As the bar says it, where that is something else: what stands on the bottle and is said at the counter. */
  own: BarText | null;
}

interface Translation {
  locale: string;
  name: string;
  description?: string;
}

/** What has a name of the bar's, and maybe others. */
export interface Named {
  name: string;
  translations?: readonly Translation[];
}

interface Written {
  language: string;
  /** `zh-TW` and `zh-CN` are one language in two scripts. */
  script: string | undefined;
}

const written = new Map<string, Written>();
const WRITTEN_MAX = 500; // As many tags as there are languages in use; only nonsense makes more.

function read(locale: string): Written {
  let known = written.get(locale);
  if (known === undefined) {
    try {
      const { language, script } = new Intl.Locale(locale).maximize();
      known = { language, script };
    } catch {
      known = { language: locale, script: undefined }; // No tag at all fits only itself.
    }
    if (written.size < WRITTEN_MAX) written.set(locale, known);
  }
  return known;
}

/** How well somebody who reads `page` reads `locale`: 3 the same tag, 2 another region, 1 another script, 0 not. */
function fitOf(locale: string, page: string): number {
  if (locale === page) return 3;
  const [one, other] = [read(locale), read(page)];
  if (one.language !== other.language) return 0;
  return one.script === other.script ? 2 : 1;
}

function say(text: string, locale: string | null, page: string): BarText {
  return { text, lang: locale === null || fitOf(locale, page) >= 2 ? undefined : locale };
}

/** The translation for readers of `page`. The bar's own words come first where they fit as well. */
function find({ translations = [] }: Named, menuLanguage: string | null, page: string): Translation | undefined {
  let best: Translation | undefined;
  let bestFit = menuLanguage === null ? 0 : fitOf(menuLanguage, page);
  for (const translation of translations) {
    const fit = fitOf(translation.locale, page);
    if (fit > bestFit && translation.name !== "") [best, bestFit] = [translation, fit];
  }
  return best;
}

/** The name for readers of `page`. `menuLanguage` is what the bar writes its menu in; null: it does not say. */
export function nameOf(named: Named, menuLanguage: string | null, page: string): ShownName {
  const own = say(named.name, menuLanguage, page);
  const translation = find(named, menuLanguage, page);
  if (translation === undefined) return { ...own, own: null };
  return { ...say(translation.name, translation.locale, page), own: translation.name === named.name ? null : own };
}

/** The same for the description; the bar's own where nobody has translated it. */
export function descriptionOf(
  named: Named & { description: string },
  menuLanguage: string | null,
  page: string,
): BarText {
  const translation = find(named, menuLanguage, page);
  const text = translation?.description ?? "";
  return translation === undefined || text === ""
    ? say(named.description, menuLanguage, page)
    : say(text, translation.locale, page);
}

/** How a page says what stands on one menu. */
export interface MenuTranslator {
  /** Of a drink or a section. */
  nameOf(named: Named): ShownName;
  descriptionOf(named: Named & { description: string }): BarText;
  /** Of an ingredient, by the name that it has on the menu. */
  ingredient(name: string): ShownName;
}

interface MenuTexts {
  bar: BarAnswer;
  /** Menus that a device has kept from the version before have none. */
  ingredient_translations?: readonly { text: string; translations: readonly Translation[] }[];
}

/** The words for readers of the page; without a menu, its own. */
export function menuTranslator(menu: MenuTexts | undefined, page = currentLanguage()): MenuTranslator {
  const menuLanguage = lookOf(menu?.bar).language;
  const ingredients = new Map(
    (menu?.ingredient_translations ?? []).map(({ text, translations }) => [
      text,
      nameOf({ name: text, translations }, menuLanguage, page),
    ]),
  );
  return {
    nameOf: (named) => nameOf(named, menuLanguage, page),
    descriptionOf: (named) => descriptionOf(named, menuLanguage, page),
    ingredient: (name) => ingredients.get(name) ?? nameOf({ name }, menuLanguage, page),
  };
}
