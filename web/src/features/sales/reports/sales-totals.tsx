import { t } from "@lingui/core/macro";
import { Figures, Hint } from "~/components/staff/section";
import { formatMoney } from "~/lib/money";
import type { Sales } from "./api";
import { WithChange } from "./change";
import type { KindWords } from "./kind-words";
import { usesTill } from "./sales-summary";
import { describeUnsold, formatPeriod } from "./words";

interface SalesTotalsProps {
  sales: Sales;
  before: Sales | undefined;
  isFree: boolean;
  words: KindWords;
}

/** The headline figures. The first row counts the same drinks; the second is the till's money. */
export function SalesTotals({ sales, before, isFree, words }: SalesTotalsProps) {
  const { total, currency } = sales;
  const figure = (field: keyof Sales["total"]) => (
    <WithChange now={total[field]} before={before?.total[field]}>
      {field.endsWith("_minor") ? formatMoney(total[field], currency) : total[field]}
    </WithChange>
  );
  const hasTill = usesTill(sales);
  const unsold = describeUnsold(total);
  const elsewhere = formatMoney(sales.open_tabs_of_other_days_minor, currency);
  const earlier = before && formatPeriod({ from: before.first_day, to: before.last_day });
  return (
    <>
      <Figures
        data-testid="sales-total"
        figures={[
          [words.sold, figure("sold")],
          !isFree && [hasTill || words.isHome ? t`Order value` : t`Net sales`, figure("revenue_minor")],
          [t`Orders`, figure("orders_sold")],
        ]}
      />
      {unsold !== "" && <Hint>{words.listUnsold(unsold)}</Hint>}
      {hasTill && (
        <>
          <Figures
            data-testid="sales-money"
            figures={[
              [t`Net sales`, figure("net_sales_minor")],
              [t`On open tabs`, formatMoney(total.open_tabs_minor, currency)],
            ]}
          />
          <Hint>{t`Drinks on open tabs count in net sales once they are paid.`}</Hint>
        </>
      )}
      {Boolean(sales.open_tabs_of_other_days_minor) && (
        <Hint>{t`Still on open tabs from other days: ${elsewhere}`}</Hint>
      )}
      {earlier !== undefined && (
        <Hint>
          {before?.days.length ? t`Changes are against ${earlier}.` : t`Nothing to compare with in ${earlier}.`}
        </Hint>
      )}
    </>
  );
}
