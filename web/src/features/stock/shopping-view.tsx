import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { BatchDueAnswer, PurchaseAnswer } from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { Select } from "~/components/field";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatQuantity } from "~/lib/quantity";
import { useNow } from "~/lib/time";
import { useIngredients } from "./api";
import { DeliveryButton } from "./delivery-dialog";
import { lineOfPurchase, useDeliveryDraft } from "./delivery-draft";
import { IngredientDialog } from "./ingredient-dialog";
import restocking from "./restocking.module.css";
import { ShareList } from "./share-list";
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

function describePurchase({ packs, pack_unit: unit, quantity }: PurchaseAnswer): string {
  if (packs !== null && unit !== null) return formatQuantity({ amount: String(packs), unit });
  return quantity === null ? t`as needed` : formatPurchase(quantity);
}

interface TickProps {
  item: PurchaseAnswer;
  isTicked: boolean;
  isLocked: boolean;
  onToggle(): void;
}

function Tick({ item, isTicked, isLocked, onToggle }: TickProps) {
  return (
    <label className={restocking.tick}>
      <input type="checkbox" checked={isTicked} disabled={isLocked} onChange={onToggle} />
      <span>
        {item.name} <span className={restocking.detail}>{describePurchase(item)}</span>
      </span>
    </label>
  );
}

function ToMake({ bar, due }: { bar: string; due: BatchDueAnswer[] }) {
  const [openId, setOpenId] = useState("");
  const open = useIngredients(bar).data?.find(({ id }) => id === openId);
  return (
    <section className={restocking.section}>
      <h2>{t`Batches to make`}</h2>
      <ul>
        {due.map(({ ingredient_id: id, name, batches }) => (
          <li key={id} className={restocking.spread}>
            <span>
              <strong>{name}</strong> {plural(batches, { one: "# batch", other: "# batches" })}
            </span>
            <Button aria-label={t`Open recipe for ${name}`} aria-haspopup="dialog" onClick={() => setOpenId(id)}>
              {t`Open recipe`}
            </Button>
          </li>
        ))}
      </ul>
      {open !== undefined && <IngredientDialog bar={bar} ingredient={open} onClose={() => setOpenId("")} />}
    </section>
  );
}

/** What to buy, in the packs that it is sold in. */
export function ShoppingView({ bar }: { bar: string }) {
  const [days, setDays] = useState("7");
  const list = useShoppingList(bar, Number(days));
  const forecast = useForecast(bar);
  const state = useDeliveryDraft(bar);
  const now = useNow(60_000);
  if (list.isPending) return <Skeleton rows={4} label={t`Loading shopping list`} />;
  if (list.data === undefined) return <ErrorState error={list.error} onRetry={() => void list.refetch()} />;
  const { items, currency, cost_minor: costMinor, to_make: toMake = [] } = list.data;
  const hours = new Map(forecast.data?.items.map((item) => [item.ingredient_id, item.hours_to_empty]));
  const [draft, save] = state;
  const isTicked = (item: PurchaseAnswer) => draft.lines.some(({ id }) => id === item.ingredient_id);
  const toggle = (item: PurchaseAnswer) => {
    const others = draft.lines.filter(({ id }) => id !== item.ingredient_id);
    save({ ...draft, lines: isTicked(item) ? others : [...others, lineOfPurchase(item)] });
  };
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
        toMake.length === 0 && (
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
        )
      ) : (
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col" className={restocking.nameColumn}>{t`Buy`}</th>
              <th scope="col">{t`Reason`}</th>
              <th scope="col">{t`Cost`}</th>
            </tr>
          </thead>
          <tbody>
            {items.map((item) => (
              <tr key={item.ingredient_id} data-testid="purchase">
                <th scope="row">
                  <Tick
                    item={item}
                    isTicked={isTicked(item)}
                    isLocked={draft.sent !== null}
                    onToggle={() => toggle(item)}
                  />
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
      <div className={`cluster ${restocking.section}`}>
        <DeliveryButton bar={bar} state={state} />
        <ShareList
          lines={items.filter((item) => !isTicked(item)).map((item) => `${item.name}: ${describePurchase(item)}`)}
        />
      </div>
      {toMake.length > 0 && <ToMake bar={bar} due={toMake} />}
    </>
  );
}
