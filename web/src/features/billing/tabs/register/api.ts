import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getMenu, getOrder, quoteSale, ringUp } from "~/client/sdk.gen";
import type { SaleAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { fetchFromMember } from "~/lib/member";
import { useRefreshOn } from "~/lib/refresh-on";
import { useStore } from "~/lib/store";
import { book, read, refreshBooks } from "../api";
import { ANSWER_MS_MAX, RETRY_MS } from "../paying/outbox";
import { sendTicket } from "./sending";
import { ticketAt, type Line, type Ticket } from "./ticket";

const REQUOTE_MS = 10_000; // Happy hour ends, and colleagues sell the same stock.

/** The menu at guests' prices: asked for without the session, which would bring staff prices. */
export function useCounterMenu(bar: string) {
  const queryKey = ["menu", bar, "counter"];
  useRefreshOn(bar, /^(menu|stock)\./, queryKey);
  return useQuery({
    queryKey,
    queryFn: () =>
      read(bar, (options) => getMenu({ ...options, credentials: "omit", fetch: fetchFromMember as typeof fetch })),
    refetchInterval: 60_000,
    meta: { isPublic: true },
  });
}

/** What the ticket comes to with tax and deposits, or why it cannot be sold. */
export function useSaleQuote(bar: string, { key, lines, sent }: Ticket) {
  return useQuery({
    queryKey: ["sale-quote", key, lines],
    queryFn: () => unwrap(quoteSale({ path: { bar }, body: { lines } })),
    enabled: lines.length > 0 && sent === undefined,
    staleTime: 0,
    refetchInterval: REQUOTE_MS,
  });
}

/** Sends the ticket's sale until there is a clear response. Returns whether an attempt has failed. */
export function useSending(bar: string, onSold?: (sale: SaleAnswer) => void): boolean {
  const queryClient = useQueryClient();
  const store = ticketAt(bar);
  const { key, sent } = useStore(store);
  const { data } = useQuery({
    queryKey: ["sale", key, sent],
    queryFn: async () => {
      await sendTicket(store, async (body, sameKey) => {
        const signal = AbortSignal.timeout(ANSWER_MS_MAX);
        const sale = await book(bar, ringUp({ path: { bar }, headers: { "Idempotency-Key": sameKey }, body, signal }));
        onSold?.(sale);
        if (sale.receipt === null) refreshBooks(queryClient, bar);
      });
      return store.get().sent !== undefined;
    },
    enabled: sent !== undefined,
    networkMode: "always",
    staleTime: 0,
    refetchInterval: RETRY_MS,
    refetchIntervalInBackground: true,
  });
  return data === true;
}

/** The drinks of an order, to ring them up again. */
export async function readRound(orderId: string): Promise<Line[]> {
  const { lines } = await unwrap(getOrder({ path: { order_id: orderId } }));
  return lines.map(({ product_id, quantity, note, choices = [] }) => ({
    product_id,
    quantity,
    note,
    choices: choices.map(({ group, options }) => ({ group, options: options.map(({ name }) => name) })),
  }));
}
