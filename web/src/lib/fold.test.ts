import { expect, it } from "vitest";
import { fold, foldedWords, matchesSearch } from "./fold";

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

it.each([
  ["Pier London Dry Gin", "pier gin", true],
  ["Pier London Dry Gin", " GIN,  pie", true],
  ["Pier London Dry Gin", "pier rum", false],
  ["Havana Club 7", "havana 7", true],
  ["Table 1 · 2", "12", false],
  ["Gin & Tonic", "gin and tonic", true],
  ["Gin and Tonic", "gin & t", true],
  ["Dark ’n’ Stormy", "dark and stormy", true],
  ["B-52", "b52", true],
  ["B52", "b-5", true],
  ["Bee’s Knees", "bees knees", true],
  ["Frozen Piña Colada", "pinacol", true],
  ["Big Indian", "gin", false],
  ["Andrea", "and", true],
  ["Sam 🎩", "🎩", true],
  ["Sam", "🎩", false],
  ["Gin Fizz", "gin and tonic", false],
])("searches %s for %s", (text, search, isFound) => {
  expect(matchesSearch(text, search)).toBe(isFound);
});
