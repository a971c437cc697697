import { useMutation, useQueryClient } from "@tanstack/react-query";
import { countStock, finishStocktake, readStockFile, receiveDelivery, startStocktake } from "~/client/sdk.gen";
import type { CountRequest, OpeningStockAnswer, StockFileAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useIdempotentMutation } from "~/lib/idempotent-mutation";
import { readIngredients } from "~/lib/recipes";
import { asBody, type FileOptions } from "./api";
import { statedQuery } from "~/lib/imports/mapping";

export type StockFile = StockFileAnswer;
export type StockFileKind = "stocktake" | "delivery";

export interface StockOptions extends FileOptions {
  /** The unusual rows that the user has confirmed as correct. */
  confirmed: number[];
}

/** Uploads a stock file and returns its parsed lines, without applying them. */
export function previewStockFile(bar: string, kind: StockFileKind, file: Blob, options: StockOptions) {
  const { stated, codePage, confirmed } = options;
  const query = { kind, ...statedQuery(stated), encoding: codePage ?? undefined, confirm: confirmed };
  return unwrap(readStockFile({ path: { bar }, query, ...asBody(file) }));
}

/** Records the counts in a new stocktake, so that they apply together and no colleague's stocktake is finished. */
async function recordCounts(bar: string, counts: CountRequest[]): Promise<void> {
  const { id } = await unwrap(startStocktake({ path: { bar } }));
  const path = { stocktake_id: id };
  try {
    await unwrap(countStock({ path, body: { counts, allow_shortfall: true } }));
  } finally {
    await unwrap(finishStocktake({ path }));
  }
}

/** Records the lines of a file. A delivery is received once, however often it is retried. */
export function useApplyStockFile(bar: string, kind: StockFileKind) {
  const queryClient = useQueryClient();
  return useIdempotentMutation({
    mutationFn: async ({ file, excludedIds }: { file: StockFile; excludedIds: string[] }, headers) => {
      const counts = file.lines.map(({ ingredient_id, amount, unit, precision_base }) => ({
        ingredient_id,
        amount,
        unit,
        precision_base,
      }));
      if (kind === "stocktake") return recordCounts(bar, counts);
      const lines = file.lines.map(({ ingredient_id, amount, unit, cost_minor }) => ({
        ingredient_id,
        amount,
        unit,
        cost_minor,
        ...(excludedIds.includes(ingredient_id) && { includes_opened: false }),
      }));
      await unwrap(receiveDelivery({ path: { bar }, headers, body: { lines } }));
    },
    onSettled: () => void queryClient.invalidateQueries({ queryKey: ["stock"] }),
  });
}

/** Records the opening stock from a published menu's stock column. */
export function useOpeningStock(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async (stock: readonly OpeningStockAnswer[]) => {
      const ingredients = await readIngredients(bar);
      const counted = ingredients.filter(({ tracking }) => tracking === "exact");
      const ids = new Map(counted.map(({ id, name }) => [name.toLowerCase(), id]));
      const counts = stock.flatMap(({ ingredient, pieces }) => {
        const id = ids.get(ingredient.toLowerCase());
        return id === undefined ? [] : [{ ingredient_id: id, amount: String(pieces), unit: "piece" }];
      });
      if (counts.length > 0) await recordCounts(bar, counts);
      return counts.length;
    },
    onSettled: () => void queryClient.invalidateQueries({ queryKey: ["stock"] }),
  });
}
