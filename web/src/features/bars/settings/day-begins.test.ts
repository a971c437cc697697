import { expect, test } from "vitest";
import { changesFrom, dayBegins } from "./day-begins";

const HALF_PAST_ONE = Date.parse("2026-12-20T01:30:00+01:00");

test("the day start options include a custom time that was set through the API", () => {
  expect(dayBegins("05:00").map(([time]) => time)).toHaveLength(12);
  expect(
    dayBegins("04:30")
      .map(([time]) => time)
      .slice(4, 7),
  ).toEqual(["04:00", "04:30", "05:00"]);
});

test("the effective date of a new day start is shown until that day is over", () => {
  expect(changesFrom("2026-12-21", "Europe/Paris", HALF_PAST_ONE)).toContain("21");
  expect(changesFrom("2026-12-20", "Europe/Paris", HALF_PAST_ONE)).toContain("20");
  expect(changesFrom("2026-12-19", "Europe/Paris", HALF_PAST_ONE)).toBeNull();
  // It is still the 19th in New York.
  expect(changesFrom("2026-12-19", "America/New_York", HALF_PAST_ONE)).toContain("19");
  expect(changesFrom(null, "Europe/Paris", HALF_PAST_ONE)).toBeNull();
});
