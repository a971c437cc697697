import { t } from "@lingui/core/macro";
import type { StockFileLineAnswer } from "~/client/types.gen";
import { useRowEditing } from "~/components/imports/row-editor";
import { Hint } from "~/components/staff/section";
import { Table } from "~/components/staff/table";
import { Notice } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatQuantity } from "~/lib/quantity";
import { asSold } from "~/lib/recipe-words";
import { formatParts } from "~/lib/imports/working";
import type { StockFile } from "./stock-api";

function showWorking({ parts, total, typed }: StockFileLineAnswer) {
  const working = formatParts(parts) || typed;
  const result = formatQuantity(working.includes("oz") ? total : asSold(total));
  return working === result ? result : `${working} = ${result}`;
}

function showCost({ cost_minor: cost, unit_cost_minor: eachMinor }: StockFileLineAnswer, currency: string) {
  const each = eachMinor === null ? null : formatMoney(eachMinor, currency);
  return (
    <>
      {cost !== null && formatMoney(cost, currency)}
      {each !== null && <Hint>{t`${each} each`}</Hint>}
    </>
  );
}

/** Each line with its arithmetic. */
export function StockLines({
  file: { lines, errors, currency },
  isDelivery,
}: {
  file: StockFile;
  isDelivery: boolean;
}) {
  const { editTarget } = useRowEditing();
  if (lines.length === 0) return errors.length === 0 && <Notice tone="warn">{t`No row has an amount.`}</Notice>;
  return (
    <Table
      data-testid="stock-lines"
      caption={t`Preview`}
      rows={lines}
      keyOf={({ row }) => row}
      targetOf={({ rows }) => editTarget(rows)}
      columns={[
        { label: t`Ingredient`, value: ({ name }) => name },
        { label: t`Read as`, show: showWorking },
        isDelivery
          ? { label: t`Line total`, show: (line) => showCost(line, currency), isNumeric: true }
          : { label: t`Stock on hand`, show: ({ on_hand }) => formatQuantity(on_hand), isNumeric: true },
      ]}
    />
  );
}
