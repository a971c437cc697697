import { expect, it } from "vitest";
import { findCalled } from "./use-called";

it("calls the orders that have become ready since the last look, and nobody at the first", () => {
  expect(findCalled([7, 9], null)).toEqual([]);
  expect(findCalled([7, 9, 12], [7, 9])).toEqual([12]);
  expect(findCalled([9], [7, 9])).toEqual([]);
});
