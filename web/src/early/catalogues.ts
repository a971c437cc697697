import type { Messages } from "@lingui/core";
import { LANGUAGES } from "~/client/languages.gen";
import { readStored, writeStored } from "~/lib/storage";

export type Language = (typeof LANGUAGES)[number];

/** Longer words with marks, from right to left: whoever looks at it sees what was forgotten. */
export const PSEUDO = "en-XB";

const STORED_AS = "language";

/** What the menu needs; what ordering needs; all else (`lingui.config.ts`). */
export type Catalogue = "first" | "order" | "rest";

function isLanguage(value: unknown): value is Language {
  return LANGUAGES.some((known) => known === value);
}

/** The first of `preferred` that the site speaks, whatever its region; English if there is none. */
export function matchLanguage(preferred: readonly string[]): Language {
  for (const tag of preferred) {
    const [base] = tag.split("-");
    const found = LANGUAGES.find((known) => known === tag || known.split("-")[0] === base);
    if (isLanguage(found)) return found;
  }
  return "en";
}

/** Chosen on this device, or the browser's. */
export function startingLanguage(): string {
  const chosen = readStored(STORED_AS, (value) => (isLanguage(value) || value === PSEUDO ? value : null));
  return chosen ?? matchLanguage(navigator.languages);
}

/** Pages that are loaded on this device from now on start with `chosen`. */
export function keepLanguage(chosen: Language): void {
  writeStored(STORED_AS, chosen);
}

/** The browser asks the node once, however often this is called. */
export function fetchCatalogue(locale: string, catalogue: Catalogue): Promise<{ messages: Messages }> {
  return import(`../locales/${locale}/${catalogue}.po`) as Promise<{ messages: Messages }>;
}
