import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { BarcodeCamera } from "./barcode-camera";
import { normalizeBarcode } from "./read-barcode";

/** Reads one barcode from the camera or the keyboard, and normalizes it. */
export function BarcodeEntry({ onCode }: { onCode(code: string): void }) {
  const [typed, setTyped] = useState("");
  const [isWrong, setIsWrong] = useState(false);
  const look = (text: string) => {
    const code = normalizeBarcode(text);
    setIsWrong(code === null);
    if (code !== null) onCode(code);
  };
  return (
    <div className="stack">
      <BarcodeCamera onFound={look} />
      <Form submit={t`Find`} look="secondary" onSubmit={() => look(typed)}>
        <Field
          label={t`Or enter the number`}
          inputMode="numeric"
          autoComplete="off"
          maxLength={32}
          value={typed}
          error={isWrong ? t`A barcode has 8, 12, 13 or 14 digits.` : undefined}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
      </Form>
    </div>
  );
}
