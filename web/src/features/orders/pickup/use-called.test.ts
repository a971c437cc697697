import { expect, it } from "vitest";
import { findCalled } from "./use-called";

it("announces orders that became ready since the last update, and none on the first load", () => {
  expect(findCalled([7, 9], null)).toEqual([]);
  expect(findCalled([7, 9, 12], [7, 9])).toEqual([12]);
  expect(findCalled([9], [7, 9])).toEqual([]);
});
