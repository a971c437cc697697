import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { quoteOrder } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import type { CartLine } from "./cart";
import { toRequest } from "./cart-lines";

const REFRESH_MS = 20_000; // Other guests' orders change the stock.

/**
 * Loads the cart's current price and availability. It refetches whenever `menu` changes, which happens when stock or
 * prices change.
 */
export function useQuote(barId: string, lines: readonly CartLine[], isAsked: boolean, menu: object) {
  const wanted = lines.map(toRequest);
  const enabled = isAsked && wanted.length > 0;
  const quote = useQuery({
    queryKey: ["quote", barId, wanted],
    queryFn: () => unwrap(quoteOrder({ path: { bar: barId }, body: { lines: wanted } })),
    enabled,
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_MS,
    meta: { isPublic: true },
  });
  const { refetch } = quote;
  const quotedMenu = useRef(menu);
  useEffect(() => {
    if (quotedMenu.current === menu) return;
    quotedMenu.current = menu;
    if (enabled) void refetch();
  }, [menu, enabled, refetch]);
  return quote;
}
