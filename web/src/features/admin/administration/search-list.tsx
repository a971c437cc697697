import { t } from "@lingui/core/macro";
import { useState, type FormEvent, type ReactNode } from "react";
import { Button } from "~/components/button";
import { FilterBar, Search } from "~/components/staff/filter-bar";
import { List } from "~/components/staff/list";
import { Hint, Section } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { usePages, type ListPage } from "./api";

interface SearchListProps<Item> {
  /** The list's name in its query key, which `useChange` uses to refetch it. */
  name: string;
  title: string;
  label: string;
  list: ListPage<Item>;
  /** Returns a `ListRow` with a key. */
  children(item: Item): ReactNode;
}

export function SearchList<Item extends { id: string }>({ name, title, label, list, children }: SearchListProps<Item>) {
  const [typed, setTyped] = useState("");
  const [search, setSearch] = useState("");
  const pages = usePages(name, search, list);
  const items = pages.data?.pages.flatMap((page) => page.items);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setSearch(typed.trim());
  };
  return (
    <Section title={title}>
      <form onSubmit={submit}>
        <FilterBar>
          <Search label={label} value={typed} onChange={setTyped} />
          <Button type="submit">{t`Search`}</Button>
        </FilterBar>
      </form>
      {pages.isPending && <Skeleton rows={2} label={title} />}
      {pages.isError && <ErrorState error={pages.error} onRetry={() => void pages.refetch()} />}
      {items?.length === 0 && <Hint>{t`No results.`}</Hint>}
      <List>{items?.map(children)}</List>
      {pages.hasNextPage && (
        <Button disabled={pages.isFetching} onClick={() => void pages.fetchNextPage()}>{t`Show more`}</Button>
      )}
    </Section>
  );
}
