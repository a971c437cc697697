import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useMemo } from "react";
import type { MenuAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { getMenu } from "~/client/sdk.gen";
import { orderNamesOf, type OrderNames } from "~/lib/order-names";

/** The menu that an order was chosen from. */
export const menuOfBar = (barId: string) => ({
  queryKey: ["menu", barId],
  queryFn: () => unwrap(getMenu({ path: { bar: barId } })),
  meta: { isPublic: true, isKept: true },
});

export function namesOnMenu(menu: MenuAnswer | undefined): OrderNames {
  const drinks = menu?.sections.flatMap(({ products }) => products);
  return orderNamesOf(menu, new Map(drinks?.map((drink) => [drink.id, drink])));
}

/** What the guest has read on the menu of the bar with this id; also without a network, where that is kept. */
export function useMenuNames(barId: string): OrderNames {
  const queryClient = useQueryClient();
  const { data } = useQuery({ ...menuOfBar(barId), staleTime: Number.POSITIVE_INFINITY });
  // Who comes from the cart has it already, by the bar's slug: no name changes before their eyes.
  const menu =
    data ??
    queryClient
      .getQueriesData<MenuAnswer>({ queryKey: ["menu"], predicate: ({ queryKey }) => queryKey.length === 2 })
      .find(([, seen]) => seen?.bar.id === barId)?.[1];
  return useMemo(() => namesOnMenu(menu), [menu]);
}
