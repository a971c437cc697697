import type { Period } from "./api";

const DAY_MS = 86_400_000;

export type Preset = "today" | "last-night" | "this-week" | "last-7-days";

/** `today` is the bar's current business day, so the hours after midnight still belong to it. Weeks start on Monday. */
export function periodOf(preset: Preset, today: string): Period {
  const todayMs = Date.parse(today);
  const before = (days: number) => new Date(todayMs - days * DAY_MS).toISOString().slice(0, 10);
  const sinceMonday = (new Date(todayMs).getUTCDay() + 6) % 7;
  return {
    today: { from: today, to: today },
    "last-night": { from: before(1), to: before(1) },
    "this-week": { from: before(sinceMonday), to: today },
    "last-7-days": { from: before(6), to: today },
  }[preset];
}

/** Returns the preceding period of equal length. A partial week is compared with the same days of the last week. */
export function periodBefore({ from, to }: Period, isWeek: boolean): Period {
  const shiftMs = isWeek ? 7 * DAY_MS : Date.parse(to) - Date.parse(from) + DAY_MS;
  const shift = (day: string) => new Date(Date.parse(day) - shiftMs).toJSON()?.slice(0, 10) ?? day;
  return { from: shift(from), to: shift(to) };
}
