import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { ErrorState, Skeleton } from "~/components/states";
import { formatQuantity, type Quantity } from "~/lib/quantity";
import { formatClock, formatDay } from "~/lib/time";
import { usePastStock } from "./stocktake-api";
import styles from "./stocktake.module.css";

const CHANGES: Readonly<Record<string, (amount: string) => string>> = {
  receive: (amount) => t`${amount} received`,
  waste: (amount) => t`${amount} wasted`,
  adjust: (amount) => t`${amount} adjusted`,
  count: (amount) => t`${amount} counted`,
  consume: (amount) => t`${amount} served`,
  batch_yield: (amount) => t`${amount} made`,
  batch_use: (amount) => t`${amount} used in a batch`,
};

/** What happened last; of kinds that this page does not know, how much. */
function describeChange(kind: string, change: Quantity): string {
  const amount = formatQuantity(change);
  return CHANGES[kind]?.(amount) ?? amount;
}

/** What the shelf looked like at any moment, and who had changed it. */
export function PastView({ bar }: { bar: string }) {
  const [moment, setMoment] = useState("");
  const stock = usePastStock(bar, moment);
  return (
    <>
      <div className={styles.tools}>
        <Field
          label={t`Stock as of`}
          type="datetime-local"
          value={moment}
          hint={t`Leave blank to see current stock.`}
          onChange={(event) => setMoment(event.currentTarget.value)}
        />
      </div>
      {stock.isPending && <Skeleton rows={6} label={t`Loading past stock`} />}
      {stock.isError && <ErrorState error={stock.error} onRetry={() => void stock.refetch()} />}
      {stock.data !== undefined && (
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">{t`Ingredient`}</th>
              <th scope="col">{t`On hand`}</th>
              <th scope="col">{t`Last change`}</th>
            </tr>
          </thead>
          <tbody>
            {stock.data.items.map(({ ingredient_id: id, name, on_hand: onHand, last_change: last }) => (
              <tr key={id}>
                <th scope="row">{name}</th>
                <td className="number">{last === null && onHand.base === 0 ? "–" : formatQuantity(onHand)}</td>
                <td>
                  {last === null ? t`nothing yet` : describeChange(last.kind, last.change)}
                  {last !== null && (
                    <div className={styles.detail}>
                      {last.actor_name || t`someone`}, {formatDay(last.at)}, {formatClock(last.at)}
                    </div>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}
