import { expect, it } from "vitest";
import { isNameFound } from "./shelf-kinds";

it("finds an own bottle by the start of its words, without accents", () => {
  const found = ["nusslikor", "oma nuss", "likör", "?"].map((text) => isNameFound("Oma's Nusslikör", text));
  expect(found).toEqual([true, true, false, false]);
});
