import { t } from "@lingui/core/macro";
import type { QuantityAnswer } from "~/client/types.gen";
import { Hint } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatRounded } from "~/lib/quantity";
import { useStockUse, type Period, type StockUse } from "./api";
import { FiguresTable, moneyColumn, type Column } from "./figures-table";
import { Finding } from "./finding";
import { useKindWords, type KindWords } from "./kind-words";
import { inReportUnit, reportUnit, sumShortages } from "./stock-figures";
import styles from "./reports.module.css";

const hasMoved = ({ expected_use: used, received, wasted, adjusted, variance }: StockUse) =>
  variance !== null || [used, received, wasted, adjusted].some(({ base }) => base !== 0);

/** Summarizes the shortfalls that stocktakes found, and their cost. */
function describeMissing(moved: readonly StockUse[], currency: string, words: KindWords): string {
  const counted = moved.filter(({ variance }) => variance !== null);
  const { count, minor } = sumShortages(counted);
  if (counted.length === 0) return words.notCounted;
  if (count === 0) return words.nothingMissing;
  return words.describeMissing(count, formatMoney(minor, currency));
}

/** Reports the expected use according to recipes, and the stocktake variance. */
export function StockUseReport({ bar, period }: { bar: string; period: Period | null }) {
  const use = useStockUse(bar, period);
  const words = useKindWords(bar);
  if (use.isPending) return <Skeleton rows={5} label={t`Loading ingredients`} />;
  if (use.data === undefined) return <ErrorState error={use.error} onRetry={() => void use.refetch()} />;
  const { currency } = use.data;
  const moved = use.data.items.filter(hasMoved);
  if (moved.length === 0) return null;
  const says = describeMissing(moved, currency, words);
  return (
    <Finding topic={t`Ingredients`} says={says}>
      <Hint>{words.explainVariance}</Hint>
      <FiguresTable
        caption={t`Ingredient usage`}
        fileName={t`Ingredient usage`}
        rows={moved}
        keyOf={({ ingredient_id }) => ingredient_id}
        columns={listColumns(currency, words)}
      />
    </Finding>
  );
}

/** A column of quantities, each in its ingredient's own unit. */
function amountColumn(label: string, pick: (item: StockUse) => QuantityAnswer | null): Column<StockUse> {
  return {
    label,
    value: (item) => {
      const quantity = pick(item);
      return quantity === null ? null : Number(inReportUnit(quantity).amount);
    },
    show: (item) => {
      const quantity = pick(item);
      return quantity === null ? t`not counted` : formatRounded(inReportUnit(quantity));
    },
  };
}

function listColumns(currency: string, words: KindWords): Column<StockUse>[] {
  return [
    {
      label: t`Ingredient`,
      value: ({ name }) => name,
      show: ({ name }) => <span className={styles.wholeWords}>{name}</span>,
    },
    { label: t`Unit`, value: ({ unit }) => reportUnit(unit) },
    amountColumn(words.opening, ({ opening }) => opening),
    amountColumn(words.received, ({ received }) => received),
    amountColumn(t`Used`, ({ expected_use }) => expected_use),
    amountColumn(t`Wasted`, ({ wasted }) => wasted),
    amountColumn(t`Adjusted`, ({ adjusted }) => adjusted),
    amountColumn(words.variance, ({ variance }) => variance),
    amountColumn(words.closing, ({ closing }) => closing),
    moneyColumn(`${words.variance} (${currency})`, currency, ({ variance_cost_minor: cost }) => cost && -cost),
  ];
}
