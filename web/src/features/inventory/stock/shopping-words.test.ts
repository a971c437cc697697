import { expect, it } from "vitest";
import { describeKnown, describeLasting, formatPurchase } from "./shopping-words";

const SATURDAY = Date.parse("2026-12-19T12:00:00");

it("explains that forecasts need a full week of sales, and names the weeks that they use", () => {
  expect(describeKnown({ days_known: 0, days_needed: 7 })).toMatch(/a full week of sales and start in 7 days/);
  expect(describeKnown({ days_known: 6, days_needed: 7 })).toContain("in one day");
  expect(describeKnown({ days_known: 13, days_needed: 7 })).toContain("over the last week");
  expect(describeKnown({ days_known: 14, days_needed: 7 })).toContain("over the last 2 weeks");
});

it.each([
  [null, ""],
  [0, ""],
  [5, "may run out within a day"],
  [3 * 24, "lasts until Tuesday"],
  [7 * 24, "lasts until December 26"],
])("describes how long stock for %s hours will last", (hours, words) => {
  expect(describeLasting(hours, SATURDAY)).toBe(words);
});

it.each([
  ["1500", "ml", "1.5 l"],
  ["750", "ml", "750 ml"],
  ["2000", "g", "2 kg"],
  ["15", "piece", "15 pieces"],
])("formats %s %s for a shopping list", (amount, unit, words) => {
  expect(formatPurchase({ amount, unit })).toBe(words);
});
