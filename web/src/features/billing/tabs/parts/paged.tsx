import { t } from "@lingui/core/macro";
import type { UseInfiniteQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { Loaded } from "~/components/staff/section";

/** The items of the pages loaded so far, and a button that loads the next page. */
export function Paged<T>({ query, children }: { query: UseInfiniteQueryResult<T[]>; children(items: T[]): ReactNode }) {
  return (
    <Loaded query={query} label={t`Loading`}>
      {(items) => (
        <>
          {items.length === 0 ? <p className="aside">{t`Nothing here yet.`}</p> : children(items)}
          {query.hasNextPage && (
            <Button
              disabled={query.isFetchingNextPage}
              onClick={() => void query.fetchNextPage()}
            >{t`Show older`}</Button>
          )}
        </>
      )}
    </Loaded>
  );
}
