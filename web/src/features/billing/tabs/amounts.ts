import { minorUnitDigits } from "~/lib/money";

/** A rate of 9.975 % is 99,750 parts per million. */
export const RATE_DIGITS = 4;

export function sumOf<T>(items: readonly T[], amountOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + amountOf(item), 0);
}

/**
 * Returns the input pattern for a number with up to `digits` decimals. Thousands separators are rejected, because
 * `1,000` means one or a thousand depending on the locale.
 */
export function decimalPattern(digits: number): string {
  return digits === 0 ? " *[0-9]{1,10} *" : ` *(?=[.,]?[0-9])[0-9]{0,10}([.,][0-9]{0,${digits}})? *`;
}

/** Parses `12,5` with two digits as 1250, without floating-point arithmetic. Returns null for invalid input. */
export function parseDecimal(text: string, digits: number): number | null {
  if (!new RegExp(`^${decimalPattern(digits)}$`).test(text)) return null;
  const [whole = "", fraction = ""] = text.trim().split(/[.,]/);
  return Number(whole + fraction.padEnd(digits, "0"));
}

export function parseMoney(text: string, currency: string): number | null {
  return parseDecimal(text, minorUnitDigits(currency));
}

/** Rounds to the nearest cash step, with halves away from zero, as the receipt does. */
export function roundCash(amountMinor: number, stepMinor: number): number {
  return Math.sign(amountMinor) * Math.round(Math.abs(amountMinor) / stepMinor) * stepMinor;
}

/** Returns the three round amounts that a guest is most likely to hand over for this total. */
export function likelyNotes(totalMinor: number): number[] {
  const unit = 10 ** Math.max(0, String(totalMinor).length - 2);
  const sums = [5, 10, 20, 50, 100, 200].map((note) => Math.ceil(totalMinor / (note * unit)) * note * unit);
  const rising = [...new Set(sums)].filter((sum) => sum > totalMinor).toSorted((one, other) => one - other);
  // For 23.50, one note of 50 is likelier than two of 20.
  return rising.filter((_, index) => index !== 2 || rising[3] !== 50 * unit).slice(0, 3);
}
