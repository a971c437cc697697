import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ButtonLink } from "~/components/button";
import { Select } from "~/components/field";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatQuantity } from "~/lib/quantity";
import { useNow } from "~/lib/time";
import { describeKnown, describeLasting, formatPurchase, isEnoughKnown } from "./shopping-words";
import { useForecast, useShoppingList } from "./stocktake-api";
import styles from "./stocktake.module.css";

const REASONS = { out: () => t`Out`, low: () => t`Low`, runs_out: () => t`Running out` } as const;
const listSpans = () =>
  [
    ["3", t`the next 3 days`],
    ["7", t`the next week`],
    ["14", t`the next 2 weeks`],
  ] as const;

/** What to buy, in the packs that it is sold in. */
export function ShoppingView({ bar }: { bar: string }) {
  const [days, setDays] = useState("7");
  const list = useShoppingList(bar, Number(days));
  const forecast = useForecast(bar);
  const now = useNow(60_000);
  if (list.isPending) return <Skeleton rows={4} label={t`Loading shopping list`} />;
  if (list.data === undefined) return <ErrorState error={list.error} onRetry={() => void list.refetch()} />;
  const { items, currency, cost_minor: costMinor } = list.data;
  const hours = new Map(forecast.data?.items.map((item) => [item.ingredient_id, item.hours_to_empty]));
  return (
    <>
      <div className={styles.tools}>
        {isEnoughKnown(list.data) && (
          <Select label={t`Buy for`} value={days} options={listSpans()} onChange={setDays} />
        )}
        <p className={styles.detail} data-testid="shopping-known">
          {describeKnown(list.data)}
        </p>
      </div>
      {items.length === 0 ? (
        <EmptyState
          title={isEnoughKnown(list.data) ? t`Nothing to buy` : t`Nothing is low or out of stock`}
          action={
            <ButtonLink to="/work/$bar/stocktake" params={{ bar }}>
              {t`Count stock`}
            </ButtonLink>
          }
        >
          <p>{t`This is based on recorded stock levels. Do a stocktake to check them.`}</p>
        </EmptyState>
      ) : (
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">{t`Buy`}</th>
              <th scope="col">{t`Reason`}</th>
              <th scope="col">{t`Cost`}</th>
            </tr>
          </thead>
          <tbody>
            {items.map((item) => (
              <tr key={item.ingredient_id} data-testid="purchase">
                <th scope="row">
                  {item.name}
                  <div className={styles.detail}>
                    {item.packs !== null && item.pack_unit !== null
                      ? formatQuantity({ amount: String(item.packs), unit: item.pack_unit })
                      : item.quantity === null
                        ? t`as needed`
                        : formatPurchase(item.quantity)}
                  </div>
                </th>
                <td>
                  {REASONS[item.reason]()}
                  <div className={styles.detail}>{describeLasting(hours.get(item.ingredient_id), now)}</div>
                </td>
                <td className="number">{item.cost_minor === null ? "–" : formatMoney(item.cost_minor, currency)}</td>
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row" colSpan={2}>
                {t`Total`}
              </th>
              <td className="number">{formatMoney(costMinor, currency)}</td>
            </tr>
          </tfoot>
        </table>
      )}
    </>
  );
}
