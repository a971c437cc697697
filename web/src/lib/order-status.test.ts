import { expect, it } from "vitest";
import { nextStatuses, ORDER_STATUSES, statusTexts, STEPS, statusPath } from "./order-status";

it("knows the way of an order that goes well, from the first step to the last", () => {
  expect(STEPS).toEqual(["placed", "accepted", "preparing", "ready"]);
});

it("finds the step between, so that one tap starts what nobody has accepted", () => {
  expect(statusPath("placed", "preparing")).toEqual(["accepted", "preparing"]);
  expect(statusPath("accepted", "preparing")).toEqual(["preparing"]);
  expect(statusPath("placed", "completed")).toEqual(["accepted", "preparing", "ready", "completed"]);
  expect(statusPath("ready", "preparing")).toEqual([]);
});

it("has a button for every step that the board can take", () => {
  const nameless = ORDER_STATUSES.flatMap(nextStatuses).filter((to) => statusTexts(to).button === "");
  expect(nameless).toEqual([]);
});
