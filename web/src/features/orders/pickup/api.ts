import { useQuery } from "@tanstack/react-query";
import { getPickup } from "~/client/sdk.gen";
import type { PickupAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";

export type Pickup = PickupAnswer;

const POLL_MS = 30_000; // Orders leave the screen after an hour, without an event.

/** Loads the public list of order numbers in progress and ready, and reloads it on the bar's events. */
export function usePickup(bar: string) {
  const queryKey = ["pickup", bar];
  useRefreshOn(bar, /^(pickup|order)\./, queryKey, { staysInBackground: true });
  return useQuery({
    queryKey,
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getPickup({ path: { bar }, headers }))),
    refetchInterval: POLL_MS,
    refetchIntervalInBackground: true,
    meta: { isPublic: true },
  });
}
