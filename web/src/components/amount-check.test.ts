import { expect, it } from "vitest";
import { priceDoubt } from "./amount-check";

it.each([
  ["1350", 1250, "EUR", true],
  ["125", 1250, "EUR", true],
  ["124.99", 1250, "EUR", false],
  ["1,25", 1250, "EUR", true],
  ["1.26", 1250, "EUR", false],
  [".50", 1250, "EUR", true],
  ["1.350,00 €", 1250, "EUR", true],
  ["1 350", 1250, "EUR", true],
  ["13€50", 1250, "EUR", false],
  ["Fr. 14.–", 1250, "CHF", false],
  ["12.555", 1250, "EUR", false],
  ["1.500", 140_000, "HUF", false],
  ["900,000", 900, "JPY", true],
  ["12.500", 1250, "KWD", true],
  ["0", 1250, "EUR", false],
  ["", 1250, "EUR", false],
  ["1350", 0, "EUR", false],
])("decides whether %s is a tenfold change from %i minor units of %s", (typed, price_minor, currency, asks) => {
  expect(priceDoubt(typed, { price_minor, currency }) !== "").toBe(asks);
});
