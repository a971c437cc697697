import { skipToken, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getBar, updateBar } from "~/client/sdk.gen";
import type { OrderingRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { barOptions } from "~/lib/bar-query";
import { useRefreshOn } from "~/lib/refresh-on";

/** Loads a bar's details and settings, and keeps them current. */
export function useBar(bar: string) {
  useRefreshOn(bar, /^(settings|menu\.published)$/, ["bar", bar]);
  return useQuery({
    ...barOptions(bar),
    refetchOnMount: ({ state }) => state.isInvalidated,
  });
}

/** Loads a bar's name for a visitor who is not on its staff yet. Undefined while loading. */
export function useBarName(bar: string | undefined): string | undefined {
  return useQuery({
    queryKey: ["bar-name", bar],
    queryFn: bar === undefined ? skipToken : async () => (await unwrap(getBar({ path: { bar } }))).name,
    meta: { isPublic: true },
  }).data;
}

/** Whether the bar is in party mode, where all drinks are free and staff pages hide prices too. */
export function usePartyMode(bar: string): boolean {
  return useBar(bar).data?.party_mode === true;
}

/** Updates the given settings of a bar, and leaves the others unchanged. */
export function useChangeBar(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (body: OrderingRequest) => unwrap(updateBar({ path: { bar }, body })),
    onSuccess: (changed) => {
      queryClient.setQueryData(["bar", bar], changed);
      void queryClient.invalidateQueries({ queryKey: ["menu"] });
    },
  });
}
