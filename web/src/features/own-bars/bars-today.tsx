import { plural, t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { formatPrice } from "~/lib/money";
import { addUpRevenue, useToday, type OwnBar, type Today } from "./api";
import styles from "./bars-today.module.css";

function describeToday({ sold, orders }: Today): string {
  const drinks = plural(sold, { one: "# drink", other: "# drinks" });
  return plural(orders, { one: `${drinks} in # order`, other: `${drinks} in # orders` });
}

/** All bars of one account, with what each has sold today. */
export function BarsToday({ bars }: { bars: readonly OwnBar[] }) {
  const todays = useToday(bars);
  const sums = addUpRevenue(todays).filter(({ revenueMinor }) => revenueMinor !== 0);
  return (
    <>
      <ul className={styles.bars}>
        {bars.map(({ id, slug, name }, index) => {
          const today = todays[index];
          return (
            <li key={id}>
              <Link to="/work/$bar" params={{ bar: slug }} className={styles.bar}>
                <strong>{name}</strong>
                {today !== undefined && (
                  <>
                    <span className={`${styles.revenue} number`}>
                      {formatPrice(today.revenueMinor, today.currency)}
                    </span>
                    <span className={styles.detail}>{describeToday(today)}</span>
                  </>
                )}
              </Link>
            </li>
          );
        })}
      </ul>
      {sums.length > 0 && (
        <p className={styles.sum} data-testid="all-bars-today">
          {t`Total today: ${sums.map(({ revenueMinor, currency }) => formatPrice(revenueMinor, currency)).join(" + ")}`}
        </p>
      )}
    </>
  );
}
