import { t } from "@lingui/core/macro";

// Single digits only, because `11/2` may be a mistyped 1 1/2.
const FRACTION = String.raw`(\d+ )?\d/(10|[1-9])|(\d+ ?)?[¼-¾⅐-⅞]`;
const NUMBER = String.raw` *(${FRACTION}|\d*[.,]\d{1,6}|\d+) *`;
const GROUPED = String.raw` *[1-9]\d{0,2}[.,]\d{3} *$`;

/** Input props for a decimal or a fraction. `1,500` ml or g is rejected, as it would mean 1.5. */
export function amountInput(unit = "") {
  return {
    inputMode: "decimal",
    autoComplete: "off",
    pattern: ["ml", "g"].includes(unit) ? `(?!${GROUPED})${NUMBER}` : NUMBER,
    title: t`Enter a number without thousands separators.`,
  } as const;
}

/** Converts a typed amount to a decimal, for previews and offline counts. The server refuses what is not a number. */
export function readAmount(typed: string): string {
  const text = typed.trim();
  if (!new RegExp(`^(${FRACTION})$`, "u").test(text)) return text.replace(",", ".").replace(/^\./, "0.");
  const spelled = text.replace(/\D$/u, (sign) => ` ${sign.normalize("NFKC")}`);
  const [under = 1, over = 0, whole = 0] = spelled.split(/\D+/).map(Number).toReversed();
  return String(Number((whole + over / under).toFixed(6)));
}
