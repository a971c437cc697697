import { hashKey, useQueryClient, type Query, type QueryKey } from "@tanstack/react-query";
import { recordLogIndex } from "~/lib/bar-news";
import { useTopic } from "~/lib/live";
import { refreshQueries } from "~/lib/refresh-queries";

interface Options {
  /** Instead of the bar's: `me`, or null for none. */
  topic?: string | null;
  predicate?: (query: Query) => boolean;
  staysInBackground?: boolean;
}

/** What each key was last read for. It outlasts a page, so that the next one reads only if something has happened. */
const readFor = new Map<string, string>();

/** Reads `queryKey` again after events of those kinds, and whenever some may have been missed. For what changes
 * rarely or has few viewers; the rest is sent as a topic of its own. */
export function useRefreshOn(bar: string, kinds: RegExp, queryKey: QueryKey, options: Options = {}): void {
  const { topic = `bar:${bar}`, predicate, staysInBackground = false } = options;
  const queryClient = useQueryClient();
  const refresh = () => void refreshQueries(queryClient, queryKey, predicate);
  useTopic(topic, {
    onState: ({ items, index }) => {
      const name = hashKey([queryKey, kinds.source]);
      const latest = hashKey(Object.entries(items).filter(([kind]) => kind === "since" || kinds.test(kind)));
      if (readFor.get(name) === latest) return;
      readFor.set(name, latest);
      recordLogIndex(bar, index);
      refresh();
    },
    onPoll: refresh,
    staysInBackground,
  });
}

/** The same for the events of the signed-in account. */
export function useRefreshOnOwn(kinds: RegExp, queryKey: QueryKey): void {
  useRefreshOn("", kinds, queryKey, { topic: "me" });
}
