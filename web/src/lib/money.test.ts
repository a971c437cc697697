import { expect, it } from "vitest";
import { MINOR_UNIT_DIGITS } from "~/client/currencies.gen";
import { formatMoney, moneyForField } from "~/lib/money";

const CURRENCIES = Object.keys(MINOR_UNIT_DIGITS);
const LOCALES = ["en-GB", "en-IN", "de-DE", "de-CH", "fr-FR", "hu-HU", "pl-PL", "zh-CN", "ar-EG", "fa-IR"];
const AMOUNTS_MINOR = [0, 1, 5, 99, 100, 1_250, 150_000, 123_456_789, -1_250];

/** The digits from 0 to 9 and the decimal point of each locale. */
const SCRIPTS = new Map(
  LOCALES.map((locale) => {
    const numerals = [...new Intl.NumberFormat(locale, { useGrouping: false }).format(9_876_543_210)].toReversed();
    const parts = new Intl.NumberFormat(locale, { minimumFractionDigits: 1 }).formatToParts(0.5);
    return [locale, { numerals, point: parts.find(({ type }) => type === "decimal")?.value ?? "" }];
  }),
);

/** Parses a formatted price as a reader in that locale would, into exact minor units. */
function readAsPersonDoes(text: string, locale: string, digits: number): number {
  const { numerals = [], point = "" } = SCRIPTS.get(locale) ?? {};
  const characters = [...text]
    .map((character) => (numerals.includes(character) ? String(numerals.indexOf(character)) : character))
    .join("");
  // Currency symbols such as "kr." and "S/." contain points, so only the text between digits is parsed.
  const price = /\d(?:.*\d)?/.exec(characters)?.[0] ?? "";
  const [whole = "", fraction = ""] = price.split(point);
  const minor = Number(whole.replaceAll(/\D/g, "") + fraction.padEnd(digits, "0"));
  return /[-−]/.test(characters) ? -minor : minor;
}

it.each(CURRENCIES)("formats %s amounts without losing precision in any locale", (currency) => {
  const digits = MINOR_UNIT_DIGITS[currency] ?? -1;
  for (const amountMinor of AMOUNTS_MINOR) {
    for (const locale of LOCALES) {
      const text = formatMoney(amountMinor, currency, locale);
      expect(readAsPersonDoes(text, locale, digits), `${text} (${locale})`).toBe(amountMinor);
    }
    expect(Math.round(Number(moneyForField(amountMinor, currency)) * 10 ** digits)).toBe(amountMinor);
  }
});

it.each([
  [150_000, "HUF", "1,500"],
  [150_050, "HUF", "1,500.50"],
  [1_250, "EUR", "12.50"],
  [1_200, "EUR", "12.00"],
  [1_250, "JPY", "1,250"],
  [1_250, "KWD", "1.250"],
])("formats %i minor units of %s with the currency's usual decimal places", (amountMinor, currency, digits) => {
  expect(formatMoney(amountMinor, currency, "en-GB").replaceAll(/[^\d.,]/g, "")).toBe(digits);
});

it.each([
  [150_000, "HUF", "1500.00"],
  [1_250, "EUR", "12.50"],
  [1_250, "JPY", "1250"],
  [1_250, "KWD", "1.250"],
])("formats %i minor units of %s for an input field with all decimal places", (amountMinor, currency, text) => {
  expect(moneyForField(amountMinor, currency)).toBe(text);
});
