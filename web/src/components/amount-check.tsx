import { t } from "@lingui/core/macro";
import styles from "./field.module.css";

/** Returns a warning if the amount looks like a barcode. Scanners type into whichever field has the focus, and the
 * shortest retail barcodes have eight digits. */
export function barcodeDoubt(typed: string): string {
  return /\d{8}/.test(typed) ? t`That looks like a barcode, not an amount.` : "";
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
