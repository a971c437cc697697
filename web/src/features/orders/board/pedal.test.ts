import { expect, it } from "vitest";
import type { Order } from "./api";
import { isFree, pedalMove } from "./pedal";

const order = (id: string, status: Order["status"]) => ({ id, status }) as Order;

it("the pedal finishes the order in progress before starting the next, and never marks a pickup", () => {
  const orders = [order("a", "placed"), order("b", "preparing"), order("c", "ready")];
  expect(pedalMove(orders)).toEqual({ order: orders[1], to: "ready" });
  expect(pedalMove([order("c", "ready"), order("a", "placed")])).toMatchObject({ order: { id: "a" }, to: "preparing" });
  expect(pedalMove([order("c", "ready")])).toBeNull();
});

it("the pedal cannot use a key that is already a shortcut", () => {
  expect(["Enter", "Backspace", "j", "?"].filter(isFree)).toEqual([]);
  expect(["F13", "PageDown", "x"].filter(isFree)).toEqual(["F13", "PageDown", "x"]);
});
