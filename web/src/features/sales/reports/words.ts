import { plural, t } from "@lingui/core/macro";
import { localized } from "~/lib/formats";
import { joinNames } from "~/lib/lists";
import type { Drinks, Period } from "./api";

const UNSOLD = {
  open: (count: number) => plural(count, { one: "# not made yet", other: "# not made yet" }),
  cancelled: (count: number) => plural(count, { one: "# cancelled", other: "# cancelled" }),
  rejected: (count: number) => plural(count, { one: "# rejected", other: "# rejected" }),
  expired: (count: number) => plural(count, { one: "# not accepted in time", other: "# not accepted in time" }),
  abandoned: (count: number) => plural(count, { one: "# not picked up", other: "# not picked up" }),
} as const;

const businessDay = localized(
  (locale) => new Intl.DateTimeFormat(locale, { weekday: "short", day: "numeric", month: "short", timeZone: "UTC" }),
);
const longDay = localized(
  (locale) => new Intl.DateTimeFormat(locale, { weekday: "long", day: "numeric", month: "long", timeZone: "UTC" }),
);
const shortDay = localized(
  (locale) => new Intl.DateTimeFormat(locale, { day: "numeric", month: "numeric", timeZone: "UTC" }),
);
const weekday = localized((locale) => new Intl.DateTimeFormat(locale, { weekday: "long", timeZone: "UTC" }));
const hourOfDay = localized((locale) => new Intl.DateTimeFormat(locale, { hour: "numeric", timeZone: "UTC" }));
const tick = localized((locale) => new Intl.NumberFormat(locale, { notation: "compact" }));
const change = localized((locale) => new Intl.NumberFormat(locale, { style: "percent", signDisplay: "exceptZero" }));
const share = localized((locale) => new Intl.NumberFormat(locale, { style: "percent", minimumFractionDigits: 1 }));

const SUNDAY = Date.UTC(2023, 0, 1);
const DAY_MS = 86_400_000;
const HOUR_MS = 3_600_000;

/** Lists every day from `first` to `last` inclusive, including days without sales. */
export function listDays(first: string, last: string): string[] {
  const begin = Date.parse(`${first}T00:00:00Z`);
  const count = Math.round((Date.parse(`${last}T00:00:00Z`) - begin) / DAY_MS) + 1;
  return Array.from({ length: count }, (_, index) => new Date(begin + index * DAY_MS).toISOString().slice(0, 10));
}

/** Describes the unsold drinks, as in `2 cancelled, 1 rejected`. Empty if all were sold. */
export function describeUnsold(drinks: Pick<Drinks, keyof typeof UNSOLD>): string {
  const columns = Object.keys(UNSOLD) as (keyof typeof UNSOLD)[];
  return joinNames(columns.filter((column) => drinks[column] > 0).map((column) => UNSOLD[column](drinks[column])));
}

/** Formats a date such as `2026-12-31` for the locale, independently of the browser's time zone. */
export function formatBusinessDay(day: string): string {
  return businessDay().format(new Date(`${day}T00:00:00Z`));
}

export function formatPeriod({ from, to }: Period): string {
  return businessDay().formatRange(new Date(from), new Date(to));
}

/** Formats a business day in full, for use in a sentence. */
export function formatLongDay(day: string): string {
  return longDay().format(new Date(`${day}T00:00:00Z`));
}

/** Formats a business day in about five characters, for a chart's axis. */
export function formatShortDay(day: string): string {
  return shortDay().format(new Date(`${day}T00:00:00Z`));
}

/** Formats a weekday number. 0 is Sunday, as for `Date`. */
export function formatWeekday(day: number): string {
  return weekday().format(SUNDAY + day * DAY_MS);
}

/** Formats the hour 22 as `22` or `10 pm`, depending on the locale. */
export function formatHour(hour: number): string {
  return hourOfDay().format(SUNDAY + (hour % 24) * HOUR_MS);
}

/** Formats a chart's highest value compactly, as in `600K`. */
export function formatTick(value: number): string {
  return tick().format(value);
}

export function countDrinks(sold: number): string {
  return plural(sold, { one: "# drink", other: "# drinks" });
}

export function describeBusiestHour(day: number, hour: number): string {
  const [name, from, to] = [formatWeekday(day), formatHour(hour), formatHour(hour + 1)];
  return t`Busiest hour: ${name}, ${from} to ${to}`;
}

/** `+12%`, or nothing if the period before had no positive figure to compare with. */
export function describeChange(now: number, before: number): string {
  return before > 0 ? change().format(now / before - 1) : "";
}

export function formatPermille(permille: number): string {
  return share().format(permille / 1000);
}
