import type { TranslatedText } from "./api";

/** What was typed, by the text that it translates; empty: no translation. */
export type Names = Readonly<Record<string, string>>;

const keyOf = (text: string) => text.toLowerCase(); // The bar finds texts whatever their case.

/** What `text` is called in `locale`; empty if nobody has said it. */
export function nameIn(items: readonly TranslatedText[], text: string, locale: string): string {
  const item = items.find((other) => keyOf(other.text) === keyOf(text));
  return item?.translations.find((translation) => translation.locale === locale)?.name ?? "";
}

/** All translations with those of `names` in `locale` as typed. The others stay as they are. */
export function applyNames(items: readonly TranslatedText[], locale: string, names: Names): TranslatedText[] {
  const typed = new Map(Object.entries(names).map(([text, name]) => [keyOf(text), { text, name: name.trim() }]));
  const known = new Set(items.map(({ text }) => keyOf(text)));
  const added = [...typed].filter(([key]) => !known.has(key)).map(([, { text }]) => ({ text, translations: [] }));
  return [...items, ...added]
    .map(({ text, translations }) => {
      const name = typed.get(keyOf(text))?.name;
      if (name === undefined) return { text, translations };
      const others = translations.filter((translation) => translation.locale !== locale);
      return { text, translations: name === "" ? others : [...others, { locale, name }] };
    })
    .filter(({ translations }) => translations.length > 0);
}

/** What is missing comes first; the rest stays in the order of the menu. */
export function missingFirst(texts: readonly string[], isTranslated: (text: string) => boolean): string[] {
  return [...texts.filter((text) => !isTranslated(text)), ...texts.filter(isTranslated)];
}
