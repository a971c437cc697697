import { useMemo } from "react";
import type { MenuAnswer } from "~/client/types.gen";
import { orderNamesOf, type OrderNames } from "~/lib/order-names";
import { useSeenMenu } from "~/lib/seen-menu";

export function namesOnMenu(menu: MenuAnswer | undefined): OrderNames {
  const drinks = menu?.sections.flatMap(({ products }) => products);
  return orderNamesOf(menu, new Map(drinks?.map((drink) => [drink.id, drink])));
}

/** Returns the names that the guest saw on this bar's menu. It also works offline if the menu is cached. */
export function useMenuNames(barId: string): OrderNames {
  const menu = useSeenMenu(barId);
  return useMemo(() => namesOnMenu(menu), [menu]);
}
