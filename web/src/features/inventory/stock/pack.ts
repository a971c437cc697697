import type { Ingredient, IngredientChange } from "./api";

/** In what something is bought, as it stands in the form. */
export interface TypedPack {
  unit: string;
  /** How much one holds, in the ingredient's unit. */
  holds: string;
  price: string;
}

/**
 * What was changed in the form since it showed `opened`, with its price written as `openedPrice`;
 * null: nothing.
 *
 * The API takes conversions as a whole, so the others come from `seen`, what is known by now.
 */
export function changedPack(
  opened: Ingredient,
  seen: Ingredient,
  { unit, holds, price }: TypedPack,
  openedPrice: string,
): Omit<IngredientChange, "ingredient"> | null {
  const { pack } = opened;
  if (unit === "") return pack === null ? null : { pack: null };
  const isOwnUnit = unit === opened.unit; // What is bought by its own unit, limes by the piece, needs no conversion.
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
