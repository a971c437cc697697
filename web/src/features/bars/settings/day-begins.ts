import { t } from "@lingui/core/macro";
import { localized } from "~/lib/formats";
import { formatTimeOfDay } from "~/lib/time";

const HOURS = [
  "00:00",
  "01:00",
  "02:00",
  "03:00",
  "04:00",
  "05:00",
  "06:00",
  "07:00",
  "08:00",
  "09:00",
  "10:00",
  "11:00",
];

const longDay = localized(
  (locale) => new Intl.DateTimeFormat(locale, { weekday: "long", day: "numeric", month: "long", timeZone: "UTC" }),
);

/** The full hours to choose from, and the one that a program may have set. */
export function dayBegins(now: string): (readonly [string, string])[] {
  const times = HOURS.includes(now) ? HOURS : [...HOURS, now].toSorted();
  return times.map((time) => [time, time === "00:00" ? t`Midnight` : formatTimeOfDay(time)]);
}

/** The day from which on it counts, in words, as long as that day is today or still to come. */
export function changesFrom(day: string | null, timeZone: string, nowMs: number): string | null {
  // Canada writes dates as the API does.
  const today = new Intl.DateTimeFormat("en-CA", {
    timeZone,
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
  }).format(nowMs);
  if (day === null || day < today) return null;
  return longDay().format(new Date(`${day}T00:00:00Z`));
}
