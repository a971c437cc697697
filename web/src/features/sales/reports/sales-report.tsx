import { t } from "@lingui/core/macro";
import { ErrorState, Skeleton } from "~/components/states";
import { useCharges } from "~/lib/charging";
import { formatMoney } from "~/lib/money";
import { useSales, type Drinks, type Period, type Sales } from "./api";
import { ChoicesReport } from "./choices-report";
import { CostReport } from "./cost-report";
import { FiguresTable } from "./figures-table";
import { Finding, NoSales } from "./finding";
import { useKindWords, type KindWords } from "./kind-words";
import { MarginReport } from "./margin-report";
import { Ranking } from "./ranking";
import { drinkColumns, nameOther, otherRows } from "./sales-columns";
import { SalesSummary, usesTill } from "./sales-summary";
import { Headline, OrderTotals, Takings } from "./sales-totals";
import { StaffReport } from "./staff-report";
import { countDrinks, formatBusinessDay, formatLongDay } from "./words";
import styles from "./reports.module.css";

interface SalesReportProps {
  bar: string;
  topic: "overview" | "sales" | "drinks";
  period: Period | null;
  periodBefore: Period;
}

type Shown = Sales & { words: KindWords };

/** Reports the topics that come from the sales figures. */
export function SalesReport({ bar, topic, period, periodBefore }: SalesReportProps) {
  const sales = useSales(bar, period);
  const earlier = useSales(bar, periodBefore);
  const charges = useCharges(bar);
  const words = useKindWords(bar);
  if (sales.isPending) return <Skeleton rows={5} label={t`Loading sales`} />;
  if (sales.data === undefined) return <ErrorState error={sales.error} onRetry={() => void sales.refetch()} />;
  const shown = { ...sales.data, words };
  const { total } = shown;
  const hasTill = usesTill(shown);
  const isFree = charges === false && total.revenue_minor === 0 && !hasTill; // Money that was taken is never hidden.
  const before = sales.isPlaceholderData || earlier.isPlaceholderData ? undefined : earlier.data;
  if (topic === "overview")
    return (
      <div className={styles.overview} data-testid="overview">
        <Headline bar={bar} sales={shown} before={before} isFree={isFree} words={words} />
        <div className={styles.reports}>
          {hasTill && <Takings sales={shown} />}
          <OrderTotals sales={shown} before={before} isFree={isFree} words={words} />
          <p>{total.sold === 0 ? words.nothing : describeBest(shown)}</p>
        </div>
      </div>
    );
  if (total.sold === 0 && !hasTill) return <NoSales words={words} />;
  if (topic === "sales")
    return (
      <>
        {hasTill && <SalesSummary {...shown} />}
        {hasTill && <StaffReport bar={bar} period={period} />}
        {total.sold > 0 && <CostReport bar={bar} period={period} periodBefore={periodBefore} words={words} />}
        <ByDay {...shown} />
      </>
    );
  return (
    <>
      {shown.products.length === 0 ? <NoSales words={words} /> : <ByDrink {...shown} />}
      {!isFree && <MarginReport bar={bar} period={period} />}
      {!isFree && shown.sections.length > 1 && <BySection {...shown} />}
      {!isFree && <ChoicesReport bar={bar} period={period} />}
    </>
  );
}

const mostSold = <Row extends Drinks>(rows: readonly Row[]) =>
  rows.toSorted((left, right) => right.sold - left.sold)[0];

function ByDay(sales: Shown) {
  const { days, words } = sales;
  const best = mostSold(days);
  if (best === undefined) return null;
  const [day, drinks] = [formatLongDay(best.business_day), countDrinks(best.sold)];
  const says = best.sold === 0 || sales.first_day === sales.last_day ? words.byDay : t`Best day: ${day}, ${drinks}`;
  return (
    <Finding topic={t`By day`} says={says}>
      <FiguresTable
        caption={words.byDay}
        fileName={words.byDay}
        rows={days}
        keyOf={({ business_day }) => business_day}
        columns={[
          {
            label: t`Day`,
            value: ({ business_day }) => business_day,
            show: ({ business_day }) => formatBusinessDay(business_day),
          },
          { label: t`Orders`, value: ({ orders_sold }) => orders_sold },
          ...drinkColumns<(typeof days)[number]>(sales),
        ]}
      />
    </Finding>
  );
}

function describeBest({ products, total, words }: Shown): string {
  const best = mostSold(products);
  return best?.sold ? words.nameBest(best.name, best.sold, countDrinks(total.sold)) : words.byDrink;
}

function ByDrink(sales: Shown) {
  const { products, words } = sales;
  return (
    <Finding topic={words.best} says={describeBest(sales)}>
      <Ranking
        items={products.map(({ product_id, name, sold }) => ({
          key: product_id,
          name,
          size: sold,
          text: countDrinks(sold),
        }))}
      />
      <FiguresTable
        caption={words.byDrink}
        fileName={words.byDrink}
        rows={[...products.toSorted((left, right) => right.sold - left.sold), ...otherRows(sales)]}
        keyOf={({ product_id }) => product_id}
        columns={[
          { label: t`Drink`, value: ({ name }) => name },
          { label: t`Section`, value: ({ section }) => section },
          ...drinkColumns<(typeof products)[number]>(sales),
        ]}
      />
    </Finding>
  );
}

function BySection(sales: Shown) {
  const { currency, words } = sales;
  const sections = sales.sections.toSorted((left, right) => right.revenue_minor - left.revenue_minor);
  const [best] = sections;
  if (best === undefined) return null;
  return (
    <Finding
      topic={t`Menu sections`}
      says={t`Top section by order value: ${best.section}, ${formatMoney(best.revenue_minor, currency)}`}
    >
      <FiguresTable
        caption={words.bySection}
        fileName={words.bySection}
        rows={[...sections, ...otherRows(sales)]}
        keyOf={({ section }) => section}
        columns={[
          { label: t`Section`, value: ({ section }) => section || nameOther() },
          ...drinkColumns<(typeof sections)[number]>(sales),
        ]}
      />
    </Finding>
  );
}
