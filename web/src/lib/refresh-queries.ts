import type { Query, QueryClient, QueryKey } from "@tanstack/react-query";

/**
 * Refetches the queries under `queryKey` after an event.
 *
 * TanStack Query does not restart an initial fetch, whose response may predate the event. That response is shown, and
 * the query is then fetched once more.
 */
export async function refreshQueries(
  queryClient: QueryClient,
  queryKey: QueryKey,
  predicate: (query: Query) => boolean = () => true,
): Promise<void> {
  const first = queryClient.getQueryCache().findAll({
    queryKey,
    fetchStatus: "fetching",
    predicate: (query) => query.state.data === undefined && predicate(query),
  });
  await queryClient.invalidateQueries({ queryKey, predicate });
  if (first.length > 0) await queryClient.invalidateQueries({ predicate: (query) => first.includes(query) });
}

/** Writes data from the live stream into the query cache. A fetch in flight may be older, so it is repeated. */
export function showPushed<T>(
  queryClient: QueryClient,
  queryKey: QueryKey,
  update: (shown: T | undefined) => T | undefined,
): void {
  const state = queryClient.getQueryState(queryKey);
  queryClient.setQueryData<T>(queryKey, update);
  // `setQueryData` also clears an invalidation, although the update may not cover the reason for it.
  if (state?.fetchStatus === "fetching" || state?.isInvalidated === true)
    void refreshQueries(queryClient, queryKey, (query) => query.queryKey.length === queryKey.length);
}
