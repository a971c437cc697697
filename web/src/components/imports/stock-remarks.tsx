import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import type { StockReading } from "~/lib/imports/entries";
import { formatParts } from "~/lib/imports/working";
import { describeDoubt } from "~/lib/stock-doubts";
import { EntryCount } from "./entry-count";
import { FaultsList } from "./faults-list";
import { EditRowButton, useRowEditing } from "./row-editor";
import styles from "./imports.module.css";

interface StockRemarksProps {
  file: StockReading;
  onConfirm(row: number): void;
}

/** Shows how a shelf list, count or delivery was read, and the rows that need confirming or correcting. */
export function StockRemarks({ file: { entries, notes, doubts, errors, currency }, onConfirm }: StockRemarksProps) {
  const { isBusy } = useRowEditing();
  // A pasted line can hold several bottles, so the row alone does not identify one.
  const faults = errors.filter(
    ({ row, message }) => !doubts.some((doubt) => doubt.row === row && message.startsWith(doubt.name)),
  );
  return (
    <>
      <EntryCount entries={entries} notes={notes} of="items" />
      {doubts.map((doubt, at) => (
        <div key={at} className={styles.question} data-testid="stock-doubt">
          <p>
            <strong>{describeDoubt(doubt, currency)}</strong>
          </p>
          <Hint>{`${t`Row`} ${doubt.row}: ${formatParts(doubt.parts) || doubt.name}`}</Hint>
          <Button disabled={isBusy} onClick={() => onConfirm(doubt.row)}>
            {t`Yes, import this row`}
          </Button>
          <EditRowButton row={doubt.row} />
        </div>
      ))}
      {faults.length > 0 && (
        <>
          <Notice tone="bad">{t`These rows can’t be imported:`}</Notice>
          <FaultsList caption={t`Rows with errors`} faults={faults} testId="import-errors" />
        </>
      )}
    </>
  );
}
