import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { listIngredients, updateIngredient } from "~/client/sdk.gen";
import type { IngredientAnswer } from "~/client/types.gen";
import { collectPages, unwrap } from "~/lib/api";
import { refreshMenuAndStock } from "~/lib/shelf-additions";

const PAGE_SIZE = 200;
const PAGES_MAX = 10; // 2,000 ingredients.

/** Loads the bar's existing ingredients. */
export function useKept(bar: string) {
  return useQuery({
    queryKey: ["stock", bar, "kept"],
    queryFn: () =>
      collectPages(
        (cursor) => unwrap(listIngredients({ path: { bar }, query: { limit: PAGE_SIZE, cursor } })),
        PAGES_MAX,
      ),
  });
}

/** Returns the tracked ingredients if none of them has any stock, which leaves all their drinks sold out. */
export function findUncounted(ingredients: readonly IngredientAnswer[]): IngredientAnswer[] {
  const counted = ingredients.filter(({ tracking }) => tracking === "exact");
  return counted.some(({ stock }) => stock.on_hand.base > 0) ? [] : counted;
}

/** Treats the ingredients as available until staff mark them as out. Safe to repeat after a partial failure. */
export function useMarkAllAvailable() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async (ingredients: readonly IngredientAnswer[]) => {
      for (const { id } of ingredients)
        await unwrap(updateIngredient({ path: { ingredient_id: id }, body: { tracking: "ample" } }));
    },
    onSettled: () => refreshMenuAndStock(queryClient),
  });
}
