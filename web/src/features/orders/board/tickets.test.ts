import { expect, it } from "vitest";
import type { Order } from "./api";
import { withoutTicket } from "./tickets";

const order = (id: string, status: Order["status"]) => ({ id, status }) as Order;
const ids = (orders: Order[]) => orders.map(({ id }) => id);

it("prints each order once, when it has been accepted", () => {
  const orders = [order("a", "placed"), order("b", "accepted"), order("c", "preparing"), order("d", "ready")];
  expect(ids(withoutTicket(orders, []))).toEqual(["b", "c"]);
  expect(ids(withoutTicket(orders, ["b", "c"]))).toEqual([]);
  expect(ids(withoutTicket([order("a", "accepted"), ...orders.slice(1)], ["b", "c"]))).toEqual(["a"]);
});
