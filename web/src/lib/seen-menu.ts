import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getMenu } from "~/client/sdk.gen";
import type { MenuAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";

/** The query options for a bar's menu by bar id, which is how an order refers to its bar. */
export const menuOfBar = (barId: string) => ({
  queryKey: ["menu", barId],
  queryFn: () => unwrap(getMenu({ path: { bar: barId } })),
  meta: { isPublic: true, isKept: true },
});

/** Returns the most recently loaded menu of a bar, also from the offline cache. A guest who comes from the cart already
 * has it cached under the bar's slug. */
export function useSeenMenu(barId: string): MenuAnswer | undefined {
  const cache = useQueryClient().getQueryCache();
  const findSeen = () =>
    cache.findAll({ queryKey: ["menu"] }).find(({ queryKey, state }) => {
      return queryKey.length === 2 && (state.data as MenuAnswer | undefined)?.bar.id === barId;
    })?.state;
  return useQuery({
    ...menuOfBar(barId),
    staleTime: Infinity,
    initialData: () => findSeen()?.data as MenuAnswer | undefined,
    initialDataUpdatedAt: () => findSeen()?.dataUpdatedAt,
  }).data;
}
