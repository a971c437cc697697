import { useMemo } from "react";
import type { Drink, Menu } from "./api";
import type { Search } from "./search";
import { useMenuSearch } from "./search-api";
import { countUndeclared, fits, isNegated, searchHere, withAnswer } from "./search-here";
import { otherNamesOf } from "./search-texts";

const NOTHING: readonly Drink[] = [];

/** What fits the search: at once what the menu here says, then also what only the node finds. */
export function useFound(bar: string, menu: Menu, search: Search) {
  const { sections } = menu;
  const otherNames = otherNamesOf(menu);
  const answer = useMenuSearch(bar, search, false);
  const here = useMemo(() => searchHere(sections, search, otherNames), [sections, search, otherNames]);
  // Until the node has answered, what was found to the letter; the last answer if that is nothing.
  const takesLast = here.length === 0 && !isNegated(search);
  const isAnswered = answer.data !== undefined && !answer.isError && (!answer.isPlaceholderData || takesLast);
  const answered = isAnswered ? answer.data.items : NOTHING;
  const drinks = useMemo(() => {
    // What can be had is news, and the menu hears it first.
    const byId = new Map(sections.flatMap(({ products }) => products.map((drink) => [drink.id, drink])));
    return withAnswer(
      here,
      answered.map((drink) => byId.get(drink.id) ?? drink).filter((drink) => fits(drink, search)),
    );
  }, [here, answered, sections, search]);
  const counted = answer.isPlaceholderData || answer.isError ? undefined : answer.data?.undeclared_count;
  const undeclaredCount = useMemo(
    () => counted ?? countUndeclared(sections, search, otherNames),
    [counted, sections, search, otherNames],
  );
  return { drinks, undeclaredCount, isLooking: answer.isFetching };
}
