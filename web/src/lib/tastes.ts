import { TASTES } from "~/client/tastes.gen";
import { currentLanguage } from "~/lib/language";

export const ALL_TASTES = Object.keys(TASTES);

/** A taste is a tag from the fixed vocabulary. Any other tag is the bar's own text. */
export const isTaste = (tag: string) => ALL_TASTES.includes(tag);

/** A taste in the page's language, or the bar's own tag as it is. */
export function nameTag(tag: string): string {
  return (isTaste(tag) && TASTES[tag]?.[currentLanguage()]?.[0]) || tag;
}

/** The words in every language for the tastes among these tags. */
export function tasteWords(tags: readonly string[]): string[] {
  return tags.filter(isTaste).flatMap((taste) => Object.values(TASTES[taste] ?? {}).flat());
}
