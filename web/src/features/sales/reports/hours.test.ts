import { expect, it } from "vitest";
import { addUpHours, busiestHour, openDays, openHours } from "./hours";

const hour = (business_day: string, at: number, sold: number) => ({
  business_day,
  hour: at,
  orders: 1,
  sold,
  revenue_minor: sold * 1000,
});

const WEEKS = addUpHours([
  hour("2026-12-11", 22, 9),
  hour("2026-12-12", 23, 10),
  hour("2026-12-13", 19, 3),
  hour("2026-12-18", 22, 8),
  hour("2026-12-18", 1, 2),
]);

it("adds up the same hour of all Fridays", () => {
  expect(busiestHour(WEEKS)).toEqual({ weekday: 5, hour: 22, orders: 2, sold: 17, revenueMinor: 17_000 });
  expect(busiestHour([])).toBeUndefined();
});

it("orders the hours across midnight, and the weekdays from Monday", () => {
  expect(openHours(WEEKS)).toEqual([19, 20, 21, 22, 23, 0, 1]);
  expect(openHours(addUpHours([hour("2026-12-11", 12, 1)]))).toEqual([12]);
  expect(openHours([])).toEqual([]);
  expect(openDays(WEEKS)).toEqual([5, 6, 0]);
});
