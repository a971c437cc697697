/** Letters that Unicode does not decompose, mapped to the plain letters that people type instead. */
const PLAIN: Readonly<Record<string, string>> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i" };

/** Matches accents, and Hebrew and Arabic vowel points. Hindi and Thai marks are vowels and tones, and are kept. */
const ACCENTS = /(?=\p{M})[\p{Script=Inherited}\p{Script=Hebrew}\p{Script=Arabic}]/gu;

/** Removes case and accents, so that "creme" finds "Crème". It ignores the device's locale, because Turkish lowercases
 * I differently. */
export function fold(text: string): string {
  return text
    .normalize("NFKD")
    .replaceAll(ACCENTS, "")
    .toLowerCase()
    .replaceAll(/[ßæœøłđı]/g, (letter) => PLAIN[letter] ?? letter);
}

// Chinese and Japanese have no spaces, so each character counts as a word, as in the server's search.
const WORDS = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]|(?:(?!\p{Script=Han})[\p{L}\p{N}\p{M}])+/gu;

/** Splits text into folded words for comparison, and drops the punctuation. */
export function foldedWords(text: string): string[] {
  return fold(text).match(WORDS) ?? [];
}
