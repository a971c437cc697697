import { expect, it } from "vitest";
import { describeContents } from "./label";

it.each([
  [undefined, "Allergens not declared"],
  [{ allergens: [] }, "Allergens not declared"],
  [{ allergens: [], allergens_incomplete: false, abv_permille: 0 }, "No allergens · Alcohol-free"],
  [{ allergens: [], abv_permille: 243, abv_is_estimate: true }, "Allergens not declared · about 24% ABV"],
  [{ allergens: [], abv_permille: 3, abv_is_estimate: true }, "Allergens not declared · about 0.3% ABV"],
  [{ allergens: ["eggs"], allergens_incomplete: true }, "Contains eggs · Other allergens not declared"],
  [
    { allergens: ["eggs", "nuts"], may_contain: ["nuts"], allergens_incomplete: false },
    "Contains eggs · May contain nuts",
  ],
])("distinguishes “no allergens” from “not declared” for the label %j", (label, text) => {
  expect(describeContents(label)).toBe(text);
});
