import type { OrderAnswer } from "~/client/types.gen";

/** Returns where to take an order. A tab's label begins with the table, if there is one. */
export function destinationOf(order: Pick<OrderAnswer, "table_name" | "tab_label">): string {
  return order.tab_label || (order.table_name ?? "");
}
