import { t } from "@lingui/core/macro";
import {
  lazy,
  startTransition,
  Suspense,
  useCallback,
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
  type ComponentType,
  type ReactNode,
} from "react";
import { useDocumentTitle } from "~/components/page";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { Button } from "~/components/button";
import type { RequestedChoices } from "~/lib/choices";
import { useAllergies } from "~/lib/session";
import { menuTranslator } from "~/lib/translations";
import type { Drink, useMenu } from "./api";
import { DrinkRow, type InCartProps } from "./drink-row";
import {
  countDrinks,
  countFilters,
  isWholeMenu,
  unexpectedlyAlcoholic,
  WHOLE_MENU,
  type Search,
  type Sections,
} from "./search";
import { useFavouritesFirst } from "./favourites";
import { Hero } from "./hero";
import { SearchField } from "./search-field";
import { SectionNav } from "./section-nav";
import { useTonight } from "./tonight";
import { useOpenDrink } from "./use-open-drink";
import { useSearch } from "./use-search";
import { useTopOnSearch } from "./use-top-on-search";
import { WholeMenu } from "./whole-menu";
import styles from "./menu.module.css";

interface MenuViewProps {
  bar: string;
  menu: ReturnType<typeof useMenu>;
  tableName: string | undefined;
  hasUnconfirmedOrder: boolean;
  notice: ReactNode;
  /**
   * Shows a drink's quantity in the cart, or a plus sign. It subscribes to the cart itself, so that a change renders
   * only one row of a long menu.
   */
  InCart: ComponentType<InCartProps>;
  onAdd(drink: Drink, quantity: number, note: string, choices?: RequestedChoices): void;
}

const loadSheet = () => import("./drink-sheet");
const loadFound = () => import("./found");
const DrinkSheet = lazy(loadSheet);
const Found = lazy(loadFound);
const Filters = lazy(() => import("./filters"));
const SoldOut = lazy(async () => ({ default: (await loadFound()).SoldOut }));
const NO_SECTIONS: Sections = [];
const PRELOAD_DELAY_MS = 500; // After the first paint, but before a guest is likely to tap a drink.

/** The menu of a bar: sections, search, and a sheet for each drink. */
export function MenuView({ bar, menu, tableName, hasUnconfirmedOrder, notice, InCart, onAdd }: MenuViewProps) {
  const { search: typed, setWords, setSearch } = useSearch(bar);
  const search = useDeferredValue(typed); // Update the filter controls before the list.
  const top = useTopOnSearch(search);
  const field = useRef<HTMLInputElement>(null);
  const [finishedWords, setFinishedWords] = useState("");
  const [isChoosing, setIsChoosing] = useState(false);
  const { openId, openDrink, closeDrink } = useOpenDrink();
  const sections = menu.data?.sections ?? NO_SECTIONS;
  const tonight = useTonight(sections, menu.data?.bar.kind === "home");
  const shown = useFavouritesFirst(tonight);
  const [foundCount, setFoundCount] = useState<number | null>(null);
  const open = useMemo(
    () => sections.flatMap(({ products }) => products).find(({ id }) => id === openId),
    [sections, openId],
  );
  const addOne = useCallback((drink: Drink) => onAdd(drink, 1, ""), [onAdd]);
  const barId = menu.data?.bar.id ?? "";
  // A change of stock keeps the translator, so that it redraws only the rows that it affects.
  const { bar: about, ingredient_translations: texts, summary_translations: kinds } = menu.data ?? {};
  const words = useMemo(
    () => menuTranslator(about && { bar: about, ingredient_translations: texts ?? [], summary_translations: kinds }),
    [about, texts, kinds],
  );
  const avoided = useAllergies();
  // A string, so that an unchanged result redraws no rows.
  const alcoholicIds = useMemo(() => unexpectedlyAlcoholic(sections).join(), [sections]);
  const row = useCallback(
    (drink: Drink, isNear: boolean, marked = avoided) => (
      <DrinkRow
        key={drink.id}
        barId={barId}
        drink={drink}
        InCart={InCart}
        words={words}
        isNear={isNear}
        avoided={marked}
        warnsOfAlcohol={alcoholicIds.includes(drink.id)}
        onOpen={openDrink}
        onAdd={addOne}
      />
    ),
    [barId, InCart, words, avoided, alcoholicIds, openDrink, addOne],
  );
  useEffect(() => {
    if (barId === "") return undefined;
    // A failed preload is retried on first use.
    const timer = setTimeout(() => void Promise.allSettled([loadFound(), loadSheet()]), PRELOAD_DELAY_MS);
    return () => clearTimeout(timer);
  }, [barId]);
  useDocumentTitle(menu.data?.bar.name ?? t`Menu`);

  if (menu.isPending)
    return (
      <div className={styles.loading}>
        <Skeleton rows={7} label={t`Loading menu`} />
      </div>
    );
  if (menu.data === undefined) return <ErrorState error={menu.error} onRetry={() => void menu.refetch()} />;
  const { name } = menu.data.bar;
  const total = countDrinks(sections);
  if (total === 0) {
    return (
      <EmptyState title={t`${name} is still setting up`}>
        <p>{t`There’s nothing on the menu yet. Drinks will appear here as they’re added.`}</p>
      </EmptyState>
    );
  }
  const isWhole = isWholeMenu(search);
  const filterCount = countFilters(typed);
  const change = (next: Search) => {
    if (field.current !== null && next.words !== typed.words) field.current.value = next.words;
    setSearch(next);
  };

  return (
    <>
      <Hero
        menu={menu.data}
        drinkCount={countDrinks(tonight)}
        tableName={tableName}
        hasUnconfirmedOrder={hasUnconfirmedOrder}
        notice={notice}
      />
      <div ref={top} className={styles.layout}>
        <div className={styles.tools}>
          <div className={styles.looking}>
            <SearchField
              ref={field}
              initialWords={typed.words}
              onWords={(now) => startTransition(() => setWords(now))}
              onFinish={setFinishedWords}
            />
            <Button aria-expanded={isChoosing} aria-controls="menu-filters" onClick={() => setIsChoosing(!isChoosing)}>
              {filterCount > 0 ? t`Filter (${filterCount})` : t`Filter`}
            </Button>
          </div>
          {isChoosing && (
            <Suspense>
              <Filters bar={bar} menu={menu.data} search={typed} onChange={change} />
            </Suspense>
          )}
          {isWhole && <SectionNav sections={shown} words={words} />}
          <p role="status" className={isWhole ? "visually-hidden" : styles.found}>
            {isWhole || foundCount === null ? "" : t`${foundCount} of ${total} drinks`}
          </p>
        </div>
        <div>
          <Suspense>
            {!isWhole && (
              <Found
                bar={bar}
                menu={menu.data}
                tonight={tonight}
                search={search}
                isFinished={search.words === finishedWords}
                row={row}
                translator={words}
                onOpen={openDrink}
                onCount={setFoundCount}
                onFilters={setIsChoosing}
                onShowAll={() => change(WHOLE_MENU)}
              />
            )}
          </Suspense>
          <div className={isWhole ? undefined : styles.away}>
            <WholeMenu sections={shown} words={words} row={row} />
            <Suspense>
              {countDrinks(tonight) < total && <SoldOut menu={menu.data} tonight={tonight} row={row} />}
            </Suspense>
          </div>
        </div>
      </div>
      <Suspense>
        {open !== undefined && (
          <DrinkSheet barId={barId} drink={open} words={words} onAdd={onAdd} onClose={closeDrink} />
        )}
      </Suspense>
    </>
  );
}
