import type { Messages } from "@lingui/core";
import { LANGUAGES } from "~/client/languages.gen";
import { readStored, writeStored } from "~/lib/storage";

export type Language = (typeof LANGUAGES)[number];

/** A right-to-left pseudo-locale with longer, accented words. It reveals text that was left untranslated. */
export const PSEUDO = "en-XB";

const STORED_AS = "language";

/** The message catalogues: `first` for the menu, `order` for ordering, and `rest` (see `lingui.config.ts`). */
export type Catalogue = "first" | "order" | "rest";

function isLanguage(value: unknown): value is Language {
  return LANGUAGES.some((known) => known === value);
}

/** Returns the first supported language in `preferred`, ignoring its region. Falls back to English. */
export function matchLanguage(preferred: readonly string[]): Language {
  for (const tag of preferred) {
    const [base] = tag.split("-");
    const found = LANGUAGES.find((known) => known === tag || known.split("-")[0] === base);
    if (isLanguage(found)) return found;
  }
  return "en";
}

/** Returns the language saved on this device, or else the best match for the browser's languages. */
export function startingLanguage(): string {
  const chosen = readStored(STORED_AS, (value) => (isLanguage(value) || value === PSEUDO ? value : null));
  return chosen ?? matchLanguage(navigator.languages);
}

/** Saves the language for later page loads on this device. */
export function keepLanguage(chosen: Language): void {
  writeStored(STORED_AS, chosen);
}

/** Imports a catalogue. The browser downloads it only once, however often this is called. */
export function fetchCatalogue(locale: string, catalogue: Catalogue): Promise<{ messages: Messages }> {
  return import(`../locales/${locale}/${catalogue}.po`) as Promise<{ messages: Messages }>;
}
