import { notifyManager, type QueryClient } from "@tanstack/react-query";

const GATHER_MS = 30;

/** Renders the responses that arrive together in one pass. By default, each costs a render and a layout of its own. */
export function batchQueryUpdates(queryClient: QueryClient): void {
  const waiting: (() => void)[] = [];
  const flush = () => {
    for (const notify of waiting.splice(0)) notify();
  };
  notifyManager.setScheduler((notify) => {
    if (waiting.push(notify) > 1) return;
    const isLoading = queryClient.isFetching({ predicate: ({ state }) => state.data === undefined }) > 0;
    setTimeout(flush, isLoading && queryClient.isMutating() === 0 ? GATHER_MS : 0);
  });
}
