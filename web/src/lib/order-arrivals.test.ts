import { expect, it } from "vitest";
import { findArrivals } from "./order-arrivals";

it("finds the orders that arrived since the last update, and none on the first load", () => {
  expect(findArrivals([7, 9], null)).toEqual([]);
  expect(findArrivals([7, 9, 12], [7, 9])).toEqual([12]);
  expect(findArrivals([9], [7, 9])).toEqual([]);
});
