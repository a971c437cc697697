import { t } from "@lingui/core/macro";
import { useEffect, useState } from "react";
import { shownTimezone } from "~/lib/bar-timezone";
import { localized } from "~/lib/formats";

const relative = localized((locale) => new Intl.RelativeTimeFormat(locale, { numeric: "auto", style: "long" }));
const timeOfDay = localized((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "short", timeZone: "UTC" }));

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Formats a time relative to `nowMs`, as in "3 minutes ago". A future time, caused by clock skew, counts as now. */
export function formatRelative(time: string, nowMs: number): string {
  const ageMs = Math.max(0, nowMs - Date.parse(time));
  if (ageMs < MINUTE_MS) return t`just now`;
  if (ageMs < HOUR_MS) return relative().format(-Math.floor(ageMs / MINUTE_MS), "minute");
  if (ageMs < DAY_MS) return relative().format(-Math.floor(ageMs / HOUR_MS), "hour");
  return relative().format(-Math.floor(ageMs / DAY_MS), "day");
}

/** Creates a formatter for moments, in the page's language and the bar's time zone. */
export function barTimeFormat(options: Intl.DateTimeFormatOptions): (time: string | number) => string {
  const formats = localized((locale) => ({ locale, byZone: new Map<string | undefined, Intl.DateTimeFormat>() }));
  return (time) => {
    const { locale, byZone } = formats();
    const moment = new Date(time);
    const timeZone = shownTimezone(moment.toISOString());
    const format = byZone.get(timeZone) ?? new Intl.DateTimeFormat(locale, { ...options, timeZone });
    byZone.set(timeZone, format);
    return format.format(moment);
  };
}

export const formatClock = barTimeFormat({ timeStyle: "short" });
export const formatDay = barTimeFormat({ weekday: "short", day: "numeric", month: "short" });

export function formatDayAndClock(time: string): string {
  return `${formatDay(time)}, ${formatClock(time)}`;
}

/** Formats a time of day such as `05:00` for the page's locale. */
export function formatTimeOfDay(time: string): string {
  return timeOfDay().format(new Date(`2000-01-01T${time}:00Z`));
}

/** Returns the bar's local time at a moment, encoded as a UTC timestamp. */
export function wallClockMs(momentMs: number): number {
  const moment = new Date(momentMs);
  // Swedish writes dates in the ISO order.
  const written = moment.toLocaleString("sv-SE", { timeZone: shownTimezone(moment.toISOString()) });
  return Date.parse(`${written.replace(" ", "T")}Z`);
}

/** Converts the value of an `<input type="datetime-local">` from the bar's time zone to UTC. Null if it is invalid. */
export function parseWallClock(typed: string): string | null {
  const wallMs = Date.parse(`${typed}Z`);
  // The second step corrects a first guess on the wrong side of a change to or from summer time.
  const step = (guessMs: number) => guessMs + wallMs - wallClockMs(guessMs);
  return /^[12]\d{3}-/.test(typed) && !Number.isNaN(wallMs) ? new Date(step(step(wallMs))).toISOString() : null;
}

/** Returns the current time and updates it every `intervalMs`, so that relative times stay correct. */
export function useNow(intervalMs: number): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), intervalMs);
    return () => clearInterval(timer);
  }, [intervalMs]);
  return now;
}
