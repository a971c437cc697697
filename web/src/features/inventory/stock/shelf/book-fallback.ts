/** The recipe book from release 8's routes, for a member that a rolling upgrade has not reached yet. */
import type { BookAnswer, BookPurchaseList, ShelfAnswer } from "~/client/types.gen";
import type { MissingIds } from "~/lib/missing-ingredients";
import type { Recipes } from "~/lib/recipes";

/** Each line lists only the bottle that is poured next. `shelf` is null for bartenders. */
export function deriveBook(
  { products, names }: Recipes,
  missingIds: MissingIds,
  shelf: ShelfAnswer | null,
): BookAnswer {
  const { kinds = [], classics = [] } = shelf ?? {};
  const kindOfBottle = new Map(kinds.flatMap(({ id, ingredients }) => ingredients.map((name) => [name, id])));
  const bottles = [...names].map(([id, name]) => ({ id, name, kind: kindOfBottle.get(name) ?? "", poured_for: [] }));
  const places = new Map(bottles.map(({ id }, at) => [id, at]));
  const classicOfProduct = new Map(classics.map(({ id, product_id: productId }) => [productId, id]));
  const own = [...products.values()].filter(({ status }) => status !== "archived");
  const allLines = own.flatMap(({ recipe }) => recipe);
  const linePlaces = new Map(allLines.map((line, at) => [line, at]));
  const poured = allLines.map((line) => places.get(line.next_ingredient_id ?? line.ingredient_id) ?? null);
  const missing = own.map(({ id, recipe, servings_left: left }) => {
    // The report also lists a bottle that a substitute replaces.
    const lacked = new Set<string | undefined>(left === 0 ? missingIds.get(id) : []);
    return recipe.flatMap((line, at) =>
      lacked.has(line.ingredient_id) || lacked.has(line.next_ingredient_id) ? at : [],
    );
  });
  const unitCounts: Record<string, number> = {};
  for (const { unit } of allLines) unitCounts[unit] = (unitCounts[unit] ?? 0) + 1;
  return {
    edition: "",
    missing,
    poured,
    one_away: missing.flatMap((lines, at) => (lines.length === 1 ? at : [])),
    contents: {
      drinks: own.map(({ id, name, section, recipe, translations, tags }) => {
        const classic = classicOfProduct.get(id);
        const lines = recipe.flatMap((line) => linePlaces.get(line) ?? []);
        return Object.assign({ id, name, section, lines, translations, tags }, classic && { classic });
      }),
      lines: allLines.map(({ kind }, at) => ({
        kinds: kind === undefined ? [] : [kind],
        written: "",
        bottles: [poured[at] ?? []].flat(),
      })),
      bottles,
      kinds: kinds.map(({ id, name }) => ({ id, name, general: [] })),
      classics: {},
      unit_counts: unitCounts,
    },
  };
}

/** Release 8 ranks purchases by the classics only. */
export function derivePurchases({ kinds, classics, purchases }: ShelfAnswer): BookPurchaseList {
  const names = new Map(kinds.map(({ id, name }) => [id, name]));
  const productIds = new Map(classics.map(({ id, product_id: productId }) => [id, productId]));
  return {
    items: purchases.map(({ id, unlocks }) => ({
      id,
      name: names.get(id) ?? id,
      ingredient_id: null,
      unlocks: unlocks.map((classic) => productIds.get(classic) ?? classic),
    })),
  };
}
