import type { OrderAnswer } from "~/client/types.gen";

/** Returns where to take an order. It names both tables if they differ, because a merged tab may only say who pays. */
export function destinationOf(order: Pick<OrderAnswer, "table_name" | "tab_label">): string {
  return [order.table_name, order.tab_label].filter(Boolean).join(" → ");
}
