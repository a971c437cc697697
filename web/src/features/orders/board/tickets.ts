import { ORDER_STATES } from "~/client/order-states.gen";
import { readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import type { Order } from "./api";

/** The storage key for the orders that this device has printed, so that a reload does not print them again. */

const STORED_AS = "board.printed";
const REMEMBERED_MAX = 500; // This exceeds the number of orders that a bar has open at once.

const printed = createStore<readonly string[]>(
  readStored(STORED_AS, (value) => (Array.isArray(value) ? value.map(String) : null)) ?? [],
);

export function usePrinted(): readonly string[] {
  return useStore(printed);
}

const isAccepted = ({ status }: Order) =>
  status !== "placed" && ["waiting", "making"].includes(ORDER_STATES[status].phase);

/** The orders that have been accepted and are not among `printedIds`. */
export function withoutTicket(orders: readonly Order[], printedIds: readonly string[]): Order[] {
  return orders.filter((order) => isAccepted(order) && !printedIds.includes(order.id));
}

export function markPrinted(orders: readonly Order[]): void {
  const ids = orders.map(({ id }) => id);
  printed.set([...printed.get().filter((id) => !ids.includes(id)), ...ids].slice(-REMEMBERED_MAX));
  writeStored(STORED_AS, printed.get());
}
