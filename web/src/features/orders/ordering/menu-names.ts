import { useMemo } from "react";
import type { MenuAnswer } from "~/client/types.gen";
import { orderNamesOf, type OrderNames } from "~/lib/order-names";
import { useSeenMenu } from "~/lib/seen-menu";

export function namesOnMenu(menu: MenuAnswer | undefined): OrderNames {
  const drinks = menu?.sections.flatMap(({ products }) => products);
  return orderNamesOf(menu, new Map(drinks?.map((drink) => [drink.id, drink])));
}

/** What the guest has read on the menu of the bar with this id; also without a network, where that is kept. */
export function useMenuNames(barId: string): OrderNames {
  const menu = useSeenMenu(barId);
  return useMemo(() => namesOnMenu(menu), [menu]);
}
