import { t } from "@lingui/core/macro";
import { listStockLevels } from "~/client/sdk.gen";
import type { ShelfItemRequest } from "~/client/types.gen";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { describeError } from "~/lib/problem";
import { useAddToShelf } from "~/lib/shelf-additions";
import { isOnShelf, type Level } from "~/lib/stock-levels";
import type { Product } from "./api";
import { filledLines, type TypedDrink, type TypedLine } from "./typed";

/** Returns the additions for the answered lines. A draft may be old, so they apply only to what is still assumed. */
export function additionsOf(lines: readonly TypedLine[], saved: Product["recipe"], levels: readonly Level[]) {
  const answers = levels.filter(isOnShelf).flatMap(({ ingredient_id: id }) => {
    const answer = lines.find((line, place) => line.stock && saved[place]?.ingredient_id === id)?.stock;
    const item: ShelfItemRequest = { ingredient_id: id, ...(answer === "untracked" && { unit: "unknown" }) };
    return answer ? ({ mode: answer === "to_buy" ? answer : "counted", item } as const) : [];
  });
  return [...new Set(answers.map(({ mode }) => mode))].map((mode) => ({
    mode,
    only_assumed: true,
    items: answers.filter((answer) => answer.mode === mode).map(({ item }) => item),
  }));
}

/** Returns a function that sends a saved drink's stock answers. After a failure, the names stay Not checked. */
export function useSendStockAnswers(bar: string) {
  const add = useAddToShelf(bar);
  return async (saved: Product, typed: TypedDrink) => {
    const lines = filledLines(typed);
    if (!lines.some(({ stock }) => stock)) return;
    try {
      const levels = await unwrap(listStockLevels({ path: { bar }, query: { consistency: "linearizable" } }));
      for (const addition of additionsOf(lines, saved.recipe, levels.items)) await add.mutateAsync(addition);
    } catch (error) {
      showToast(`${t`Stock levels were not updated.`} ${describeError(error)}`, { isBad: true });
    }
  };
}
