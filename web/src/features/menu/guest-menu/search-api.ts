import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { searchMenu } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import { menuOptions, notOlderThanNews } from "./api";
import { isWholeMenu, type Search } from "./search";

const FOUND_SHOWN_MAX = 200; // One page of the search; whoever finds more adds a word.

/** What the node finds, the best first, with the values that it can be narrowed down by. Asked for as
 * long as there is a search, or somebody looks at the filters. */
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
    retry: false, // The menu that is here answers meanwhile.
    meta: { isPublic: true },
  });
}
