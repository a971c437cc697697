import { expect, it } from "vitest";
import { amountInput } from "./typed-amount";

it.each([
  ["1,500", "ml", false],
  ["1.500", "g", false],
  ["1500", "ml", true],
  ["22,5", "ml", true],
  ["0.125", "g", true],
  ["1.125", "kg", true],
])("validates the amount %s %s as accepted=%s", (typed, unit, isAccepted) => {
  expect(new RegExp(`^(?:${amountInput(unit).pattern})$`, "u").test(typed)).toBe(isAccepted);
});
