import { expect, it } from "vitest";
import { describeUnfit, sizesParameter } from "./api";

it("refuses what no menu is before sending it", () => {
  expect(describeUnfit({ size: 3_000_000 })).toContain("2 MB");
  expect(describeUnfit({ size: 0 })).toContain("empty");
  expect(describeUnfit({ size: 10 })).toBeNull();
});

it("states only the sizes that were typed", () => {
  expect(sizesParameter({})).toBeUndefined();
  expect(sizesParameter({ shot: " 4 cl ", part: " ", top: "100 ml" })).toBe("shot:4 cl;top:100 ml");
});
