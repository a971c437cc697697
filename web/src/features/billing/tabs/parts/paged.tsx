import { t } from "@lingui/core/macro";
import type { UseInfiniteQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Search } from "~/components/staff/filter-bar";
import { Loaded } from "~/components/staff/section";
import { ShowOlder } from "~/components/staff/show-older";

interface PagedProps<T> {
  query: UseInfiniteQueryResult<T[]>;
  /** The number that the list is filtered by, if any. */
  number?: number | undefined;
  children(items: T[]): ReactNode;
}

interface NumberSearchProps {
  label: string;
  value: number | undefined;
  onChange(value: number | undefined): void;
}

/** A search field that takes only digits, and no more than the API does. */
export function NumberSearch({ label, value, onChange }: NumberSearchProps) {
  const change = (text: string) => onChange(Number(/\d{1,15}/.exec(text.normalize("NFKC"))?.[0]) || undefined);
  return <Search label={label} value={String(value ?? "")} onChange={change} />;
}

/** The items of the pages loaded so far, and a button that loads the next page. */
export function Paged<T>({ query, number, children }: PagedProps<T>) {
  const empty = number === undefined ? t`Nothing here yet.` : t`Number ${number} was not found.`;
  return (
    <Loaded query={query} label={t`Loading`}>
      {(items) => (
        <>
          {items.length === 0 ? <p className="aside">{empty}</p> : children(items)}
          <ShowOlder query={query} />
        </>
      )}
    </Loaded>
  );
}
