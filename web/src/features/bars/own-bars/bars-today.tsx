import { plural, t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { formatPrice } from "~/lib/money";
import { addUpRevenue, useToday, type OwnBar, type Today } from "./api";

function describeToday({ sold, orders }: Today): string {
  const drinks = plural(sold, { one: "# drink", other: "# drinks" });
  return plural(orders, { one: `${drinks} in # order`, other: `${drinks} in # orders` });
}

/** Lists an account's bars with today's sales. */
export function BarsToday({ bars }: { bars: readonly OwnBar[] }) {
  const todays = useToday(bars);
  const sums = addUpRevenue(todays).filter(({ revenueMinor }) => revenueMinor !== 0);
  return (
    <div className="stack">
      <List>
        {bars.map(({ id, slug, name }, index) => {
          const today = todays[index];
          return (
            <ListRow
              key={id}
              title={name}
              target={{ link: { to: "/work/$bar", params: { bar: slug } } }}
              detail={today && describeToday(today)}
              end={today && formatPrice(today.revenueMinor, today.currency)}
            />
          );
        })}
      </List>
      {sums.length > 0 && (
        <p data-testid="all-bars-today">
          {t`Total today: ${sums.map(({ revenueMinor, currency }) => formatPrice(revenueMinor, currency)).join(" + ")}`}
        </p>
      )}
    </div>
  );
}
