import { expect, it } from "vitest";
import { periodBefore, periodOf } from "./periods";

it.each([
  ["today", "2027-01-01", "2027-01-01", "2027-01-01"],
  ["last-night", "2027-01-01", "2026-12-31", "2026-12-31"],
  ["this-week", "2027-01-03", "2026-12-28", "2027-01-03"],
  ["this-week", "2027-01-04", "2027-01-04", "2027-01-04"],
  ["last-7-days", "2027-01-04", "2026-12-29", "2027-01-04"],
] as const)("resolves the preset %s on the business day %s to the period %s to %s", (preset, today, from, to) => {
  expect(periodOf(preset, today)).toEqual({ from, to });
});

it("compares a period with the preceding one of equal length, and a partial week with the same weekdays", () => {
  const period = { from: "2027-01-04", to: "2027-01-06" };
  expect(periodBefore(period, false)).toEqual({ from: "2027-01-01", to: "2027-01-03" });
  expect(periodBefore(period, true)).toEqual({ from: "2026-12-28", to: "2026-12-30" });
});
