import { t } from "@lingui/core/macro";
import { Hint } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatRounded } from "~/lib/quantity";
import { useWaste, type Period, type Waste } from "./api";
import { FiguresTable, moneyColumn } from "./figures-table";
import { Finding } from "./finding";
import { Ranking, type Ranked } from "./ranking";
import { inReportUnit, reportUnit } from "./stock-figures";

function nameReason(reason: string | null): string {
  if (reason === "Not picked up") return t`Not picked up`;
  return reason === null ? t`other reasons` : reason || t`no reason given`;
}

/** Sums the cost of waste by reason, where prices are known. */
function rankReasons(items: readonly Waste[], currency: string): Ranked[] {
  const sums = new Map<string, number>();
  for (const { reason, cost_minor: costMinor } of items) {
    const name = nameReason(reason);
    sums.set(name, (sums.get(name) ?? 0) + (costMinor ?? 0));
  }
  return [...sums].map(([name, size]) => ({ key: name, name, size, text: formatMoney(size, currency) }));
}

/** Reports waste and its cost by reason. */
export function WasteReport({ bar, period }: { bar: string; period: Period | null }) {
  const waste = useWaste(bar, period);
  if (waste.isPending) return <Skeleton rows={3} label={t`Loading waste`} />;
  if (waste.data === undefined) return <ErrorState error={waste.error} onRetry={() => void waste.refetch()} />;
  const { items, currency, cost_minor: costMinor, unpriced } = waste.data;
  if (items.length === 0) return <Finding topic={t`Wasted`} says={t`No waste recorded`} />;
  const reasons = rankReasons(items, currency);
  const worst = reasons.toSorted((left, right) => right.size - left.size)[0];
  const total = formatMoney(costMinor, currency);
  const says =
    worst === undefined || costMinor === 0
      ? t`No costs entered for the wasted ingredients`
      : t`Waste totalled ${total}. Top reason: ${worst.name}`;
  return (
    <Finding topic={t`Wasted`} says={says}>
      {costMinor > 0 && <Ranking items={reasons} />}
      {unpriced > 0 && (
        <Hint>
          {t`Some ingredients had no cost when they were wasted. Enter pack costs on each ingredient to value future waste.`}
        </Hint>
      )}
      <FiguresTable<Waste>
        caption={t`Waste by ingredient and reason`}
        fileName={t`Waste`}
        rows={items}
        keyOf={({ ingredient_id, reason }) => `${ingredient_id} ${reason}`}
        columns={[
          { label: t`Ingredient`, value: ({ name }) => name },
          { label: t`Reason`, value: ({ reason }) => nameReason(reason) },
          {
            label: t`Amount`,
            value: ({ quantity }) => Number(inReportUnit(quantity).amount),
            show: ({ quantity }) => formatRounded(inReportUnit(quantity)),
          },
          { label: t`Unit`, value: ({ unit }) => reportUnit(unit) },
          moneyColumn(t`Cost (${currency})`, currency, (item) => item.cost_minor),
        ]}
      />
    </Finding>
  );
}
