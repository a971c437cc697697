import type { TranslatedText } from "./api";

/** The typed translations, keyed by the original text. An empty string means no translation. */
export type Names = Readonly<Record<string, string>>;

const keyOf = (text: string) => text.toLowerCase(); // The server matches texts case-insensitively.

/** Returns the translation of `text` in `locale`, or an empty string if there is none. */
export function nameIn(items: readonly TranslatedText[], text: string, locale: string): string {
  const item = items.find((other) => keyOf(other.text) === keyOf(text));
  return item?.translations.find((translation) => translation.locale === locale)?.name ?? "";
}

/** Applies the typed `names` to `locale`, and keeps all other translations. */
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

/** Sorts untranslated texts first, and otherwise keeps the menu's order. */
export function missingFirst(texts: readonly string[], isTranslated: (text: string) => boolean): string[] {
  return [...texts.filter((text) => !isTranslated(text)), ...texts.filter(isTranslated)];
}
