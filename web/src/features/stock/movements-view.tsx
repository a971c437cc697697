import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { ErrorState, Skeleton } from "~/components/states";
import { formatQuantity } from "~/lib/quantity";
import { formatClock, formatDay } from "~/lib/time";
import { useIngredient, useMovements, type LedgerLine } from "./api";
import { describeMovement, signOf } from "./movement-words";
import styles from "./stock.module.css";

/** All that came and went of one ingredient: who, what, when and why, newest first. */
export function MovementsView({ bar, ingredientId }: { bar: string; ingredientId: string }) {
  const ingredient = useIngredient(ingredientId);
  const movements = useMovements(bar, ingredientId);
  if (movements.isPending || ingredient.isPending) return <Skeleton rows={6} label={t`Loading stock history`} />;
  const error = movements.error ?? ingredient.error;
  if (movements.data === undefined || ingredient.data === undefined)
    return <ErrorState error={error} onRetry={() => void Promise.all([movements.refetch(), ingredient.refetch()])} />;
  const lines = movements.data.pages.flatMap(({ items }) => items);
  const { name, stock, tracking } = ingredient.data;
  return (
    <>
      <h2>{name}</h2>
      <p className={styles.detail}>
        {tracking === "exact" ? t`${formatQuantity(stock.on_hand)} on hand now.` : t`Not currently tracked.`}
      </p>
      {lines.length === 0 && <p className={styles.none}>{t`No stock history yet.`}</p>}
      <ul>
        {lines.map((line) => (
          <MovementRow key={line.id} line={line} />
        ))}
      </ul>
      {movements.hasNextPage && (
        <Button disabled={movements.isFetchingNextPage} onClick={() => void movements.fetchNextPage()}>
          {t`Show older`}
        </Button>
      )}
    </>
  );
}

function MovementRow({ line }: { line: LedgerLine }) {
  return (
    <li className={styles.row} data-testid="movement" data-kind={line.kind}>
      <div className={styles.words}>
        <span>{line.reason === "" ? describeMovement(line) : t`${describeMovement(line)}: ${line.reason}`}</span>
        <span className={styles.detail}>
          {[line.actor_name, `${formatDay(line.at)}, ${formatClock(line.at)}`].filter(Boolean).join(" · ")}
        </span>
      </div>
      <strong className="number">
        {signOf(line)}
        {formatQuantity({ ...line.delta, amount: line.delta.amount.replace("-", "") })}
      </strong>
    </li>
  );
}
