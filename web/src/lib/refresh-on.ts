import { hashKey, useQueryClient, type Query, type QueryKey } from "@tanstack/react-query";
import { recordLogIndex } from "~/lib/bar-news";
import { useTopic } from "~/lib/live";
import { refreshQueries } from "~/lib/refresh-queries";

interface Options {
  /** Overrides the bar's topic. Use `me` for the account's events, or null for none. */
  topic?: string | null;
  predicate?: (query: Query) => boolean;
  staysInBackground?: boolean;
}

/** The events that each query was last refetched for. This outlives a page, so that navigation causes no refetch. */
const lastEvents = new Map<string, string>();

/** Refetches `queryKey` after events that match `kinds`, and whenever events may have been missed. Use it for data that
 * changes rarely or has few viewers. Other data is pushed as a topic of its own. */
export function useRefreshOn(bar: string, kinds: RegExp, queryKey: QueryKey, options: Options = {}): void {
  const { topic = `bar:${bar}`, predicate, staysInBackground = false } = options;
  const queryClient = useQueryClient();
  const refresh = () => void refreshQueries(queryClient, queryKey, predicate);
  useTopic(topic, {
    onState: ({ items, index }) => {
      const name = hashKey([queryKey, kinds.source]);
      const latest = hashKey(Object.entries(items).filter(([kind]) => kind === "since" || kinds.test(kind)));
      if (lastEvents.get(name) === latest) return;
      lastEvents.set(name, latest);
      recordLogIndex(bar, index);
      refresh();
    },
    onPoll: refresh,
    staysInBackground,
  });
}

/** Like `useRefreshOn`, for the events of the signed-in account. */
export function useRefreshOnOwn(kinds: RegExp, queryKey: QueryKey): void {
  useRefreshOn("", kinds, queryKey, { topic: "me" });
}
