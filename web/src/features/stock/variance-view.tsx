import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import { Select } from "~/components/field";
import { formatMoney } from "~/lib/money";
import { formatQuantity } from "~/lib/quantity";
import { formatClock, formatDay } from "~/lib/time";
import { useCurrency } from "./api";
import { signOf } from "./movement-words";
import styles from "./restocking.module.css";
import { useFinishedStocktakes } from "./stocktake-api";
import table from "./stocktake.module.css";

/** What a finished stocktake found, the largest loss first. */
export function VarianceView({ bar }: { bar: string }) {
  const finished = useFinishedStocktakes(bar).data ?? [];
  const currency = useCurrency(bar);
  const [chosenId, setChosenId] = useState("");
  const stocktake = finished.find(({ id }) => id === chosenId) ?? finished[0];
  if (stocktake === undefined || currency === undefined) return null;
  const differing = stocktake.lines
    .filter(({ variance }) => variance.base !== 0)
    .toSorted((left, right) => (left.variance_value_minor ?? 0) - (right.variance_value_minor ?? 0));
  const matching = stocktake.lines.length - differing.length;
  const unpriced = differing.filter(({ variance_value_minor: minor }) => minor === null).length;
  const signed = (base: number) => signOf({ delta: { base } }) + formatMoney(Math.abs(base), currency);
  return (
    <section className={`${styles.stack} ${styles.section}`} data-testid="variance">
      <h2>{t`Variance`}</h2>
      <Select
        label={t`Stocktake`}
        value={stocktake.id}
        options={finished.map(({ id, finished_at, started_at }) => {
          const at = finished_at ?? started_at;
          return [id, `${formatDay(at)}, ${formatClock(at)}`];
        })}
        onChange={setChosenId}
      />
      {differing.length > 0 && (
        <table className={table.table}>
          <thead>
            <tr>
              <th scope="col" className={styles.nameColumn}>{t`Ingredient`}</th>
              <th scope="col">{t`Variance`}</th>
              <th scope="col">{t`Value`}</th>
            </tr>
          </thead>
          <tbody>
            {differing.map(({ ingredient_id: id, name, counted, variance, variance_value_minor: minor }) => (
              <tr key={id}>
                <th scope="row">
                  {name}
                  <div className={styles.detail}>{t`Counted: ${formatQuantity(counted)}`}</div>
                </th>
                <td className="number">
                  {signOf({ delta: variance })}
                  {formatQuantity({ ...variance, amount: variance.amount.replace("-", "") })}
                </td>
                <td className="number">{minor === null ? "–" : signed(minor)}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row" colSpan={2}>
                {t`Total`}
              </th>
              <td className="number">{unpriced === differing.length ? "–" : signed(stocktake.variance_value_minor)}</td>
            </tr>
          </tfoot>
        </table>
      )}
      <p className={styles.detail}>
        {matching > 0 &&
          plural(matching, { one: "# ingredient had no variance.", other: "# ingredients had no variance." })}{" "}
        {differing.length > 0 && t`A minus means stock is missing. Values are at current costs.`}{" "}
        {unpriced > 0 &&
          plural(unpriced, {
            one: "# ingredient has no cost and isn’t in the total.",
            other: "# ingredients have no cost and aren’t in the total.",
          })}
      </p>
    </section>
  );
}
