import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { useSyncExternalStore } from "react";
import { currentAt } from "~/lib/kept-answers";
import { formatRelative, useNow } from "~/lib/time";

const RECENT_MS = 60_000; // Newer data is unlikely to have outdated prices.

/** Returns when the oldest cached data on this page was last current, in epoch milliseconds. */
function useShownSince(): number {
  const queries = useQueryClient().getQueryCache();
  return useSyncExternalStore(
    (listener) => queries.subscribe(listener),
    () =>
      Math.min(
        ...queries
          .findAll({
            type: "active",
            predicate: ({ meta, state }) => meta?.isKept === true && state.data !== undefined,
          })
          .map(currentAt),
      ),
  );
}

/** Tells the user how long ago the page was last updated. */
export function ConnectionAge() {
  const since = useShownSince();
  const now = useNow(15_000);
  if (!Number.isFinite(since) || now - since < RECENT_MS) return t`Reconnecting… This page may be out of date.`;
  const when = formatRelative(new Date(since).toISOString(), now);
  return t`You’re offline. Last updated ${when}.`;
}
