import { useQuery, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { askedBar, takeMenu } from "~/early/menu";
import { getMenu, listBars } from "~/lib/first-calls";
import type { MenuAnswer, MenuProductAnswer } from "~/client/types.gen";
import { collectPages, unwrap } from "~/lib/api";
import { useLive } from "~/lib/live";
import { refreshQueries } from "~/lib/refresh-queries";

export type Menu = MenuAnswer;
export type Drink = MenuProductAnswer;

const NOTHING: readonly string[] = [];
const BAR_PAGES_MAX = 5; // 500 bars; a longer list wants a search of its own.

export function useBars() {
  return useQuery({
    queryKey: ["bars"],
    queryFn: () => collectPages((cursor) => unwrap(listBars({ query: { limit: 100, cursor } })), BAR_PAGES_MAX),
    meta: { isPublic: true, isKept: true },
  });
}

/** By bar, the position of the last news from its stream. An answer may not be older than the news that
 * it was asked for: nodes say what happened a moment before their lists have it. */
const newsIndexes = new Map<string, number>();

export function notOlderThanNews(bar: string): { "BiteByte-Min-Index"?: string } {
  const index = newsIndexes.get(bar);
  return index === undefined ? {} : { "BiteByte-Min-Index": String(index) };
}

export const menuOptions = (bar: string) => ({
  queryKey: ["menu", bar],
  queryFn: async () => (await takeMenu(bar)) ?? unwrap(getMenu({ path: { bar }, headers: notOlderThanNews(bar) })),
  meta: { isPublic: true, isKept: true },
});

const EARLY_WAIT_MS_MAX = 150; // Longer than that, a page that says "loading" is better than an empty one.

/** Waits a moment for the menu that `main.ts` has asked for, so that the page is drawn once, with it. */
export async function awaitEarlyMenu(queryClient: QueryClient): Promise<void> {
  const bar = askedBar();
  if (bar === undefined) return;
  const late = new Promise((resolve) => void setTimeout(resolve, EARLY_WAIT_MS_MAX));
  await Promise.race([queryClient.prefetchQuery(menuOptions(bar)), late]);
}

/** What is in a drink, by the menu as it was last seen; nothing while that is not known. */
export function useIngredientsOf(bar: string, productId: string): readonly string[] {
  const { data } = useQuery({ ...menuOptions(bar), staleTime: Number.POSITIVE_INFINITY });
  return data?.sections.flatMap(({ products }) => products).find(({ id }) => id === productId)?.ingredients ?? NOTHING;
}

/** The bar's menu, kept true by its live stream. */
export function useMenu(bar: string) {
  const queryClient = useQueryClient();
  const { queryKey } = menuOptions(bar);
  const refresh = () => void refreshQueries(queryClient, queryKey);
  useLive(`/api/v1/bars/${encodeURIComponent(bar)}/events`, {
    onEvent: ({ kind, data }) => {
      if (!kind.startsWith("menu.") && !kind.startsWith("stock.")) return;
      if (typeof data.index === "number") newsIndexes.set(bar, data.index);
      refresh();
    },
    onResync: (index) => {
      // What was known may be of a cluster that this one has replaced.
      if (index === undefined) newsIndexes.delete(bar);
      else newsIndexes.set(bar, index);
      refresh();
    },
  });
  return useQuery({
    ...menuOptions(bar),
    refetchInterval: 60_000, // The stream is the news; this is for a stream that is silent.
  });
}
