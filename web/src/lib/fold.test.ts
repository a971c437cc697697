import { expect, it } from "vitest";
import { fold, foldedWords } from "./fold";

it.each([
  ["Café Crème", "cafe creme"],
  ["STRASSE", fold("Straße")],
  ["Smørrebrød", "smorrebrod"],
  ["ＩＰＡ", "ipa"],
  ["Ёлка", "елка"],
])("folds %s to %s", (text, folded) => {
  expect(fold(text)).toBe(folded);
});

it("keeps the vowels of scripts that write them as marks", () => {
  expect(fold("रम")).not.toBe(fold("रोम"));
  expect(fold("ส้ม")).not.toBe(fold("สม"));
});

it("splits Chinese and Japanese by character, and other scripts by word", () => {
  expect(foldedWords("金酒 & Tonic")).toEqual(["金", "酒", "tonic"]);
  expect(foldedWords("Gin金酒")).toEqual(["gin", "金", "酒"]);
  expect(foldedWords("लाल शरबत")).toHaveLength(2);
});
