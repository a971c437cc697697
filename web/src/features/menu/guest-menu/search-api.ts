import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { searchMenu } from "~/client/sdk.gen";
import type { UnderstoodAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { menuOptions, notOlderThanNews } from "./api";
import { isWholeMenu, type Search } from "./search";

const FOUND_SHOWN_MAX = 200; // The API's largest page. Beyond it, the page adds its own literal matches.

/**
 * Runs the search on the server, which returns ranked drinks and facets. The query is enabled while there is a search
 * or the filters are open.
 */
export function useMenuSearch(bar: string, search: Search, isChoosing: boolean) {
  const { words, tags, without, isAlcoholFree, isAvailable } = search;
  return useQuery({
    queryKey: [...menuOptions(bar).queryKey, "search", search],
    queryFn: ({ signal }) =>
      unwrap(
        searchMenu({
          path: { bar },
          headers: notOlderThanNews(bar),
          signal,
          query: {
            q: words,
            tag: [...tags],
            without: [...without],
            alcohol_free: isAlcoholFree,
            available: isAvailable,
            limit: FOUND_SHOWN_MAX,
          },
        }),
      ),
    enabled: isChoosing || !isWholeMenu(search),
    placeholderData: keepPreviousData,
    retry: false, // The local search provides results instead.
    meta: { isPublic: true },
  });
}

/** Returns how the server has read the words of this very search, if it has answered. */
export function understoodIn({ data, isPlaceholderData, isError }: ReturnType<typeof useMenuSearch>) {
  return isPlaceholderData || isError ? undefined : data?.understood;
}

export function avoidsSomething({ without, alcohol_free, without_ingredients, unchecked }: UnderstoodAnswer): boolean {
  return alcohol_free || without.length + without_ingredients.length + unchecked.length > 0;
}
