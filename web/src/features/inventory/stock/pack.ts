import type { Ingredient, IngredientChange } from "./api";

/** The form state of the pack in which an ingredient is bought. */
export interface TypedPack {
  unit: string;
  /** The pack's size, in `holdsUnit` or else the ingredient's saved unit. */
  holds: string;
  holdsUnit?: string;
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
  { unit, holds, holdsUnit = opened.unit, price }: TypedPack,
  openedPrice: string,
): Omit<IngredientChange, "ingredient"> | null {
  const { pack } = opened;
  if (unit === "") return pack === null ? null : { pack: null };
  const isOwnUnit = unit === opened.unit; // A pack in the ingredient's own unit needs no conversion.
  const isOther = unit !== pack?.unit;
  const isResized = isOther || (!isOwnUnit && (holds !== pack.holds.amount || holdsUnit !== opened.unit));
  const isRepriced = isOther || price !== openedPrice;
  if (!isResized && !isRepriced) return null;
  const others = seen.conversions.filter(
    (conversion) => conversion.unit !== unit && conversion.unit !== seen.pack?.unit,
  );
  const stated = { amount: "1", unit, equals: { amount: holds, unit: holdsUnit } };
  return {
    ...(isResized ? { conversions: isOwnUnit ? others : [...others, stated] } : {}),
    ...(isRepriced ? { pack: { unit, ...(price !== "" && { price }) } } : {}),
  };
}
