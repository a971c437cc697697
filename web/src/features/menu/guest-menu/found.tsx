import { plural, t } from "@lingui/core/macro";
import { useEffect } from "react";
import { Button } from "~/components/button";
import { EmptyState, Notice } from "~/components/states";
import type { Menu } from "./api";
import { countFilters, type Search } from "./search";
import { useFound } from "./use-found";
import { DrinkList, type DrawRow } from "./drink-list";

export { prepareSearch } from "./search-texts";

interface FoundProps {
  bar: string;
  menu: Menu;
  search: Search;
  row: DrawRow;
  /** Called with the number of matching drinks. */
  onCount(count: number): void;
  onShowAll(): void;
}

/** Shows the search results, or suggestions if there are none. */
export default function Found({ bar, menu, search, row, onCount, onShowAll }: FoundProps) {
  const { drinks, undeclaredCount, isLooking } = useFound(bar, menu, search);
  const { words } = search;
  const count = drinks.length;
  useEffect(() => onCount(count), [count, onCount]);
  return (
    <>
      {undeclaredCount > 0 && (
        <Notice tone="plain">
          <p>
            {plural(undeclaredCount, {
              one: "# drink is hidden because its allergens are not declared.",
              other: "# drinks are hidden because their allergens are not declared.",
            })}{" "}
            {menu.bar.kind === "home" ? t`Ask your host.` : t`Ask the staff.`}
          </p>
        </Notice>
      )}
      {count > 0 || isLooking ? (
        <DrinkList edition={JSON.stringify(search)} drinks={drinks} row={row} isFirst label={t`Search results`} />
      ) : (
        <EmptyState title={t`No drinks found`} action={<Button onClick={onShowAll}>{t`Show full menu`}</Button>}>
          <p>
            {countFilters(search) > 0
              ? t`No drinks match your filters.`
              : t`No drinks or ingredients match “${words}”.`}
          </p>
        </EmptyState>
      )}
    </>
  );
}
