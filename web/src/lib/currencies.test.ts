import { expect, it } from "vitest";
import { MINOR_UNIT_DIGITS } from "~/client/currencies.gen";
import { guessCurrency, listCurrencies } from "./currencies";

it("offers every currency that the server knows, in the given language", () => {
  const currencies = listCurrencies("hu-HU");
  expect(currencies.map(([code]) => code).toSorted()).toEqual(Object.keys(MINOR_UNIT_DIGITS).toSorted());
  expect(currencies).toContainEqual(["HUF", "magyar forint (HUF)"]);
});

it.each([
  ["Europe/Budapest", "en-US", "HUF"],
  ["Europe/Berlin", "en-GB", "EUR"],
  ["Europe/Zurich", "de-DE", "CHF"],
  ["Africa/Dakar", "fr-FR", "XOF"],
  ["Asia/Shanghai", "zh-CN", "CNY"],
  ["America/Caracas", "es", "VES"],
  ["UTC", "en-GB", "GBP"],
  ["UTC", "ja", "JPY"],
  ["Antarctica/Troll", "en-AQ", "EUR"],
])("for the time zone %s and the language %s, guesses the currency %s", (timezone, language, code) => {
  expect(guessCurrency(timezone, [language])).toBe(code);
});
