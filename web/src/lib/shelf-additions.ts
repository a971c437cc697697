import { plural, t } from "@lingui/core/macro";
import { useMutation, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import { addToShelf, undoShelfAddition } from "~/client/sdk.gen";
import type { AddedItemAnswer, ShelfAdditionRequest, ShelfStockAnswer } from "~/client/types.gen";
import { unwrapWrite } from "~/lib/bar-news";
import { isFinalRefusal } from "~/lib/failure";
import { createIdempotencyKey } from "~/lib/idempotency";
import { matchLanguage, useLanguage } from "~/lib/language";
import { joinNames } from "~/lib/lists";
import { formatRounded, nameUnit } from "~/lib/quantity";
import { useRecipeUnit } from "~/lib/recipe-unit";
import { asSold } from "~/lib/recipe-words";
import { describePacks, useLastStockLevels, type Level, type Pack } from "~/lib/stock-levels";

const DRINKS_NAMED_MAX = 3;

export type ShelfItem = ShelfAdditionRequest["items"][number];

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
    ["menu", "stock", "drinks", "recipes", "bar"].map((queryKey) =>
      queryClient.invalidateQueries({ queryKey: [queryKey] }),
    ),
  );
}

/** `useMutation` for a change that can affect both ingredients and drinks. */
export function useShelfMutation<T, V = void>(mutationFn: (variables: V) => Promise<T>) {
  const queryClient = useQueryClient();
  return useMutation({ mutationFn, onSettled: () => refreshMenuAndStock(queryClient) });
}

/** Returns a function that undoes the addition with this idempotency key. */
export function useUndoAddition(bar: string) {
  const queryClient = useQueryClient();
  return async (key: string) => {
    await unwrapWrite(bar, undoShelfAddition({ path: { bar }, body: { idempotency_key: key } }));
    await refreshMenuAndStock(queryClient);
  };
}

interface Adding extends Pick<ShelfAdditionRequest, "items" | "mode" | "only_assumed"> {
  /** The idempotency key, if several devices share one. */
  key?: string | undefined;
}

/** Adds to the shelf. Several taps can be under way, so each request keeps its own key until it has an outcome. */
export function useAddToShelf(bar: string) {
  const habits = useHabits();
  const keys = useRef(new Map<string, string>());
  const path = { bar };
  const undo = useUndoAddition(bar);
  return useShelfMutation(async ({ key: sharedKey, ...body }: Adding): Promise<Addition> => {
    const request = JSON.stringify(body);
    const key = sharedKey ?? keys.current.get(request) ?? createIdempotencyKey();
    keys.current.set(request, key);
    const call = addToShelf({ path, headers: { "Idempotency-Key": key }, body: { ...body, ...habits() } });
    const { items } = await unwrapWrite(bar, call).catch((error: unknown) => {
      if (isFinalRefusal(error)) keys.current.delete(request);
      throw error;
    });
    keys.current.delete(request);
    const names = joinNames(items.map(({ name }) => name));
    const text = body.mode === "to_buy" ? t`On your shopping list: ${names}` : summarize(items);
    return { items, text, undo: () => undo(key) };
  });
}

function describeStock(stock: ShelfStockAnswer | null, pack: Pack | null): string {
  if (!stock?.in_stock) return "0";
  const { available } = stock;
  if (available === null) return t`In stock`;
  const isInPacks = pack !== null && available.base_unit !== "mg";
  return (isInPacks && describePacks(available.base / pack.size_base, pack)) || formatRounded(available);
}

/** Describes the stock before and after, as in "6 eggs → 18 eggs", or once if the words are the same. */
export function describeChange({ before, after, pack }: AddedItemAnswer): string {
  const [from, to] = [describeStock(before, pack), describeStock(after, pack)];
  return from === to ? to : `${from} → ${to}`;
}

/** Says what was assumed, or that no amount was recorded. Empty if there is nothing to check. */
export function describeDoubt({ assumed, recorded, after, pack }: AddedItemAnswer): string {
  if (!recorded) return after.available === null ? t`Not tracked` : t`No amount was recorded`;
  if (assumed === null) return "";
  const { unit, holds } = assumed;
  const size = describeStock(
    { in_stock: true, available: { ...holds, ...asSold(holds) } },
    unit === "pack" ? pack : null,
  );
  return t`Assumed: ${size} per ${{ pack: nameUnit(unit, 1) }}`;
}

/** Names the drinks that use an ingredient. */
export function describeUse(level: Level | undefined): string {
  if (level === undefined) return "";
  const names = joinNames(level.drinks, DRINKS_NAMED_MAX, level.drink_count);
  return level.drink_count === 0 ? t`Not in any drink yet` : t`Used in ${names}`;
}

/** Returns a function that summarises an addition and, for a single item, names the drinks that use it. */
export function useDescribeAddition(bar: string) {
  const levels = useLastStockLevels(bar).data;
  return ({ text, items }: Addition) => {
    const level = levels?.find(({ ingredient_id: id }) => id === items[0]?.ingredient_id);
    return items.length === 1 && level?.drink_count ? `${text} · ${describeUse(level)}` : text;
  };
}

function summarize(items: readonly AddedItemAnswer[]): string {
  const [only] = items;
  if (only === undefined || items.length > 1)
    return plural(items.length, { one: "# item updated.", other: "# items updated." });
  return [`${only.name}: ${describeChange(only)}`, describeDoubt(only)].filter(Boolean).join(" · ");
}
