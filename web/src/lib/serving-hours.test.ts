import { expect, it } from "vitest";
import { describeServingHours } from "./serving-hours";

it.each([
  ["mon tue wed thu fri sat sun", "17:00", "19:00", "Served 5:00 PM–7:00 PM"],
  ["mon tue wed thu fri", "17:00", "19:00", "Served Mon–Fri 5:00 PM–7:00 PM"],
  ["wed fri sat", "18:00", "02:00", "Served Wed, Fri, Sat 6:00 PM–2:00 AM"],
  ["sat sun", "00:00", "00:00", "Served Sat, Sun"],
])("words the hours %s %s-%s", (days, from, until, text) => {
  expect(describeServingHours([{ days: days.split(" "), from, until }]).replaceAll(/\s/g, " ")).toBe(text);
});
