import { expect, it } from "vitest";
import type { Ingredient } from "./api";
import { changedDetails, detailsOf, type Details } from "./ingredient-details";

const OWN = { amount: "200", unit: "ml" };

it.each<[Ingredient["threshold_source"], Partial<Details>, object]>([
  ["automatic", {}, {}],
  ["automatic", { isAlertAutomatic: false }, { threshold_source: "owner" }],
  [
    "automatic",
    { isAlertAutomatic: false, alertAmount: "200" },
    { threshold_source: "owner", low_stock_threshold: OWN },
  ],
  ["owner", { isAlertAutomatic: true }, { threshold_source: "automatic" }],
  [null, {}, {}],
])("sends only what was touched of an alert level that is %s: %o", (source, edits, patch) => {
  const gin = {
    name: "Gin",
    unit: "ml",
    tracking: "exact",
    pack: null,
    conversions: [],
    low_stock_threshold: { amount: "150", unit: "ml" },
    threshold_source: source,
  } as unknown as Ingredient;
  expect(changedDetails(gin, gin, { ...detailsOf(gin, "EUR"), ...edits }, "EUR")).toEqual(patch);
});
