import { t } from "@lingui/core/macro";

const DECIMAL = String.raw`\d+([.,]\d{1,6})?`;
const GROUPED = String.raw`[1-9]\d{0,2}[.,]\d{3}$`;

/** For a field that takes an amount with a point or a comma. `1,500` ml or g is refused: it would be read as 1.5. */
export function amountInput(unit = "") {
  return {
    inputMode: "decimal",
    autoComplete: "off",
    pattern: ["ml", "g"].includes(unit) ? `(?!${GROUPED})${DECIMAL}` : DECIMAL,
    title: t`Enter a number without thousands separators.`,
  } as const;
}

/** As the API takes it. */
export const readAmount = (typed: string) => typed.trim().replace(",", ".");
