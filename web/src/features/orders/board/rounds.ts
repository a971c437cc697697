import { ORDER_STATES } from "~/client/order-states.gen";
import type { Order } from "./api";

/**
 * The orders that the fair queue holds back, each mapped to the earlier order of the same guest that it follows.
 *
 * The server puts every guest's first order before anyone's second. An order counts as held back only once a newer one
 * has overtaken it, which never happens to orders that staff enter. `queue` is in the server's order.
 */
export function findHeldBack(queue: readonly Order[]): ReadonlyMap<Order, Order> {
  const held = new Map<Order, Order>();
  const lastOfGuest = new Map<string, Order>();
  let newestMs = 0;
  for (const order of queue) {
    const { phase } = ORDER_STATES[order.status];
    if (phase === "waiting") {
      const placedMs = Date.parse(order.placed_at);
      const earlier = lastOfGuest.get(order.customer_id);
      if (earlier !== undefined && placedMs < newestMs && earlier.placed_at < order.placed_at) held.set(order, earlier);
      newestMs = Math.max(newestMs, placedMs);
    }
    if (phase !== "ready") lastOfGuest.set(order.customer_id, order);
  }
  return held;
}
