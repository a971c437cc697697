import { expect, it } from "vitest";
import { likelyNotes, parseMoney, roundCash } from "./amounts";

it.each([
  ["19.99", "EUR", 1999],
  [" 12,5 ", "EUR", 1250],
  [".5", "EUR", 50],
  ["1.005", "KWD", 1005],
  ["1200", "JPY", 1200],
  ["1.200", "JPY", null],
  ["1,000", "EUR", null],
  ["-5", "EUR", null],
  ["1e3", "EUR", null],
  [".", "EUR", null],
  ["", "EUR", null],
])("parses the amount %j in %s as %j minor units", (text, currency, minor) => {
  expect(parseMoney(text, currency)).toBe(minor);
});

it("rounds cash refunds and cash payments symmetrically", () => {
  expect([1002, 1003, -1002, -1003].map((minor) => roundCash(minor, 5))).toEqual([1000, 1005, -1000, -1005]);
  expect([1005, -1005].map((minor) => roundCash(minor, 10))).toEqual([1010, -1010]);
});

it("suggests only cash amounts above the amount due", () => {
  expect(likelyNotes(3350)).toEqual([3500, 4000, 5000]);
  expect(likelyNotes(2000)).toEqual([5000, 10000, 20000]);
});
