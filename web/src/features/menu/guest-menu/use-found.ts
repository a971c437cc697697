import { useMemo } from "react";
import { ALLERGENS } from "~/lib/allergens";
import type { Menu } from "./api";
import type { Search } from "./search";
import { avoidsSomething, understoodIn, useMenuSearch } from "./search-api";
import { countUndeclared, fits, isNegated, searchLocally } from "./search-here";

/** Returns the drinks that the server finds for the words, or that the page finds without it. */
export function useFound(bar: string, menu: Menu, search: Search) {
  const { sections } = menu;
  const answer = useMenuSearch(bar, search, false);
  const understood = understoodIn(answer);
  const isAvoiding = understood !== undefined && avoidsSomething(understood);
  const isUnreachable = answer.isError || answer.isPaused;
  const hasWords = search.words.trim() !== "";
  // The previous results stay while the next ones load, unless they may have what the guest avoids.
  const isOutdated = answer.isPlaceholderData && (answer.isPaused || !hasWords || isNegated(search));
  const found = answer.isError || isOutdated ? undefined : answer.data;
  const drinks = useMemo(() => {
    if (found === undefined) return searchLocally(menu, search);
    // Prefer the menu's copy of each drink, because its availability is more current.
    const byId = new Map(menu.sections.flatMap(({ products }) => products.map((drink) => [drink.id, drink])));
    const ranked = found.items.map((drink) => byId.get(drink.id) ?? drink).filter((drink) => fits(drink, search));
    if (!hasWords) return [...new Set([...searchLocally(menu, search), ...ranked])];
    const isCutOff = found.total > found.items.length && understood !== undefined && !isAvoiding;
    return isCutOff ? [...new Set([...ranked, ...searchLocally(menu, search)])] : ranked;
  }, [found, menu, search, hasWords, understood, isAvoiding]);
  const undeclaredCount = found?.undeclared_count ?? countUndeclared(menu, search);
  const isLooking = answer.isFetching;
  // Only the server knows which allergens the words name. Without its reading, they may name any.
  const isUnread = understood === undefined && !isLooking && hasWords;
  const named = isUnread ? ALLERGENS : (understood ?? answer.data?.understood)?.allergens;
  const hiddenId = understood && answer.data?.hidden_product_id;
  const hidden = hiddenId ? sections.flatMap(({ products }) => products).find(({ id }) => id === hiddenId) : undefined;
  return { drinks, hidden, undeclaredCount, isLooking, isUnreachable, understood, isAvoiding, named };
}
