import { skipToken, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getBar, updateBar } from "~/client/sdk.gen";
import type { OrderingRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";

/** The bar itself: what it was opened with, and how it works. */
export function useBar(bar: string) {
  useRefreshOn(bar, /^(settings|menu\.published)$/, ["bar", bar]);
  return useQuery({
    queryKey: ["bar", bar],
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getBar({ path: { bar }, headers }))),
    refetchOnMount: ({ state }) => state.isInvalidated,
  });
}

/** The name of a bar that the visitor does not work at yet. Undefined until it is known. */
export function useBarName(bar: string | undefined): string | undefined {
  return useQuery({
    queryKey: ["bar-name", bar],
    queryFn: bar === undefined ? skipToken : async () => (await unwrap(getBar({ path: { bar } }))).name,
    meta: { isPublic: true },
  }).data;
}

/** Whether all drinks are free, so that the staff's pages show no prices either. */
export function usePartyMode(bar: string): boolean {
  return useBar(bar).data?.party_mode === true;
}

/** Changes what is named and leaves the rest. */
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
