import { expect, it } from "vitest";
import { noteArrivals } from "./use-chime";

it("reports an order as new only once, even if an undo or a lagging node brings it back", () => {
  const looks = [["a"], ["a", "b"], ["a", "b"], [], ["b", "a"], ["c"]];
  expect(looks.map((ids) => noteArrivals("owl", ids))).toEqual([[], ["b"], [], [], [], ["c"]]);
  expect(noteArrivals("another bar", ["d"])).toEqual([]);
});
