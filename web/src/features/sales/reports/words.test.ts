import { expect, it } from "vitest";
import { describeChange, describeUnsold, formatBusinessDay, listDays } from "./words";

const sold = { sold: 5, revenue_minor: 4500, open: 0, cancelled: 0, rejected: 0, expired: 0, abandoned: 0 };

it("says what became of drinks that were not sold, and nothing if all were", () => {
  expect(describeUnsold({ ...sold, cancelled: 2, abandoned: 1 })).toBe("2 cancelled, 1 not picked up");
  expect(describeUnsold(sold)).toBe("");
});

it("keeps a business day the day that it is", () => {
  expect(formatBusinessDay("2026-12-31")).toContain("31");
});

it("leaves out no day on which the bar was closed", () => {
  expect(listDays("2026-12-30", "2027-01-01")).toEqual(["2026-12-30", "2026-12-31", "2027-01-01"]);
});

it("gives a change in percent, and none against nothing", () => {
  expect([describeChange(110, 100), describeChange(0, 4), describeChange(5, 0)]).toEqual(["+10%", "-100%", ""]);
});
