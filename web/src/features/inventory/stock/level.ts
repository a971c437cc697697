import { t } from "@lingui/core/macro";
import { describeContents } from "~/lib/label";
import { formatQuantity } from "~/lib/quantity";
import { isToBuy } from "~/lib/stock-levels";
import type { Ingredient } from "./api";

export type Level = "out" | "low" | "to_buy" | "missing" | "unchecked" | "fine" | "uncounted";

/** Classifies an ingredient's stock level. */
export function levelOf({
  tracking,
  is_out,
  is_low,
  stock,
  assumed,
}: Pick<Ingredient, "tracking" | "is_out" | "is_low" | "stock" | "assumed">): Level {
  if (assumed && isToBuy({ marked_empty: is_out, shortfall: stock.shortfall })) return "to_buy";
  if (assumed) return tracking === "exact" ? "missing" : "unchecked";
  if (tracking !== "exact") return is_out ? "out" : "uncounted";
  if (stock.available.base <= 0) return "out";
  return is_low ? "low" : "fine";
}

export const LEVEL_WORDS: Record<Level, () => string> = {
  out: () => t`Out`,
  low: () => t`Low`,
  to_buy: () => t`To buy`,
  missing: () => t`Missing`,
  unchecked: () => t`Not checked`,
  fine: () => t`In stock`,
  uncounted: () => t`Not tracked`,
};

/** The filled part of the level bar, 0 to 1: full at four times the threshold. */
export function levelRatio({ low_stock_threshold, stock }: Pick<Ingredient, "low_stock_threshold" | "stock">): number {
  const threshold = low_stock_threshold?.base ?? 0;
  const full = threshold > 0 ? threshold * 4 : Math.max(1, stock.on_hand.base);
  return Math.max(0, Math.min(1, stock.available.base / full));
}

/** The available stock in the packs that it is bought in: "1.5 bottles". Empty if their size is not known. */
export function formatPacks({ pack, unit, stock }: Pick<Ingredient, "pack" | "unit" | "stock">): string {
  if (pack === null || pack.unit === unit) return "";
  const packs = Math.max(0, stock.available.base) / pack.holds.base;
  const amount = packs > 0 && packs < 0.1 ? packs.toPrecision(1) : packs.toFixed(1); // Never round a remainder to 0.
  return formatQuantity({ amount, unit: pack.unit });
}

export function describeIngredient({
  allergens,
  abv_permille,
  abv_is_estimate = false,
  batch_recipe,
}: Ingredient): string {
  const known = batch_recipe?.known_allergens ?? allergens ?? [];
  return describeContents({ allergens: known, allergens_incomplete: !allergens, abv_permille, abv_is_estimate });
}
