import { describeChoices } from "~/lib/choices";
import type { Move, Order } from "./api";
import { COLUMNS, isIn } from "./columns";
import { unservedOf } from "./line-edits";

type Line = Order["lines"][number];

/** The servings of one drink across the orders that are not ready. */
export interface Total {
  id: string;
  name: string;
  servings: number;
  /** One of the order lines in this total. */
  line: Line;
}

const isToMake = (order: Order) => COLUMNS.some((column) => column.phase !== "ready" && isIn(column, order));

/** Returns a key that is equal for lines that can be mixed together. A double and a single have different keys. */
const variantOf = ({ product_id: id, choices, recipe }: Line) => JSON.stringify([id, describeChoices(choices), recipe]);

/** Totals the servings still to make for each drink, largest first. */
export function drinkTotals(orders: readonly Order[]): Total[] {
  const totals = new Map<string, Total>();
  for (const line of orders.filter(isToMake).flatMap(({ lines }) => lines)) {
    const id = variantOf(line);
    const servings = (totals.get(id)?.servings ?? 0) + unservedOf(line);
    if (unservedOf(line) > 0) totals.set(id, { id, name: line.name, servings, line });
  }
  return [...totals.values()].toSorted((a, b) => b.servings - a.servings);
}

/** Returns the orders that contribute to a total. */
export function ordersOf(total: Total, orders: readonly Order[]): Order[] {
  return orders.filter((order) => isToMake(order) && order.lines.some((line) => variantOf(line) === total.id));
}

/** Groups a batch's orders by column, and returns the moves that advance each group. */
export function batchSteps(orders: readonly Order[]): Move[][] {
  return COLUMNS.map((column) =>
    orders.filter((order) => isIn(column, order)).map((order) => ({ order, to: column.next })),
  ).filter((moves) => moves.length > 0);
}
