import { expect, it } from "vitest";
import { formatPacks, levelOf, levelRatio } from "./level";

const ml = (amount: number) => ({ amount: String(amount), unit: "ml", base: amount * 1000, base_unit: "ul" });
const stock = (available: number) => ({
  on_hand: ml(available),
  reserved: ml(0),
  available: ml(available),
  shortfall: ml(0),
});

it.each([
  ["exact", false, false, 500, "fine"],
  ["exact", false, true, 80, "low"],
  ["exact", false, true, 0, "out"],
  ["ample", true, false, 0, "out"],
  ["binary", false, false, 0, "uncounted"],
] as const)(
  "with tracking=%s, out=%s, low=%s and %i ml, the stock level is %s",
  (tracking, is_out, is_low, available, level) => {
    expect(levelOf({ assumed: false, tracking, is_out, is_low, stock: stock(available) })).toBe(level);
  },
);

it("calls a recipe's name To buy only once it is on the shopping list", () => {
  const name = { assumed: true, tracking: "exact", is_out: false, is_low: false, stock: stock(0) } as const;
  expect(levelOf(name)).toBe("missing");
  expect(levelOf({ ...name, is_out: true })).toBe("to_buy");
  expect(levelOf({ ...name, stock: { ...stock(0), shortfall: ml(30) } })).toBe("to_buy");
  expect(levelOf({ ...name, tracking: "ample" })).toBe("unchecked");
});

it("fills the gauge at four times the threshold", () => {
  expect(levelRatio({ low_stock_threshold: ml(100), stock: stock(200) })).toBe(0.5);
  expect(levelRatio({ low_stock_threshold: ml(100), stock: stock(900) })).toBe(1);
});

it.each([
  [1050, "1.5 bottles"],
  [700, "1 bottle"],
  [20, "0.03 bottles"],
  [0, "0 bottles"],
])("formats %i ml in bottles as %s", (available, text) => {
  const pack = { unit: "bottle", holds: ml(700), price_minor: null };
  expect(formatPacks({ pack, unit: "ml", stock: stock(available) })).toBe(text);
});
