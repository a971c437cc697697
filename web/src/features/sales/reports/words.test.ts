import { expect, it } from "vitest";
import { describeChange, describeUnsold, formatBusinessDay, listDays } from "./words";

const sold = { sold: 5, revenue_minor: 4500, open: 0, cancelled: 0, rejected: 0, expired: 0, abandoned: 0 };

it("describes unsold drinks by outcome, and is empty if all were sold", () => {
  expect(describeUnsold({ ...sold, cancelled: 2, abandoned: 1 })).toBe("2 cancelled, 1 not picked up");
  expect(describeUnsold(sold)).toBe("");
});

it("formats a business day without shifting it by time zone", () => {
  expect(formatBusinessDay("2026-12-31")).toContain("31");
});

it("lists every day of a period, including days without sales", () => {
  expect(listDays("2026-12-30", "2027-01-01")).toEqual(["2026-12-30", "2026-12-31", "2027-01-01"]);
});

it("formats a change as a percentage, and omits it if the previous figure is zero", () => {
  expect([describeChange(110, 100), describeChange(0, 4), describeChange(5, 0)]).toEqual(["+10%", "-100%", ""]);
});
