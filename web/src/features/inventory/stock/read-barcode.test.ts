import { expect, it } from "vitest";
import { normalizeBarcode } from "./read-barcode";

it.each([
  ["5000299225004", "5000299225004"],
  [" 0 36000 29145-2 ", "0036000291452"], // A UPC is an EAN that begins with 0.
  ["04252614", "0042100005264"], // A UPC-E.
  ["96385074", "96385074"],
  ["1234", null],
  ["gin", null],
])("normalizes the typed barcode %j to %j", (typed, code) => {
  expect(normalizeBarcode(typed)).toBe(code);
});
