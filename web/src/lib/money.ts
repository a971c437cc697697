import { formatLocale } from "~/lib/language";
import { MINOR_UNIT_DIGITS } from "~/client/currencies.gen";

/**
 * Formats money, which is an integer in the currency's minor unit everywhere else.
 *
 * The number of minor digits comes from the server (ISO 4217). Browsers only know how many digits are usually printed,
 * which differs for HUF, IDR, COP and a dozen other currencies.
 */

const formats = new Map<string, Intl.NumberFormat>();

/** Returns the currency's number of decimal places. */
export function minorUnitDigits(currency: string): number {
  return MINOR_UNIT_DIGITS[currency] ?? 2; // Nearly all currencies have two, so assume that for a new one.
}

function createFormat(currency: string, locale: string): Intl.NumberFormat {
  const style = { style: "currency", currency, currencyDisplay: "narrowSymbol" } as const;
  const digits = minorUnitDigits(currency);
  const printed = new Intl.NumberFormat(locale, style).resolvedOptions().maximumFractionDigits ?? digits;
  return new Intl.NumberFormat(locale, {
    ...style,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
    trailingZeroDisplay: printed < digits ? "stripIfInteger" : "auto", // 1,500 Ft, as on menus in Budapest.
  });
}

/** Formats an amount in minor units for display, such as `1250, "EUR"` as €12.50. */
export function formatMoney(amountMinor: number, currency: string, locale = formatLocale()): string {
  const key = `${currency} ${locale}`;
  let format = formats.get(key);
  if (format === undefined) {
    format = createFormat(currency, locale);
    formats.set(key, format);
  }
  return format.format(amountMinor / 10 ** minorUnitDigits(currency));
}

/** Formats a price, or returns "" if it is zero. This is how party mode hides prices. */
export function formatPrice(amountMinor: number, currency: string): string {
  return amountMinor === 0 ? "" : formatMoney(amountMinor, currency);
}

/** Formats an amount as the initial value of a price field, such as `1250, "EUR"` as `12.50`. */
export function moneyForField(amountMinor: number, currency: string): string {
  const digits = minorUnitDigits(currency);
  return (amountMinor / 10 ** digits).toFixed(digits);
}
