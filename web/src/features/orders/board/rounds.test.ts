import { expect, it } from "vitest";
import type { Order } from "./api";
import { findHeldBack } from "./rounds";

/** Builds an order. A higher number means that it was placed later. */
const order = (number: number, customer_id: string, status = "placed") =>
  ({ number, customer_id, status, placed_at: new Date(number * 60_000).toISOString() }) as Order;

it.each([
  ["a second order that was overtaken", [order(1, "ann"), order(3, "bo"), order(2, "ann")], [[2, 1]]],
  ["one whose first is being made", [order(1, "ann", "preparing"), order(3, "bo"), order(2, "ann")], [[2, 1]]],
  ["no second order that is in its place", [order(1, "ann"), order(2, "bo"), order(3, "ann")], []],
  ["no order that staff entered", [order(1, "staff"), order(2, "staff"), order(3, "bo")], []],
  ["no order behind one that was started early", [order(3, "bo", "preparing"), order(1, "ann"), order(2, "ann")], []],
])("the search for held-back orders finds %s", (_, queue, held) => {
  expect([...findHeldBack(queue)].map(([later, earlier]) => [later.number, earlier.number])).toEqual(held);
});
