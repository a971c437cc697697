import { useState } from "react";
import type { Order } from "./api";
import { drinkTotals, ordersOf } from "./totals";

/** Computes the totals still to make, and tracks the one that is selected as a batch. */
export function useBatch(orders: readonly Order[]) {
  const [chosenId, choose] = useState<string | null>(null);
  const drinks = drinkTotals(orders);
  const chosen = drinks.find(({ id }) => id === chosenId);
  return { drinks, chosen, choose, marked: chosen === undefined ? [] : ordersOf(chosen, orders) };
}

export type Batch = ReturnType<typeof useBatch>;
