import { t } from "@lingui/core/macro";
import { ORDER_STATES } from "~/client/order-states.gen";
import type { DrinkChangeAnswer, OrderAnswer } from "~/client/types.gen";

export type OrderStatus = OrderAnswer["status"];

export interface StatusText {
  /** The heading on the guest's order page. */
  headline: string;
  detail: string;
  short: string;
  tone: "good" | "warn" | "bad" | "accent" | "plain";
  /** How full the drawn glass is, 0 to 1. */
  level: number;
  /** The label of the board button that moves an order to this status. */
  button: string;
  /** Returns the notification text for the order with this number. */
  news(order: string): string;
  /** The label of this status in the list of webhook events. */
  event: string;
}

/** Returns the texts for a status in the page's language. */
export function statusTexts(status: OrderStatus): StatusText {
  return ALL_TEXTS[status]();
}

/** Returns the texts for an order. An order left over from an earlier business day is shown as out of the queue. */
export function orderStatusTexts({ status, is_left_over: isLeftOver }: OrderAnswer): StatusText {
  if (!isLeftOver) return statusTexts(status);
  return {
    ...statusTexts(status),
    headline: t`This order is from an earlier day`,
    detail: t`It is no longer in the queue. If you still want it, order again.`,
    short: t`Earlier day`,
    tone: "plain",
  };
}

const ALL_TEXTS: Record<OrderStatus, () => StatusText> = {
  placed: () => ({
    headline: t`Your order is in`,
    detail: t`The bar has received your order.`,
    short: t`Placed`,
    tone: "accent",
    level: 0.12,
    button: "",
    news: (order) => t`Order ${order} was placed`,
    event: t`An order is placed`,
  }),
  accepted: () => ({
    headline: t`Order accepted`,
    detail: t`Your order is in the queue.`,
    short: t`Accepted`,
    tone: "accent",
    level: 0.32,
    button: t`Accept`,
    news: (order) => t`Order ${order} was accepted`,
    event: t`An order is accepted`,
  }),
  preparing: () => ({
    headline: t`We’re making your order`,
    detail: t`It won’t be long now.`,
    short: t`Preparing`,
    tone: "warn",
    level: 0.66,
    button: t`Start`,
    news: (order) => t`Order ${order} is being made`,
    event: t`An order is started`,
  }),
  ready: () => ({
    headline: t`Ready for pickup`,
    detail: t`Give your order number at the bar.`,
    short: t`Ready`,
    tone: "good",
    level: 1,
    button: t`Ready`,
    news: (order) => t`Order ${order} is ready`,
    event: t`An order is ready`,
  }),
  completed: () => ({
    headline: t`Enjoy!`,
    detail: t`This order has been picked up.`,
    short: t`Picked up`,
    tone: "plain",
    level: 1,
    button: t`Picked up`,
    news: (order) => t`Order ${order} was picked up`,
    event: t`An order is picked up`,
  }),
  rejected: () => ({
    headline: t`The bar couldn’t take your order`,
    detail: t`This order won’t be made.`,
    short: t`Rejected`,
    tone: "bad",
    level: 0,
    button: t`Reject`,
    news: (order) => t`Order ${order} was declined`,
    event: t`An order is rejected`,
  }),
  expired: () => ({
    headline: t`Order expired`,
    detail: t`The bar didn’t accept this order in time. Ask the bar to restore it, or order again.`,
    short: t`Expired`,
    tone: "bad",
    level: 0,
    button: "",
    news: (order) => t`Order ${order} expired before it was accepted`,
    event: t`An order expires`,
  }),
  cancelled: () => ({
    headline: t`Cancelled`,
    detail: t`This order won’t be made.`,
    short: t`Cancelled`,
    tone: "bad",
    level: 0,
    button: t`Cancel`,
    news: (order) => t`Order ${order} was cancelled`,
    event: t`An order is cancelled`,
  }),
  abandoned: () => ({
    headline: t`Order not picked up`,
    detail: t`Ask at the bar if you still want it.`,
    short: t`Not picked up`,
    tone: "bad",
    level: 1,
    button: t`Not picked up`,
    news: (order) => t`Order ${order} was not picked up`,
    event: t`An order is not picked up`,
  }),
};

export const ORDER_STATUSES = Object.keys(ORDER_STATES) as OrderStatus[];

/** Returns the statuses that an order can advance to, without those that cancel or abandon it. */
export function nextStatuses(status: OrderStatus): OrderStatus[] {
  return ORDER_STATES[status].next.filter((to) => !["called_off", "left_standing"].includes(ORDER_STATES[to].phase));
}

/** Returns the status that an order gets when the bar calls it off: rejected or cancelled. */
export function cancellationStatus(status: OrderStatus): OrderStatus {
  return ORDER_STATES[status].next.find((to) => ORDER_STATES[to].phase === "called_off") ?? "cancelled";
}

/** Returns the statuses that an order passes through after `from`, ending with `to`. Empty if `to` is unreachable. */
export function statusPath(from: OrderStatus, to: OrderStatus): OrderStatus[] {
  if (nextStatuses(from).includes(to)) return [to];
  const [next] = nextStatuses(from);
  const rest = next === undefined ? [] : statusPath(next, to);
  return next === undefined || rest.length === 0 ? [] : [next, ...rest];
}

/** The statuses of a successful order before it is picked up. */
export const STEPS: readonly OrderStatus[] = stepsFrom("placed");

function stepsFrom(status: OrderStatus): OrderStatus[] {
  const next = nextStatuses(status)[0];
  return next === undefined || hasEnded(next) ? [status] : [status, ...stepsFrom(next)];
}

export function hasEnded(status: OrderStatus): boolean {
  const { phase } = ORDER_STATES[status];
  return phase !== "waiting" && phase !== "making" && phase !== "ready";
}

export function isCalledOff(status: OrderStatus): boolean {
  return ORDER_STATES[status].phase === "called_off";
}

/** A guest can cancel an order until the bartender starts making it. */
export function isCancellable(status: OrderStatus): boolean {
  return ORDER_STATES[status].phase === "waiting";
}

export const describeEdited = (number: string) => t`The bar changed order ${number}`;

/** Returns the text for each kind of change that staff can make. `drinks` is a text such as "2 × Negroni". */
export const changeTexts = (drinks: string): Record<DrinkChangeAnswer["kind"], string> => ({
  removed: t`Removed: ${drinks}`,
  added: t`Added: ${drinks}`,
  replaced: t`Ingredients may have changed: ${drinks}`,
});

export function describeChanges(changes: readonly DrinkChangeAnswer[]): string {
  return changes.map(({ kind, name, quantity }) => changeTexts(`${quantity} × ${name}`)[kind]).join(" · ");
}
