import type { Ingredient, IngredientChange } from "./api";

/** The form state of the pack in which an ingredient is bought. */
export interface TypedPack {
  unit: string;
  /** The pack's size, in the ingredient's unit. */
  holds: string;
  price: string;
}

/**
 * Returns the pack changes since the form showed `opened` with the price `openedPrice`, or null if there are none.
 *
 * The API replaces all conversions at once, so the others are copied from `seen`, the latest known state.
 */
export function changedPack(
  opened: Ingredient,
  seen: Ingredient,
  { unit, holds, price }: TypedPack,
  openedPrice: string,
): Omit<IngredientChange, "ingredient"> | null {
  const { pack } = opened;
  if (unit === "") return pack === null ? null : { pack: null };
  const isOwnUnit = unit === opened.unit; // A pack in the ingredient's own unit needs no conversion.
  const isOther = unit !== pack?.unit;
  const isResized = isOther || (!isOwnUnit && holds !== pack.holds.amount);
  const isRepriced = isOther || price !== openedPrice;
  if (!isResized && !isRepriced) return null;
  const others = seen.conversions.filter(
    (conversion) => conversion.unit !== unit && conversion.unit !== seen.pack?.unit,
  );
  const stated = { amount: "1", unit, equals: { amount: holds, unit: opened.unit } };
  return {
    ...(isResized ? { conversions: isOwnUnit ? others : [...others, stated] } : {}),
    ...(isRepriced ? { pack: { unit, ...(price !== "" && { price }) } } : {}),
  };
}
