import { i18n } from "@lingui/core";
import {
  fetchCatalogue,
  keepLanguage,
  PSEUDO,
  startingLanguage,
  type Catalogue,
  type Language,
} from "~/early/catalogues";
import { createStore, useStore } from "~/lib/store";

export { matchLanguage, type Language } from "~/early/catalogues";

/** The languages of the site, as their readers call them. */
export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  en: "English",
  "zh-CN": "简体中文",
  de: "Deutsch",
  es: "Español",
  fr: "Français",
};

const language = createStore(startingLanguage());
const loaded = new Set<string>();
const wanted = new Set<Catalogue>(["first"]);

async function load(locale: string, catalogue: Catalogue): Promise<void> {
  const name = `${locale}/${catalogue}`;
  if (loaded.has(name)) return;
  const { messages } = await fetchCatalogue(locale, catalogue);
  loaded.add(name);
  i18n.load(locale, messages);
}

async function speak(locale: string): Promise<void> {
  await Promise.all([...wanted].map((catalogue) => load(locale, catalogue)));
  i18n.activate(locale, [formatLocaleOf(locale)]);
  document.documentElement.lang = locale === PSEUDO ? "en" : locale;
  document.documentElement.dir = locale === PSEUDO ? "rtl" : "ltr";
  language.set(locale);
}

/** Loads the words that every page needs. Nothing is drawn before. */
export async function startLanguage(): Promise<void> {
  await speak(language.get());
}

/** Speaks `chosen` from now on, on this device. */
export async function chooseLanguage(chosen: Language): Promise<void> {
  keepLanguage(chosen);
  await speak(chosen);
}

/** Loads a page or a part of one together with the words that a guest who looks at the menu does without. */
export function withCatalogues<T>(
  loadPage: () => Promise<T>,
  catalogues: readonly Catalogue[] = ["order", "rest"],
): () => Promise<T> {
  return async () => {
    const [page] = await Promise.all([loadPage(), ...catalogues.map(loadCatalogue)]);
    return page;
  };
}

/** Loads words before somebody needs them. They stay there when another language is chosen. */
export function loadCatalogue(catalogue: Catalogue): Promise<void> {
  wanted.add(catalogue);
  return load(language.get(), catalogue);
}

/** Calls `listener` whenever the page begins to speak another language. */
export function onLanguageChosen(listener: () => void): void {
  language.subscribe(listener);
}

export function useLanguage(): string {
  return useStore(language);
}

export function currentLanguage(): string {
  return language.get();
}

/** The browser's own region of the language, which decides how dates and numbers are written. */
function formatLocaleOf(locale: string): string {
  const base = locale.split("-")[0] ?? locale;
  return navigator.languages.find((tag) => tag.split("-")[0] === base) ?? locale;
}

/** What `Intl` is to write dates, numbers and money for. */
export function formatLocale(): string {
  return formatLocaleOf(language.get());
}
