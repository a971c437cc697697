import { expect, it } from "vitest";
import { nextStatuses, ORDER_STATUSES, statusTexts, STEPS, statusPath } from "./order-status";

it("lists the steps of a successful order from placed to ready", () => {
  expect(STEPS).toEqual(["placed", "accepted", "preparing", "ready"]);
});

it("finds the intermediate statuses between two order statuses", () => {
  expect(statusPath("placed", "preparing")).toEqual(["accepted", "preparing"]);
  expect(statusPath("accepted", "preparing")).toEqual(["preparing"]);
  expect(statusPath("placed", "completed")).toEqual(["accepted", "preparing", "ready", "completed"]);
  expect(statusPath("ready", "preparing")).toEqual([]);
});

it("has a button label for every status that the board can advance an order to", () => {
  const nameless = ORDER_STATUSES.flatMap(nextStatuses).filter((to) => statusTexts(to).button === "");
  expect(nameless).toEqual([]);
});
