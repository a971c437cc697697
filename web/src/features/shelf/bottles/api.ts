import { keepPreviousData, useMutation, useQuery } from "@tanstack/react-query";
import {
  addClassics,
  getIngredient,
  getShelf,
  listIngredients,
  listProducts,
  readBottleList,
  searchShelf,
  updateBar,
  updateIngredient,
} from "~/client/sdk.gen";
import type { ClassicRequest } from "~/client/types.gen";
import { statedQuery, type Stated } from "~/lib/imports/mapping";
import { unwrap } from "~/lib/api";
import { unwrapWrite } from "~/lib/bar-news";
import { matchLanguage, useLanguage } from "~/lib/language";
import { ApiProblem, describeError } from "~/lib/problem";
import { useRefreshOn } from "~/lib/refresh-on";
import { useIsOwner } from "~/lib/session";
import { useHabits, useShelfMutation } from "~/lib/shelf-additions";
import { levelsQuery, useLastStockLevels } from "~/lib/stock-levels";

/** Loads the library, matched against the bar's stock, for an owner. The previous result stays visible while it loads. */
export function useShelf(bar: string) {
  const query = { language: matchLanguage([useLanguage()]) };
  useRefreshOn(bar, /^(menu\.|stock\.(?!changed))/, ["stock", bar, "shelf"]);
  return useQuery({
    queryKey: ["stock", bar, "shelf", query],
    queryFn: ({ signal }) => unwrap(getShelf({ path: { bar }, query, signal })),
    enabled: useIsOwner(bar),
    placeholderData: keepPreviousData,
  });
}

/** Looks up a typed name. The previous result stays visible while it loads. */
export function useShelfSearch(bar: string, find: string) {
  return useQuery({
    queryKey: ["stock", bar, "shelf", "search", find],
    queryFn: ({ signal }) => unwrap(searchShelf({ path: { bar }, query: { find }, signal })),
    enabled: find !== "",
    placeholderData: keepPreviousData,
    gcTime: 0, // Otherwise every keystroke would add an entry.
  });
}

export function useClassicRecipe(bar: string, id: string) {
  const language = matchLanguage([useLanguage()]);
  return useQuery({
    queryKey: ["stock", bar, "classic", id, language],
    queryFn: async () => (await unwrap(getShelf({ path: { bar }, query: { recipe: id, language } }))).recipe,
  });
}

/** Whether the bar has no drinks at all. The levels usually settle that without loading the menu. */
export function useIsMenuEmpty(bar: string): boolean {
  const isUnused = useLastStockLevels(bar).data?.every(({ drink_count: count }) => count === 0) === true;
  useRefreshOn(bar, /^menu\./, levelsQuery(bar, false).queryKey, isUnused ? {} : { topic: null });
  const { data } = useQuery({
    queryKey: ["drinks", bar, "count"],
    queryFn: async () => (await unwrap(listProducts({ path: { bar } }))).items.length,
    enabled: isUnused,
  });
  return isUnused && data === 0;
}

export interface FoundKinds {
  found: readonly string[] | null;
  isUncertain: boolean;
  /** Returns the search text if it is certainly the name of a bottle of this kind. */
  ownName(id: string): string | undefined;
  /** Whether the search names a bottle of uncertain kind. Adding that bottle requires its ABV. */
  isDoubtful: boolean;
  /** The name of the bar's ingredient that adding the search text would restock. */
  addsTo: string | null;
}

/** The ids of the kinds that match a search, best first; null without a search. */
export function useFoundKinds(bar: string, text: string): FoundKinds {
  const sought = text.trim();
  const { data, isPlaceholderData } = useShelfSearch(bar, sought);
  if (sought === "" || data === undefined || (isPlaceholderData && data.found.length === 0))
    return { found: null, isUncertain: false, ownName: () => undefined, isDoubtful: false, addsTo: null };
  const { found, found_uncertain: isUncertain, found_bottle: bottle } = data;
  const ownName = (id: string) => (id === bottle && !isUncertain ? sought : undefined);
  return {
    found,
    isUncertain,
    ownName,
    isDoubtful: isUncertain && bottle !== null,
    addsTo: data.found_ingredient,
  };
}

/** Sends a list of bottles and gets back their kinds. Nothing changes yet. */
export function useReadList(bar: string) {
  const headers = { "Content-Type": "application/octet-stream" };
  return useMutation({
    mutationFn: ({ list, stated, confirm = [] }: { list: Blob; stated: Stated; confirm?: number[] }) =>
      unwrap(
        readBottleList({
          path: { bar },
          query: { ...statedQuery(stated), confirm },
          body: list as never,
          bodySerializer: null,
          headers,
        }),
      ),
  });
}

/** The ingredient that has this barcode, if any. A code with a wrong check digit is refused. */
export function useBarcodeHolder(bar: string) {
  return useMutation({
    mutationFn: async (barcode: string) =>
      (await unwrap(listIngredients({ path: { bar }, query: { barcode } }))).items[0] ?? null,
  });
}

export async function addBarcode(ingredient_id: string, barcode: string): Promise<void> {
  const path = { ingredient_id };
  const { barcodes, version } = await unwrap(getIngredient({ path, query: { consistency: "linearizable" } }));
  await unwrap(
    updateIngredient({ path, headers: { "If-Match": `"${version}"` }, body: { barcodes: [...barcodes, barcode] } }),
  );
}

/** Puts classics on the menu. Safe to repeat. */
export function useAddClassics(bar: string) {
  const habits = useHabits();
  const path = { bar };
  return useShelfMutation(async ({ drinks, startsParty }: { drinks: ClassicRequest[]; startsParty: boolean }) => {
    if (startsParty) await unwrap(updateBar({ path, body: { party_mode: true } }));
    await unwrapWrite(bar, addClassics({ path, body: { drinks, ...habits() } }));
  });
}

/** Describes a failed save. A price error quotes the typed price, because the server gives only its index. */
export function describeFailure(error: unknown, drinks: readonly ClassicRequest[] = []): string {
  if (error instanceof ApiProblem)
    for (const [place, { price }] of drinks.entries()) {
      const message = error.messageAt(`/drinks/${place}/price`);
      if (message !== undefined) return `“${price ?? ""}”: ${message}`;
    }
  return describeError(error);
}
