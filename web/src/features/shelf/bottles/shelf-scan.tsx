import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Notice } from "~/components/states";
import { ApiProblem, describeError } from "~/lib/problem";
import { BarcodeEntry } from "~/features/inventory/stock/barcode-entry";
import { useBarcodeHolder } from "./api";

interface ShelfScanProps {
  bar: string;
  onKnown(ingredientId: string): void;
  /** The server has no barcode database, so the host identifies each bottle once. */
  onNew(barcode: string): void;
}

/** Looks up a bottle by its barcode. */
export function ShelfScan({ bar, onKnown, onNew }: ShelfScanProps) {
  const [isOpen, setIsOpen] = useState(false);
  const lookUp = useBarcodeHolder(bar);
  const { error } = lookUp;
  const close = () => {
    setIsOpen(false);
    lookUp.reset();
  };
  const look = (code: string) =>
    lookUp.mutate(code, {
      onSuccess: (known) => {
        close();
        if (known === null) onNew(code);
        else onKnown(known.id);
      },
    });
  return (
    <>
      <Button onClick={() => setIsOpen(true)}>{t`Scan`}</Button>
      {isOpen && (
        <Dialog title={t`Scan barcode`} onClose={close}>
          {error !== null && (
            <Notice tone="bad">
              {error instanceof ApiProblem && error.errors.length > 0
                ? t`This is not a valid barcode. Check the digits.`
                : describeError(error)}
            </Notice>
          )}
          <BarcodeEntry onCode={look} />
        </Dialog>
      )}
    </>
  );
}
