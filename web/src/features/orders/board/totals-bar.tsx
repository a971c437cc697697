import { plural, t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { withChoices } from "~/lib/choices";
import type { OrderNames } from "~/lib/order-names";
import { guardTaps } from "~/lib/tap-guard";
import type { Move } from "./api";
import type { RecipeLine } from "./recipe-dialog";
import { batchSteps } from "./totals";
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
  const { drinks, chosen, marked } = batch;
  if (drinks.length === 0) return null;
  return (
    <section ref={guardTaps} className={styles.bar} aria-label={t`All-day counts`} data-testid="totals">
      {batchSteps(marked).map((moves) => (
        <Button key={moves[0]?.to} look="primary" data-key="m" onClick={() => onMove(...moves)}>
          {describeStep(moves)}
        </Button>
      ))}
      {chosen !== undefined && (
        <Button
          onClick={() =>
            onRecipe({ ...chosen.line, quantity: chosen.servings, note: "", substitutions: [], isTotal: true })
          }
        >
          {t`Recipe for ${chosen.servings}`}
        </Button>
      )}
      <div className={styles.row}>
        <h2 className={styles.label}>{t`To make`}</h2>
        {drinks.map(({ id, name, servings, line }, index) => (
          <button
            key={id}
            type="button"
            className={styles.total}
            aria-pressed={id === chosen?.id}
            data-total
            data-key={index === 0 ? "t" : undefined}
            onClick={() => batch.choose(id === chosen?.id ? null : id)}
          >
            <span className={`${styles.servings} number`}>{servings}</span>{" "}
            {withChoices(names.drink(line.product_id, name).text, line.choices, names)}
          </button>
        ))}
      </div>
    </section>
  );
}

function describeStep(moves: readonly Move[]): string {
  return moves[0]?.to === "preparing"
    ? plural(moves.length, { one: "Start # order", other: "Start # orders" })
    : plural(moves.length, { one: "Mark # order ready", other: "Mark # orders ready" });
}
