import { expect, it } from "vitest";
import { densityFor, isWaitingWide } from "./density";

it.each([
  [3, "roomy"],
  [8, "close"],
  [20, "tight"],
  [40, "tight"],
] as const)("shows %i orders %s", (count, density) => {
  expect(densityFor(count, "roomy")).toBe(density);
});

it("makes room again only when a few orders have left, so that the board keeps still", () => {
  expect(densityFor(12, "tight")).toBe("tight");
  expect(densityFor(9, "tight")).toBe("close");
  expect(densityFor(6, "close")).toBe("close");
  expect(densityFor(3, "tight")).toBe("roomy");
});

it("gives the width to the orders that wait when they are clearly more than the others", () => {
  expect(isWaitingWide(14, 6, false)).toBe(true);
  expect(isWaitingWide(7, 8, true)).toBe(true);
  expect(isWaitingWide(0, 12, true)).toBe(false);
});
