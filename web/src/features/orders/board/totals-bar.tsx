import { plural, t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { withChoices } from "~/lib/choices";
import type { OrderNames } from "~/lib/order-names";
import { guardTaps } from "~/lib/tap-guard";
import type { Move } from "./api";
import type { RecipeLine } from "./recipe-dialog";
import { batchSteps, type Total } from "./totals";
import type { Batch } from "./use-batch";
import styles from "./totals.module.css";

interface TotalsBarProps {
  batch: Batch;
  names: OrderNames;
  onMove(...moves: Move[]): void;
  onRecipe(line: RecipeLine): void;
}

/** Shows the totals still to make. Tapping a total selects its orders, and another tap advances them all. */
export function TotalsBar({ batch, names, onMove, onRecipe }: TotalsBarProps) {
  const { drinks, shared, chosen, marked } = batch;
  if (drinks.length === 0) return null;
  const toMake = drinks.map((total) => ({
    ...total,
    name: withChoices(names.drink(total.line.product_id, total.name).text, total.line.choices, names),
  }));
  const toFetch = shared.map((total) => ({ ...total, name: names.ingredient(total.name).text }));
  return (
    <section ref={guardTaps} className={styles.bar} aria-label={t`All-day counts`} data-testid="totals">
      {batchSteps(marked).map((moves) => (
        <Button key={moves[0]?.to} look="primary" data-key="m" onClick={() => onMove(...moves)}>
          {describeStep(moves)}
        </Button>
      ))}
      {chosen !== undefined && drinks.includes(chosen) && (
        <Button
          onClick={() =>
            onRecipe({ ...chosen.line, quantity: chosen.servings, note: "", substitutions: [], isTotal: true })
          }
        >
          {t`Recipe for ${chosen.servings}`}
        </Button>
      )}
      <div className={styles.row}>
        <Row label={t`To make`} totals={toMake} batch={batch} />
        {shared.length > 0 && <Row label={t`Drinks with`} totals={toFetch} batch={batch} />}
      </div>
    </section>
  );
}

function describeStep(moves: readonly Move[]): string {
  return moves[0]?.to === "preparing"
    ? plural(moves.length, { one: "Start # order", other: "Start # orders" })
    : plural(moves.length, { one: "Mark # order ready", other: "Mark # orders ready" });
}

function Row({ label, totals, batch }: { label: string; totals: readonly Total[]; batch: Batch }) {
  return (
    <>
      <h2 className={styles.label}>{label}</h2>
      {totals.map(({ id, name, servings }, index) => {
        const isChosen = id === batch.chosen?.id;
        return (
          <button
            key={id}
            type="button"
            className={styles.total}
            aria-pressed={isChosen}
            data-total
            data-key={index === 0 ? "t" : undefined}
            onClick={() => batch.choose(isChosen ? null : id)}
          >
            <span className={`${styles.servings} number`}>{servings}</span> {name}
          </button>
        );
      })}
    </>
  );
}
