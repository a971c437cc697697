import { expect, it } from "vitest";
import type { Ingredient } from "./api";
import { changedPack } from "./pack";

const ml = (amount: number) => ({ amount: String(amount), unit: "ml", base: amount * 1000, base_unit: "ul" });
const bottle = { amount: "1", unit: "bottle", equals: ml(700) };
const dash = { amount: "1", unit: "squeeze", equals: ml(5) };
const GIN = {
  unit: "ml",
  conversions: [bottle],
  pack: { unit: "bottle", holds: ml(700), price_minor: 1890 },
} as unknown as Ingredient;
const typed = { unit: "bottle", holds: "700", price: "18.90" };

it("sends only the pack fields that were changed", () => {
  expect(changedPack(GIN, GIN, typed, "18.90")).toBeNull();
  expect(changedPack(GIN, GIN, { ...typed, price: "" }, "18.90")).toEqual({ pack: { unit: "bottle" } });
  expect(changedPack(GIN, GIN, { ...typed, holds: "1000" }, "18.90")).toEqual({
    conversions: [{ amount: "1", unit: "bottle", equals: { amount: "1000", unit: "ml" } }],
  });
  expect(changedPack(GIN, GIN, { ...typed, unit: "" }, "18.90")).toEqual({ pack: null });
});

it("keeps other unit conversions that were added since the form opened", () => {
  const seen = { ...GIN, conversions: [bottle, dash] };
  expect(changedPack(GIN, seen, { ...typed, unit: "ml" }, "18.90")).toEqual({
    conversions: [dash],
    pack: { unit: "ml", price: "18.90" },
  });
});
