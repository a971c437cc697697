import { expect, it } from "vitest";
import type { Order } from "./api";
import { isFree, pedalMove } from "./pedal";

const order = (id: string, status: Order["status"]) => ({ id, status }) as Order;

it("finishes what is being made before it begins the next order, and hands nothing over", () => {
  const orders = [order("a", "placed"), order("b", "preparing"), order("c", "ready")];
  expect(pedalMove(orders)).toEqual({ order: orders[1], to: "ready" });
  expect(pedalMove([order("c", "ready"), order("a", "placed")])).toMatchObject({ order: { id: "a" }, to: "preparing" });
  expect(pedalMove([order("c", "ready")])).toBeNull();
});

it("takes no key that means something else on the board", () => {
  expect(["Enter", "Backspace", "j", "?"].filter(isFree)).toEqual([]);
  expect(["F13", "PageDown", "x"].filter(isFree)).toEqual(["F13", "PageDown", "x"]);
});
