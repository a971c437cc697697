import { t } from "@lingui/core/macro";

const DECIMAL = String.raw`\d+([.,]\d{1,6})?`;
const GROUPED = String.raw`[1-9]\d{0,2}[.,]\d{3}$`;

/** Input props for an amount with a decimal point or comma. `1,500` ml or g is rejected, as it would mean 1.5. */
export function amountInput(unit = "") {
  return {
    inputMode: "decimal",
    autoComplete: "off",
    pattern: ["ml", "g"].includes(unit) ? `(?!${GROUPED})${DECIMAL}` : DECIMAL,
    title: t`Enter a number without thousands separators.`,
  } as const;
}

/** Converts a typed amount to the API's format. */
export const readAmount = (typed: string) => typed.trim().replace(",", ".");
