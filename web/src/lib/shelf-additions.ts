import { plural, t } from "@lingui/core/macro";
import { useMutation, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import { addToShelf, undoShelfAddition } from "~/client/sdk.gen";
import type { AddedItemAnswer, ShelfAdditionRequest, ShelfStockAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { recordLogIndex } from "~/lib/bar-news";
import { isFinalRefusal } from "~/lib/failure";
import { createIdempotencyKey } from "~/lib/idempotency";
import { matchLanguage, useLanguage } from "~/lib/language";
import { formatQuantity, formatRounded } from "~/lib/quantity";
import { useRecipeUnit } from "~/lib/recipe-unit";
import { describePacks, type Pack } from "~/lib/stock-levels";

export interface Addition {
  items: readonly AddedItemAnswer[];
  /** A one-line summary. */
  text: string;
  undo(): Promise<unknown>;
}

/** Returns a function that gives the language and unit for new ingredients and recipes. */
export function useHabits() {
  const unit = useRecipeUnit();
  const language = matchLanguage([useLanguage()]);
  return () => ({ language, volume_unit: unit === "oz" ? "oz" : "ml" }) as const;
}

/** Refetches the queries that depend on ingredients or drinks. */
export function refreshMenuAndStock(queryClient: QueryClient): Promise<unknown> {
  return Promise.all(
    ["menu", "stock", "drinks", "recipes", "bar", "any-brand"].map((queryKey) =>
      queryClient.invalidateQueries({ queryKey: [queryKey] }),
    ),
  );
}

/** Adds to the shelf. Several taps can be under way, so each request keeps its own key until it has an outcome. */
export function useAddToShelf(bar: string) {
  const queryClient = useQueryClient();
  const habits = useHabits();
  const keys = useRef(new Map<string, string>());
  const path = { bar };
  const undo = async (key: string) => {
    const call = undoShelfAddition({ path, body: { idempotency_key: key } });
    await unwrap(call);
    recordLogIndex(bar, (await call).response?.headers.get("BiteByte-Index"));
    await refreshMenuAndStock(queryClient);
  };
  return useMutation({
    mutationFn: async (body: Pick<ShelfAdditionRequest, "items" | "mode">): Promise<Addition> => {
      const request = JSON.stringify(body);
      const key = keys.current.get(request) ?? createIdempotencyKey();
      keys.current.set(request, key);
      const call = addToShelf({ path, headers: { "Idempotency-Key": key }, body: { ...body, ...habits() } });
      const { items } = await unwrap(call).catch((error: unknown) => {
        if (isFinalRefusal(error)) keys.current.delete(request);
        throw error;
      });
      keys.current.delete(request);
      recordLogIndex(bar, (await call).response?.headers.get("BiteByte-Index"));
      return { items, text: summarize(items), undo: () => undo(key) };
    },
    onSettled: () => refreshMenuAndStock(queryClient),
  });
}

function describeStock(stock: ShelfStockAnswer | null, pack: Pack | null): string {
  if (!stock?.in_stock) return "0";
  const { available } = stock;
  if (available === null) return t`In stock`;
  const isInPacks = pack !== null && available.base_unit !== "mg";
  return (isInPacks && describePacks(available.base / pack.size_base, pack)) || formatRounded(available);
}

/** Describes the stock before and after, as in "6 eggs → 18 eggs". */
export function describeChange({ before, after, pack }: AddedItemAnswer): string {
  return `${describeStock(before, pack)} → ${describeStock(after, pack)}`;
}

/** Says what was assumed, or that no amount was recorded. Empty if there is nothing to check. */
export function describeDoubt({ assumed, recorded, after, pack }: AddedItemAnswer): string {
  if (!recorded) return after.available === null ? t`Not tracked` : t`No amount was recorded`;
  if (assumed === null) return "";
  const { unit, holds } = assumed;
  const one = formatQuantity({ amount: "1", unit });
  const size = describeStock({ in_stock: true, available: holds }, unit === "pack" ? pack : null);
  return t`Assumed: ${one} = ${size}`;
}

export function summarize(items: readonly AddedItemAnswer[]): string {
  const [only] = items;
  if (only === undefined || items.length > 1)
    return plural(items.length, { one: "# item updated.", other: "# items updated." });
  return [`${only.name}: ${describeChange(only)}`, describeDoubt(only)].filter(Boolean).join(" · ");
}
