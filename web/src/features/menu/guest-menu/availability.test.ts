import { expect, it } from "vitest";
import type { MenuAnswer } from "~/client/types.gen";
import { withLimits, type Limits } from "./availability";
import { describeAvailability } from "./search";

it.each<[Limits, string | null]>([
  [{ available: false, outside_hours: true }, "Served Sun"],
  [{ available: false }, "Sold out"],
  [{}, null],
])("labels a drink with serving hours and the pushed limits %j as %s", (mimosa, text) => {
  const hours = [{ days: ["sun"], from: "00:00", until: "00:00" }];
  const drink = { id: "mimosa", hours, available: false, outside_hours: true };
  const { sections } = withLimits({ sections: [{ products: [drink] }] } as MenuAnswer, { mimosa });
  expect(sections[0]?.products.map(describeAvailability)).toEqual([text]);
});
