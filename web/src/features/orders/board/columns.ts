import { t } from "@lingui/core/macro";
import { ORDER_STATES } from "~/client/order-states.gen";
import { localized } from "~/lib/formats";
import type { Order } from "./api";

type Status = Order["status"];

export interface Column {
  /** The phase of the orders in this column, or `open` for all open orders. */
  phase: "waiting" | "making" | "ready" | "open";
  /** The status that one tap gives to an order in this column. */
  next: Status;
}

export const COLUMNS: readonly Column[] = [
  { phase: "waiting", next: "preparing" },
  { phase: "making", next: "ready" },
  { phase: "ready", next: "completed" },
];

/** A home bar has one list, and one tap finishes a ticket. */
export const HOME_COLUMN: Column = { phase: "open", next: "completed" };

export function titleOf({ phase }: Column): string {
  if (phase === "open") return t`To make`;
  return { waiting: t({ message: "New", context: "Orders" }), making: t`In progress`, ready: t`Ready` }[phase];
}

/** Returns the placeholder text of an empty column. */
export function emptyTextOf({ phase }: Column): string {
  return {
    waiting: t`No new orders. They’ll appear here automatically.`,
    open: t`No new orders. They’ll appear here automatically.`,
    making: t`No orders in progress.`,
    ready: t`No orders waiting for pickup.`,
  }[phase];
}

export function isIn(column: Column, { status }: Pick<Order, "status">): boolean {
  return column.phase === "open" || ORDER_STATES[status].phase === column.phase;
}

/** Whether nobody has started the order yet. */
export const isNew = ({ status }: Pick<Order, "status">) => ORDER_STATES[status].phase === "waiting";

/** An order's waiting time, in the three levels that the board shows. */
export type Urgency = "fresh" | "waiting" | "late";

const MINUTE_MS = 60_000;
const WAITING_MS = 4 * MINUTE_MS;
const LATE_MS = 8 * MINUTE_MS;

export function urgencyOf(order: Pick<Order, "placed_at">, nowMs: number): Urgency {
  const ageMs = nowMs - Date.parse(order.placed_at);
  if (ageMs >= LATE_MS) return "late";
  return ageMs >= WAITING_MS ? "waiting" : "fresh";
}

const minutes = localized(
  (locale) => new Intl.NumberFormat(locale, { style: "unit", unit: "minute", unitDisplay: "short" }),
);
const hours = localized(
  (locale) =>
    new Intl.NumberFormat(locale, { style: "unit", unit: "hour", unitDisplay: "short", maximumFractionDigits: 1 }),
);
const MINUTES_MAX = 99;

/** Formats an order's age as `4 min` or `1.7 hr`. Showing seconds would make every card flicker. */
export function formatWait(order: Pick<Order, "placed_at">, nowMs: number): string {
  const age = Math.max(0, Math.floor((nowMs - Date.parse(order.placed_at)) / MINUTE_MS));
  return age > MINUTES_MAX ? hours().format(age / 60) : minutes().format(age);
}
