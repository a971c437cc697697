import { formatLocale } from "~/lib/language";
import { MINOR_UNIT_DIGITS } from "~/client/currencies.gen";

/**
 * Money is an integer of the currency's minor unit; it becomes text only here.
 *
 * How many digits are minor is the server's to say (ISO 4217). Browsers know how many people print,
 * which is another number for HUF, IDR, COP and a dozen more.
 */

const formats = new Map<string, Intl.NumberFormat>();

/** How many digits of an amount are after the point. */
export function minorUnitDigits(currency: string): number {
  return MINOR_UNIT_DIGITS[currency] ?? 2; // A currency younger than this page; nearly all have two.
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

/** `1250, "EUR"` as a person writes it, by default in the language of the page. */
export function formatMoney(amountMinor: number, currency: string, locale = formatLocale()): string {
  const key = `${currency} ${locale}`;
  let format = formats.get(key);
  if (format === undefined) {
    format = createFormat(currency, locale);
    formats.set(key, format);
  }
  return format.format(amountMinor / 10 ** minorUnitDigits(currency));
}

/** What a guest pays. What is free has no price, which is all that party mode needs. */
export function formatPrice(amountMinor: number, currency: string): string {
  return amountMinor === 0 ? "" : formatMoney(amountMinor, currency);
}

/** `1250, "EUR"` as `12.50`: what a field for a price begins with. */
export function moneyForField(amountMinor: number, currency: string): string {
  const digits = minorUnitDigits(currency);
  return (amountMinor / 10 ** digits).toFixed(digits);
}
