import type { HourSales } from "./api";

const HOURS = 24;
const MONDAY_FIRST = [1, 2, 3, 4, 5, 6, 0];

/** The sales of one hour of one weekday, summed over all weeks of the period. */
export interface HourOfWeek {
  /** 0 is Sunday, as for `Date`. The hours after midnight belong to the evening before. */
  weekday: number;
  hour: number;
  orders: number;
  sold: number;
  revenueMinor: number;
}

export function addUpHours(hours: readonly HourSales[]): HourOfWeek[] {
  const found = new Map<string, HourOfWeek>();
  for (const { business_day, hour, orders, sold, revenue_minor } of hours) {
    const weekday = new Date(`${business_day}T00:00:00Z`).getUTCDay();
    const key = `${weekday} ${hour}`;
    const before = found.get(key) ?? { weekday, hour, orders: 0, sold: 0, revenueMinor: 0 };
    found.set(key, {
      ...before,
      orders: before.orders + orders,
      sold: before.sold + sold,
      revenueMinor: before.revenueMinor + revenue_minor,
    });
  }
  return [...found.values()];
}

/** Returns the hour with the most drinks sold, or undefined if there were no sales. */
export function busiestHour(hours: readonly HourOfWeek[]): HourOfWeek | undefined {
  return hours.toSorted((left, right) => right.sold - left.sold)[0];
}

/** Returns the weekdays with any sales, starting from Monday. */
export function openDays(hours: readonly HourOfWeek[]): number[] {
  return MONDAY_FIRST.filter((day) => hours.some(({ weekday }) => weekday === day));
}

/** Returns the hours from opening to closing, across midnight: 18 to 2, not 0 to 23. */
export function openHours(hours: readonly HourOfWeek[]): number[] {
  const used = new Set(hours.map(({ hour }) => hour));
  const clock = Array.from({ length: HOURS }, (_, hour) => hour);
  const isQuiet = (hour: number) => !used.has(hour % HOURS);
  const pauseAfter = (hour: number) => clock.findIndex((step) => !isQuiet(hour + 1 + step));
  if (used.size === 0) return [];
  const last = [...used].toSorted((left, right) => pauseAfter(right) - pauseAfter(left))[0] ?? 0;
  const first = last + 1 + pauseAfter(last);
  const count = HOURS - pauseAfter(last);
  return clock.slice(0, count).map((step) => (first + step) % HOURS);
}
