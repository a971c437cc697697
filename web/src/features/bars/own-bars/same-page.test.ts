import { expect, it } from "vitest";
import { samePageAt } from "./same-page";

it.each([
  ["", ""],
  ["/", ""],
  ["/stock", "/stock"],
  ["/stock/0199c82c", "/stock"],
])("switching bars maps the path %s to %s", (from, to) => {
  expect(samePageAt(`/work/${"night-owl"}${from}`, "day-owl")).toBe(`/work/${"day-owl"}${to}`);
});
