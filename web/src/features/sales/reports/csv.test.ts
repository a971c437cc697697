import { expect, it } from "vitest";
import { toCsv } from "./csv";

it("separates columns with semicolons in locales that use a decimal comma", () => {
  expect(
    toCsv(
      [
        ["Drink", "€"],
        ["Café", 12.5],
      ],
      ",",
    ),
  ).toBe('\ufeff"Drink";"€"\r\n"Café";12,5\r\n');
  expect(toCsv([["Rum, dark", null]], ".")).toBe('\ufeff"Rum, dark",\r\n');
});

it.each([
  ['=HYPERLINK("x")', `"'=HYPERLINK(""x"")"`],
  ["gin;=1+1", `"gin;'=1+1"`],
  ["a\n@SUM(1)", `"a\n'@SUM(1)"`],
  ["\t=1", `"'\t'=1"`],
  ["'=1", `"''=1"`],
  ["7-up", `"7-up"`],
])("prevents formula injection by the text %j", (text, cell) => {
  expect(toCsv([[text]], ".")).toBe(`\ufeff${cell}\r\n`);
});
