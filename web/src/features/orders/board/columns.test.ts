import { expect, it } from "vitest";
import { ORDER_STATUSES } from "~/lib/order-status";
import { COLUMNS, formatWait, isIn, urgencyOf } from "./columns";

const now = Date.parse("2026-01-01T12:00:00Z");

it("has a column for each open order status", () => {
  const shown = ORDER_STATUSES.filter((status) => COLUMNS.some((column) => isIn(column, { status })));
  expect(shown.toSorted()).toEqual(["accepted", "placed", "preparing", "ready"]);
});

it.each([
  ["2026-01-01T11:58:00Z", "fresh"],
  ["2026-01-01T11:55:00Z", "waiting"],
  ["2026-01-01T11:50:00Z", "late"],
])("at noon, rates the urgency of an order placed at %s as %s", (placed_at, urgency) => {
  expect(urgencyOf({ placed_at }, now)).toBe(urgency);
});

it("formats a short wait in minutes and a long wait in hours", () => {
  expect(formatWait({ placed_at: "2026-01-01T11:55:10Z" }, now)).toBe("4 min");
  expect(formatWait({ placed_at: "2026-01-01T10:00:00Z" }, now)).toBe("2 hr");
  expect(formatWait({ placed_at: "2026-01-01T12:00:30Z" }, now)).toBe("0 min");
});
