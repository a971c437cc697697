import { plural, t } from "@lingui/core/macro";
import type { WaitAnswer } from "~/client/types.gen";
import { shownTimezone } from "~/lib/bar-timezone";
import { formatLocale } from "~/lib/language";
import { readStored, writeStored } from "~/lib/storage";

/** Ready-time estimates. They are absolute times, so that they stay correct while the page is open. */

const MINUTE_MS = 60_000;

export interface ReadyTime {
  fromMs: number;
  untilMs: number;
}

/** The ready-time estimates that a guest was shown for one order. */
export interface Told {
  /** The first estimate, which the guest relies on. */
  first: ReadyTime;
  latest: ReadyTime;
}

const LATER_MS = 3 * MINUTE_MS; // An estimate that slips by less than this does not count as a delay.
const ORDERS_REMEMBERED_MAX = 10; // This is enough for one evening.
const STORED_AS = "told";

/** Converts the server's estimate, in minutes from the time of the response, to absolute times. */
export function readyTimeOf({ minutes_min: from, minutes_max: to }: WaitAnswer, askedAtMs: number): ReadyTime {
  return { fromMs: askedAtMs + from * MINUTE_MS, untilMs: askedAtMs + to * MINUTE_MS };
}

/** Records `answer` as the latest estimate, and keeps the first one. */
export function tell(told: Told | null, answer: ReadyTime | null): Told | null {
  if (answer === null) return told;
  return { first: told?.first ?? answer, latest: answer };
}

/** Whether the estimate has passed by more than a minute. */
export function isOver({ untilMs }: ReadyTime, nowMs: number): boolean {
  return nowMs > untilMs + MINUTE_MS;
}

/** Whether the order is taking, or is expected to take, longer than the first estimate. */
export function isLate({ first, latest }: Told, nowMs: number): boolean {
  return isOver(first, nowMs) || latest.untilMs > first.untilMs + LATER_MS;
}

const ROUNDED_FROM_MS = 10 * MINUTE_MS;

/** Formats an estimate as "9:40 – 9:50 PM". A wide range is rounded to five minutes to avoid false precision. */
export function formatReadyTime({ fromMs, untilMs }: ReadyTime): string {
  const stepMs = untilMs - fromMs < ROUNDED_FROM_MS ? MINUTE_MS : 5 * MINUTE_MS;
  const from = Math.floor(fromMs / stepMs) * stepMs;
  const until = Math.ceil(untilMs / stepMs) * stepMs;
  const timeZone = shownTimezone(new Date(from).toISOString());
  const clock = new Intl.DateTimeFormat(formatLocale(), { hour: "numeric", minute: "2-digit", timeZone });
  return from === until ? clock.format(from) : clock.formatRange(from, until);
}

/** Formats an estimate relative to `nowMs`, as "in 4 to 9 minutes". */
export function formatWait({ fromMs, untilMs }: ReadyTime, nowMs: number): string {
  const to = Math.ceil((untilMs - nowMs) / MINUTE_MS);
  const from = Math.max(0, Math.floor((fromMs - nowMs) / MINUTE_MS));
  if (to < 1) return t`any moment now`;
  if (from === 0) return plural(to, { one: "within a minute", other: "within # minutes" });
  return from === to
    ? plural(to, { one: "in about a minute", other: "in about # minutes" })
    : t`in ${from} to ${to} minutes`;
}

function parseTime(value: unknown): ReadyTime | null {
  const { fromMs, untilMs } = (value ?? {}) as Partial<Record<keyof ReadyTime, unknown>>;
  return typeof fromMs === "number" && typeof untilMs === "number" ? { fromMs, untilMs } : null;
}

function parseAll(value: unknown): [string, Told][] | null {
  if (!Array.isArray(value)) return null;
  return value.flatMap((entry: unknown): [string, Told][] => {
    const [id, told] = Array.isArray(entry) ? (entry as [unknown, Partial<Told> | null]) : [null, null];
    const [first, latest] = [parseTime(told?.first), parseTime(told?.latest)];
    return typeof id === "string" && first !== null && latest !== null ? [[id, { first, latest }]] : [];
  });
}

/** Reads the estimates that this device has stored for the order. */
export function readEstimates(orderId: string): Told | null {
  return readStored(STORED_AS, parseAll)?.find(([id]) => id === orderId)?.[1] ?? null;
}

export function rememberEstimates(orderId: string, told: Told): void {
  const others = (readStored(STORED_AS, parseAll) ?? []).filter(([id]) => id !== orderId);
  writeStored(STORED_AS, [[orderId, told], ...others].slice(0, ORDERS_REMEMBERED_MAX));
}
