import { useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  createIngredient,
  declareContents,
  getIngredient,
  listStockMovements,
  recordStockMovement,
  updateIngredient,
} from "~/client/sdk.gen";
import type {
  DeclarationRequest,
  IngredientAnswer,
  IngredientPatch,
  IngredientRequest,
  LedgerLineAnswer,
  MovementRequest,
} from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useBar } from "~/lib/bar";
import { sortByName } from "~/lib/formats";
import { useIdempotentMutation } from "~/lib/idempotent-mutation";
import { readIngredients } from "~/lib/recipes";
import { useRefreshOn } from "~/lib/refresh-on";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";
import { saveChange } from "~/lib/save-change";

export type Ingredient = IngredientAnswer;
export type LedgerLine = LedgerLineAnswer;
export type MovementKind = "receive" | "waste" | "count";

const STOCK_EVENTS = /^(menu|stock)\./;

/** Loads the bar's ingredients, sorted by name, and reloads them on menu and stock events. */
export function useIngredients(bar: string) {
  const queryKey = ["stock", bar];
  // These two are costly and follow their own events, which leave out orders.
  useRefreshOn(bar, STOCK_EVENTS, queryKey, {
    predicate: (query) => !["shelf", "declared"].includes(String(query.queryKey[2])),
  });
  return useQuery({ queryKey, queryFn: () => readIngredients(bar).then(sortByName) });
}

export function useRecordMovement(bar: string) {
  const queryClient = useQueryClient();
  return useIdempotentMutation({
    mutationFn: (movement: MovementRequest, headers) =>
      unwrap(
        recordStockMovement({
          path: { bar },
          headers,
          // Stated for a member of release 9, whose default is false.
          body: { ...movement, ...(movement.kind === "count" && { allow_shortfall: true }) },
        }),
      ),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
}

/** Loads one ingredient. Menu and stock events reload it, along with its stock history. */
export function useIngredient(bar: string, ingredientId: string) {
  useRefreshOn(bar, STOCK_EVENTS, ["stock", bar]);
  return useQuery({
    queryKey: ["stock", bar, "ingredient", ingredientId],
    queryFn: () => unwrap(getIngredient({ path: { ingredient_id: ingredientId } })),
  });
}

/** Loads one ingredient's stock history in pages, newest first. */
export function useMovements(bar: string, ingredientId: string) {
  return useInfiniteQuery({
    queryKey: ["stock", bar, "movements", ingredientId],
    queryFn: ({ pageParam }) =>
      unwrap(
        listStockMovements({
          path: { bar },
          query: { ingredient_id: ingredientId, ...(pageParam !== "" && { cursor: pageParam }) },
        }),
      ),
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor,
  });
}

export function useCreateIngredient(bar: string) {
  return useRefreshingMutation(["stock", bar], (body: IngredientRequest) =>
    unwrap(createIngredient({ path: { bar }, body })),
  );
}

export interface IngredientChange extends IngredientPatch {
  /** The version that the user saw, which may be outdated. */
  ingredient: Ingredient;
}

export function useChangeIngredient(bar: string) {
  return useRefreshingMutation(["stock", bar], ({ ingredient, ...change }: IngredientChange) => {
    const path = { ingredient_id: ingredient.id };
    return saveChange(ingredient, change, {
      read: () => unwrap(getIngredient({ path, query: { consistency: "linearizable" } })),
      write: (body, version) => unwrap(updateIngredient({ path, headers: { "If-Match": `"${version}"` }, body })),
    });
  });
}

/** Gives a tracked ingredient an automatic alert level, unless it has one. */
export function useDefaultThreshold(bar: string) {
  return useRefreshingMutation(["stock", bar], ({ id }: Ingredient) =>
    unwrap(updateIngredient({ path: { ingredient_id: id }, body: { default_threshold: true } })),
  );
}

export function useDeclareContents(bar: string) {
  return useRefreshingMutation(
    ["stock", bar],
    ({ ingredient, ...declaration }: DeclarationRequest & { ingredient: Ingredient }) => {
      const path = { ingredient_id: ingredient.id };
      return saveChange(ingredient, declaration, {
        read: () => unwrap(getIngredient({ path, query: { consistency: "linearizable" } })),
        write: (body, version) => unwrap(declareContents({ path, headers: { "If-Match": `"${version}"` }, body })),
      });
    },
  );
}

/** Returns the bar's currency, or undefined while it loads. */
export function useCurrency(bar: string): string | undefined {
  return useBar(bar).data?.currency;
}
