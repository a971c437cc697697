import { expect, it } from "vitest";
import { amountInput, readAmount } from "./typed-amount";

it.each([
  ["1,500", "ml", false],
  ["1.500", "g", false],
  ["1500", "ml", true],
  ["22,5", "ml", true],
  ["0.125", "g", true],
  ["1.125", "kg", true],
  ["11/2", "bottle", false],
  ["1/0", "bottle", false],
  ["-1", "bottle", false],
])("validates the amount %s %s as accepted=%s", (typed, unit, isAccepted) => {
  expect(new RegExp(`^(?:${amountInput(unit).pattern})$`, "u").test(typed)).toBe(isAccepted);
});

it.each([
  [".5", "0.5"],
  ["1/2", "0.5"],
  ["½", "0.5"],
  ["1,5 ", "1.5"],
  ["1½", "1.5"],
  ["2 1/3", "2.333333"],
])("reads %s as %s", (typed, decimal) => {
  expect(typed).toMatch(new RegExp(`^(?:${amountInput("ml").pattern})$`, "u"));
  expect(readAmount(typed)).toBe(decimal);
});
