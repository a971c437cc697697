import { TASTES } from "~/client/tastes.gen";
import { currentLanguage } from "~/lib/language";

export const ALL_TASTES = Object.keys(TASTES);

/** A taste is a tag from the fixed vocabulary. Any other tag is the bar's own text. */
export const isTaste = (tag: string) => ALL_TASTES.includes(tag);

/** Translates a taste into the page's language. Any other tag is returned unchanged. */
export function nameTag(tag: string): string {
  return (isTaste(tag) && TASTES[tag]?.[currentLanguage()]?.[0]) || tag;
}

/** Returns the search words, in every language, for the tastes among `tags`. */
export function tasteWords(tags: readonly string[]): string[] {
  return tags.filter(isTaste).flatMap((taste) => Object.values(TASTES[taste] ?? {}).flat());
}
