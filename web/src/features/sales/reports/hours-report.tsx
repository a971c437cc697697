import { t } from "@lingui/core/macro";
import { ErrorState, Skeleton } from "~/components/states";
import { formatPrice } from "~/lib/money";
import { useSalesByHour, type Period } from "./api";
import { FiguresTable, moneyColumn } from "./figures-table";
import { Finding, NoSales } from "./finding";
import { addUpHours, busiestHour, openDays, openHours, type HourOfWeek } from "./hours";
import { useKindWords } from "./kind-words";
import { countDrinks, describeBusiestHour, formatHour, formatWeekday } from "./words";
import styles from "./reports.module.css";

/** Reports sales by weekday and hour. */
export function HoursReport({ bar, period }: { bar: string; period: Period | null }) {
  const sales = useSalesByHour(bar, period);
  const words = useKindWords(bar);
  if (sales.isPending) return <Skeleton rows={4} label={t`Loading hourly sales`} />;
  if (sales.data === undefined) return <ErrorState error={sales.error} onRetry={() => void sales.refetch()} />;
  const { currency } = sales.data;
  const hours = addUpHours(sales.data.hours);
  const busiest = busiestHour(hours);
  if (busiest === undefined) return <NoSales words={words} />;
  const says = describeBusiestHour(busiest.weekday, busiest.hour);
  return (
    <Finding topic={t`By hour`} says={says}>
      <WeekGrid hours={hours} busiest={busiest} label={words.byDayAndHour} />
      <FiguresTable
        caption={words.byHour}
        fileName={words.byHour}
        rows={hours}
        keyOf={({ weekday, hour }) => `${weekday} ${hour}`}
        columns={[
          { label: t`Day`, value: ({ weekday }) => formatWeekday(weekday) },
          { label: t`Hour`, value: ({ hour }) => hour, show: ({ hour }) => formatHour(hour) },
          { label: t`Orders`, value: ({ orders }) => orders },
          { label: words.sold, value: ({ sold }) => sold },
          moneyColumn<HourOfWeek>(t`Order value (${currency})`, currency, (row) => row.revenueMinor, formatPrice),
        ]}
      />
    </Finding>
  );
}

/** A grid with a dot for each hour of the week, sized by its sales. */
function WeekGrid({ hours, busiest, label }: { hours: readonly HourOfWeek[]; busiest: HourOfWeek; label: string }) {
  const columns = openHours(hours);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className={styles.scroll} tabIndex={0} role="group" aria-label={label}>
      <table className={styles.week}>
        <caption className="visually-hidden">{label}</caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="visually-hidden">{t`Day`}</span>
            </th>
            {columns.map((hour) => (
              <th key={hour} scope="col">
                {formatHour(hour)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {openDays(hours).map((day) => (
            <tr key={day}>
              <th scope="row">{formatWeekday(day)}</th>
              {columns.map((hour) => {
                const sold = hours.find((other) => other.weekday === day && other.hour === hour)?.sold ?? 0;
                const isBusiest = day === busiest.weekday && hour === busiest.hour;
                return (
                  <td key={hour}>
                    <span className="visually-hidden">{countDrinks(sold)}</span>
                    <svg viewBox="0 0 32 32" aria-hidden="true" className={isBusiest ? styles.best : styles.bar}>
                      <circle cx="16" cy="16" r={Math.sqrt(sold / busiest.sold) * 14} />
                      {isBusiest && <circle cx="16" cy="16" r="15" className={styles.ring} />}
                    </svg>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
