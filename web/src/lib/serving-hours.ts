import { t } from "@lingui/core/macro";
import type { HoursAnswer, MenuProductAnswer } from "~/client/types.gen";
import { formatLocale } from "~/lib/language";
import { joinNames } from "~/lib/lists";

export type Availability = Pick<MenuProductAnswer, "available" | "servings_left"> &
  Partial<Pick<MenuProductAnswer, "outside_hours" | "hours">>;

const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

// 1 January 2024 was a Monday. Parsing and formatting both use the device's time zone, so the bar's times stay as given.
const format = (day: number, time: string, options: Intl.DateTimeFormatOptions) =>
  new Date(`2024-01-0${day + 1}T${time}`).toLocaleString(formatLocale(), options);

function describeSpan({ days, from, until }: HoursAnswer): string {
  const names = days.map((day) => format(DAYS.indexOf(day), from, { weekday: "short" }));
  const times = [from, until].map((time) => format(0, time, { timeStyle: "short" })).join("–");
  if (days.length === DAYS.length) return times;
  const isRun = days.length > 2 && DAYS.join().includes(days.join());
  const week = isRun ? `${names[0]}–${names.at(-1)}` : joinNames(names);
  return from === until && from === "00:00" ? week : `${week} ${times}`;
}

/** Words serving hours, as in "Served Mon–Fri 17:00–19:00". */
export function describeServingHours(spans: readonly HoursAnswer[]): string {
  const hours = spans.map(describeSpan).join("; ");
  return t({ message: `Served ${hours}`, comment: "The weekdays, times or both at which a drink can be ordered" });
}

/** Says when a drink is served, if only its hours keep it from being ordered. */
export function describeOffHours(drink: Availability): string | null {
  return drink.outside_hours ? describeServingHours(drink.hours ?? []) : null;
}
