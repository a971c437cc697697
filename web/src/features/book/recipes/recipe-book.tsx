import { plural, t } from "@lingui/core/macro";
import { useDeferredValue, useEffect, useMemo, useState } from "react";
import type { ShelfAnswer } from "~/client/types.gen";
import { FilterBar, Search } from "~/components/staff/filter-bar";
import { Hint, Loaded } from "~/components/staff/section";
import { usePageState } from "~/lib/use-page-state";
import { AddDrinks } from "./add-drinks";
import { useBook, useMadeDrinks, useNotes, type Book } from "./book-api";
import { Chapters, type Chapter } from "./book-chapters";
import { Filters } from "./book-filters";
import { bookParts, filterBook, NO_FILTERS, prepareSearch, searchBook } from "./book-search";
import { BookSheet, type PourSheet } from "./book-sheet";
import { useBookEntries } from "./use-book-entries";

interface RecipeBookProps {
  bar: string;
  /** Null for bartenders, who see only the bar's own drinks. */
  shelf: ShelfAnswer | null;
  PourSheet: PourSheet;
  onDone(): void;
}

/** The bar's drinks by menu section, then the classics that it could add, then all others with what they lack. */
export default function RecipeBook(props: RecipeBookProps) {
  const query = useBook(props.bar);
  // Deferred, so that React can draw the first drinks in short steps.
  const book = useDeferredValue(query.data, undefined);
  const isPending = query.isPending || book !== query.data;
  return (
    <Loaded query={{ ...query, data: book, isPending }} label={t`Loading menu`}>
      {(loaded) => <Pages {...props} book={loaded} />}
    </Loaded>
  );
}

function Pages({ bar, shelf, book, PourSheet, onDone }: RecipeBookProps & { book: Book }) {
  const [typed, setTyped] = usePageState("book search", "");
  const sought = useDeferredValue(typed);
  const [filters, setFilters] = usePageState("book filters", NO_FILTERS);
  const [openId, setOpenId] = useState<string | null>(null);
  const open = useBookEntries(bar, book, shelf);
  const { entries, names } = open;
  const [notes, { made, recount }] = [useNotes(bar), useMadeDrinks(bar)];
  useEffect(() => prepareSearch(entries), [entries]);
  const found = useMemo(
    () => filterBook(searchBook(entries, sought), filters, notes, made),
    [entries, sought, filters, notes, made],
  );
  const parts = useMemo(() => bookParts(found), [found]);
  const archived = new Set(shelf?.classics.flatMap(({ id, listed }) => (listed ? id : [])));
  const addable = parts.unlisted.filter(({ id }) => !archived.has(id));
  const chapters: Chapter[] = [
    ...[...new Set(parts.own.map(({ section }) => section))].map((section) => ({
      title: names.ingredient(section).text || t`Drinks`,
      entries: parts.own.filter((entry) => entry.section === section),
    })),
    {
      title: t`Not on your menu yet`,
      entries: parts.unlisted,
      action: shelf !== null && <AddDrinks bar={bar} classics={addable} onDone={onDone} />,
    },
    { title: t`Missing an ingredient`, entries: parts.oneAway },
    { title: t`Missing several ingredients`, entries: parts.further },
  ];
  const close = () => {
    setOpenId(null);
    recount(); // The drink may have been poured.
  };
  return (
    <>
      <FilterBar>
        <Search label={t`Search drinks`} value={typed} onChange={setTyped} />
        <Filters filters={filters} hasHistory={made !== undefined} hasRatings={shelf !== null} onChange={setFilters} />
      </FilterBar>
      <Hint role="status">
        {found.length === 0 ? t`No drinks found` : plural(found.length, { one: "# drink", other: "# drinks" })}
      </Hint>
      <Chapters chapters={chapters} notes={notes} edition={JSON.stringify([sought, filters])} onOpen={setOpenId} />
      {openId !== null && <BookSheet {...{ bar, open, shelf, PourSheet }} id={openId} onClose={close} />}
    </>
  );
}
