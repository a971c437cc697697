import { t } from "@lingui/core/macro";
import { formatMoney, minorUnitDigits } from "~/lib/money";
import styles from "./field.module.css";

/** Returns a warning if the amount looks like a barcode. Scanners type into whichever field has the focus, and the
 * shortest retail barcodes have eight digits. */
export function barcodeDoubt(typed: string): string {
  return /\d{8}/.test(typed) ? t`That looks like a barcode, not an amount.` : "";
}

/** Returns the amounts in minor units that a typed price can mean. The server decides, and `1.500` can mean two. */
function possiblePrices(typed: string, digits: number): number[] {
  const number = typed.replace(/\D+$/, "");
  const whole = Number(number.replaceAll(/\D/g, "")) * 10 ** digits;
  const places = /(?:\d[^\d\s'’]+|^\W?[.,])(\d+)$/.exec(number)?.[1]?.length ?? 0;
  if (places !== 3 || digits === 3) return [whole / 10 ** places];
  return digits === 0 ? [whole] : [whole, whole / 1_000];
}

/** Returns a warning if a price rises or falls tenfold or more, as it does when a decimal point is misplaced. */
export function priceDoubt(typed: string, old: { price_minor: number; currency: string } | undefined): string {
  if (!old?.price_minor) return "";
  const oldMinor = old.price_minor;
  const prices = possiblePrices(typed, minorUnitDigits(old.currency));
  if (!prices.every((minor) => minor > 0 && (minor >= oldMinor * 10 || minor * 10 <= oldMinor))) return "";
  const price = formatMoney(oldMinor, old.currency);
  return t`That is very different from the current price of ${price}.`;
}

/** Shows `doubt`, if any, with a required checkbox. The form cannot be submitted until that exact amount is
 * confirmed. */
export function AmountCheck({ typed, doubt = barcodeDoubt(typed) }: { typed: string; doubt?: string | undefined }) {
  if (doubt === "") return null;
  return (
    <div className={styles.doubt}>
      <p role="alert" className={styles.error}>
        {doubt}
      </p>
      <label className={styles.option}>
        <input key={typed} type="checkbox" required />
        {t`Yes, ${typed} is correct`}
      </label>
    </div>
  );
}
