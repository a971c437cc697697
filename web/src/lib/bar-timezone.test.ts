import { expect, it } from "vitest";
import { timezoneAt } from "./bar-timezone";

it("returns the time zone that the bar had at the given moment", () => {
  const bar = { timezone: "Asia/Tokyo", former_timezones: [{ timezone: "UTC", until: "2026-05-01T12:00:00.000Z" }] };
  expect(timezoneAt(bar, "2026-05-01T11:59:59Z")).toBe("UTC");
  expect(timezoneAt(bar, "2026-05-01T12:00:00Z")).toBe("Asia/Tokyo");
});
