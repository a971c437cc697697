import { t } from "@lingui/core/macro";
import type { UseInfiniteQueryResult } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { ErrorState, Skeleton } from "~/components/states";
import styles from "../tabs.module.css";

interface LoadedProps<T> {
  query: { data: T | undefined; error: unknown; refetch(): unknown };
  children(data: T): ReactNode;
}

/** The answer, or why there is none yet. */
export function Loaded<T>({ query, children }: LoadedProps<T>) {
  if (query.data !== undefined) return children(query.data);
  if (query.error === null) return <Skeleton rows={3} label={t`Loading`} />;
  return <ErrorState error={query.error} onRetry={() => void query.refetch()} />;
}

/** The items of the pages that are there, and the way to the next. */
export function Paged<T>({ query, children }: { query: UseInfiniteQueryResult<T[]>; children(item: T): ReactNode }) {
  return (
    <Loaded query={query}>
      {(items) => (
        <div className={styles.list}>
          {items.length === 0 ? <p className="aside">{t`Nothing here yet.`}</p> : items.map(children)}
          {query.hasNextPage && (
            <Button
              disabled={query.isFetchingNextPage}
              onClick={() => void query.fetchNextPage()}
            >{t`Show older`}</Button>
          )}
        </div>
      )}
    </Loaded>
  );
}
