import { plural, t } from "@lingui/core/macro";
import { useCallback, useEffect, useMemo } from "react";
import { Button } from "~/components/button";
import { EmptyState, Notice } from "~/components/states";
import { allergyWarning, type Allergen } from "~/lib/allergens";
import { keepTypedDiet, typedDiet } from "~/lib/avoided";
import { joinNames } from "~/lib/lists";
import { useAllergies } from "~/lib/session";
import type { MenuTranslator } from "~/lib/translations";
import type { Drink, Menu } from "./api";
import { countFilters, type Search, type Sections } from "./search";
import { isNegated, mentionsAllergy } from "./search-here";
import { FoldedDrinks, splitSoldOut } from "./sold-out";
import { useFound } from "./use-found";
import { DrinkList, type DrawRow } from "./drink-list";

export { SoldOut } from "./sold-out";

const UNFOLDED_MAX = 6; // Someone who asks for a sold-out drink by name sees it at once.

const quoted = (words: readonly string[] = []) => joinNames(words.map((word) => `“${word}”`));

interface FoundProps {
  bar: string;
  menu: Menu;
  /** The drinks that the whole menu lists. */
  tonight: Sections;
  search: Search;
  /** The guest has stopped typing, so "no nut" will not become "no nutmeg". */
  isFinished: boolean;
  row: DrawRow;
  translator: MenuTranslator;
  onOpen(drink: Drink): void;
  /** Called with the number of matching drinks. */
  onCount(count: number): void;
  /** Called when the words avoid something, so that the filters show what was understood. */
  onFilters(areOpen: true): void;
  onShowAll(): void;
}

/** Shows the search results, or suggestions if there are none. */
export default function Found({
  bar,
  menu,
  tonight,
  search,
  isFinished,
  row: plainRow,
  translator,
  onOpen,
  onCount,
  onFilters,
  onShowAll,
}: FoundProps) {
  const { drinks, hidden, undeclaredCount, isLooking, isUnreachable, understood, isAvoiding, named } = useFound(
    bar,
    menu,
    search,
  );
  const own = useAllergies();
  const marks = [...own, ...(named ?? [])].join(); // A string, so that an unchanged reading redraws no rows.
  const marked = useMemo(() => marks.split(",").filter(Boolean), [marks]);
  const row = useCallback<DrawRow>((drink, isNear) => plainRow(drink, isNear, marked), [plainRow, marked]);
  const { words } = search;
  const count = drinks.length;
  const [listed, soldOut] = useMemo(() => {
    const isFew = words.trim() !== "" && drinks.length <= UNFOLDED_MAX;
    if (menu.bar.kind !== "home" || isFew) return [drinks, []];
    const [tonights, others] = splitSoldOut(drinks, tonight);
    // The first scan's menu may lack a drink that the server has found.
    return [[...tonights, ...others.filter((drink) => drink.available)], others.filter((drink) => !drink.available)];
  }, [drinks, words, menu, tonight]);
  useEffect(() => onCount(count), [count, onCount]);
  useEffect(() => {
    if (isAvoiding || mentionsAllergy(words)) onFilters(true);
  }, [isAvoiding, words, onFilters]);
  useEffect(() => {
    if (understood === undefined) return;
    typedDiet.set({ without: understood.without as Allergen[], isAlcoholFree: understood.alcohol_free });
    if (isFinished) keepTypedDiet();
  }, [understood, isFinished]);
  const unchecked = quoted(understood?.unchecked);
  const ignored = quoted(understood?.ignored);
  const ingredients = quoted(understood?.without_ingredients);
  const whomToAsk = menu.bar.kind === "home" ? t`Ask your host.` : t`Ask the staff.`;
  const needsServer = isUnreachable && isNegated(search);
  const name = hidden ? translator.nameOf(hidden).text : "";
  const reason =
    (hidden && allergyWarning(hidden, [...search.without, ...(understood?.without ?? [])])) ||
    (hidden?.abv_permille ? t`Contains alcohol` : t`May contain alcohol`);
  return (
    <>
      {hidden && !drinks.includes(hidden) && (
        <Notice tone="warn">
          <p>{t`${name} is hidden: ${reason}`}</p>
          <Button onClick={() => onOpen(hidden)}>{t`Open ${name}`}</Button>
        </Notice>
      )}
      {unchecked !== "" && (
        <Notice tone="warn">
          <p>
            {t`We can’t check drinks for ${unchecked}.`} {whomToAsk}
          </p>
        </Notice>
      )}
      {ignored !== "" && (
        <Notice tone={isAvoiding ? "warn" : "plain"}>
          <p>
            {t`These results ignore ${ignored}.`} {isAvoiding && whomToAsk}
          </p>
        </Notice>
      )}
      {ingredients !== "" && (
        <Notice tone="warn">
          <p>
            {t`We only checked ingredient names for ${ingredients}. Drinks may still contain it.`} {whomToAsk}
          </p>
        </Notice>
      )}
      {undeclaredCount > 0 && (
        <Notice tone="plain">
          <p>
            {plural(undeclaredCount, {
              one: "# drink is hidden because its allergens are not declared.",
              other: "# drinks are hidden because their allergens are not declared.",
            })}{" "}
            {whomToAsk}
          </p>
        </Notice>
      )}
      {count > 0 || isLooking ? (
        <>
          <DrinkList edition={JSON.stringify(search)} drinks={listed} row={row} isFirst label={t`Search results`} />
          <FoldedDrinks drinks={soldOut} row={row} />
        </>
      ) : (
        <EmptyState title={t`No drinks found`} action={<Button onClick={onShowAll}>{t`Show full menu`}</Button>}>
          <p>
            {needsServer
              ? t`This search needs a connection. Use the filters instead.`
              : isAvoiding || countFilters(search) > 0
                ? t`No drinks match your filters.`
                : t`No drinks or ingredients match “${words}”.`}
          </p>
        </EmptyState>
      )}
    </>
  );
}
