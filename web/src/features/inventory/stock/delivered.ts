import { listStockLevels, reverseDelivery, updateIngredient } from "~/client/sdk.gen";
import type { AddedItemAnswer, DeliveryAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { summarize, type Addition } from "~/lib/shelf-additions";
import type { Level } from "~/lib/stock-levels";

function itemOf(level: Level, addedBase: number, wasOut: boolean): AddedItemAnswer {
  const { ingredient_id, name, tracked, available, pack } = level;
  const base = Math.max(available.base - addedBase, 0);
  const earlier = { ...available, base, amount: String((Number(available.amount) * base) / (available.base || 1)) };
  return {
    ingredient_id,
    name,
    pack,
    before: tracked ? { in_stock: base > 0, available: earlier } : { in_stock: !wasOut, available: null },
    after: { in_stock: !level.marked_empty, available: tracked ? available : null },
    recorded: tracked,
    assumed: null,
  };
}

/** Presents a delivery like any addition to the shelf. `outIds` are the untracked ingredients that had run out. */
export async function additionOf(bar: string, delivery: DeliveryAnswer, outIds: readonly string[]): Promise<Addition> {
  const levels = await unwrap(listStockLevels({ path: { bar }, query: { consistency: "linearizable" } }));
  const items = levels.items.flatMap((level) => {
    const lines = delivery.lines.filter((line) => line.ingredient_id === level.ingredient_id);
    const addedBase = lines.reduce((sum, line) => sum + (line.quantity?.base ?? 0), 0);
    return lines.length === 0 ? [] : itemOf(level, addedBase, outIds.includes(level.ingredient_id));
  });
  const undo = async () => {
    await unwrap(reverseDelivery({ path: { bar, delivery_id: delivery.id } }));
    // Reversing a delivery does not mark an untracked ingredient as out again.
    for (const id of outIds) await unwrap(updateIngredient({ path: { ingredient_id: id }, body: { is_out: true } }));
  };
  return { items, text: summarize(items), undo };
}
