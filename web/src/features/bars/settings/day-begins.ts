import { t } from "@lingui/core/macro";
import { localized } from "~/lib/formats";
import { formatTimeOfDay } from "~/lib/time";

const HOURS = Array.from({ length: 12 }, (_, hour) => `${String(hour).padStart(2, "0")}:00`);

const longDay = localized(
  (locale) => new Intl.DateTimeFormat(locale, { weekday: "long", day: "numeric", month: "long", timeZone: "UTC" }),
);

/** Returns the options for the start of the business day: whole hours, plus a custom time set through the API. */
export function dayBegins(now: string): (readonly [string, string])[] {
  const times = HOURS.includes(now) ? HOURS : [...HOURS, now].toSorted();
  return times.map((time) => [time, time === "00:00" ? t`Midnight` : formatTimeOfDay(time)]);
}

/** Formats the date on which a new day start takes effect, or returns null if that date has passed. */
export function changesFrom(day: string | null, timeZone: string, nowMs: number): string | null {
  // The en-CA locale formats dates as YYYY-MM-DD, like the API.
  const today = new Intl.DateTimeFormat("en-CA", {
    timeZone,
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
  }).format(nowMs);
  if (day === null || day < today) return null;
  return longDay().format(new Date(`${day}T00:00:00Z`));
}
