import { expect, it } from "vitest";
import { describeAllergens } from "./allergens";

it("lists only the allergens that the user avoids", () => {
  expect(describeAllergens(["eggs", "milk", "nuts"], ["milk", "nuts", "fish"])).toBe("Contains milk, nuts");
  expect(describeAllergens(["eggs"], [])).toBe("");
});
