import {
  skipToken,
  useInfiniteQuery,
  useMutation,
  useQuery,
  useQueryClient,
  type InfiniteData,
} from "@tanstack/react-query";
import { getOrder, getPlaceInQueue, listMyOrderBars, listMyOrders, moveOrder } from "~/client/sdk.gen";
import type { OrderAnswer, PlaceAnswer } from "~/client/types.gen";
import type { Filters } from "~/components/filters/url-filters";
import { unwrap } from "~/lib/api";
import { useTopic } from "~/lib/live";
import { useRefreshOnOwn } from "~/lib/refresh-on";
import { refreshQueries, showPushed } from "~/lib/refresh-queries";
import { isCancellable } from "~/lib/order-status";

/** The API omits allergen labels when placing or listing orders. `lacksLabels` marks such a copy on the order's page. */
export type Order = OrderAnswer & { lacksLabels?: boolean };

/** The `payment` item of an order's live topic. */
export interface Payment {
  state: "due" | "paid" | "refund_due" | "credited" | "nothing_due";
  amount_minor: number;
}

const paymentKey = (orderId: string) => ["order-payment", orderId];

export const orderOptions = (orderId: string) => ({
  queryKey: ["order", orderId],
  queryFn: (): Promise<Order> => unwrap(getOrder({ path: { order_id: orderId } })),
  meta: { isKept: true },
});

const placeOptions = (orderId: string) => ({
  queryKey: ["order", orderId, "place"],
  queryFn: () => unwrap(getPlaceInQueue({ path: { order_id: orderId } })),
});

/** Loads an order. The stream pushes changes to the order and to its position in the queue. */
export function useOrder(orderId: string) {
  const queryClient = useQueryClient();
  const options = orderOptions(orderId);
  const { queryKey } = options;
  const query = useQuery<Order>({
    ...options,
    placeholderData: () => {
      const listed = queryClient
        .getQueryData<InfiniteData<{ items: Order[] }>>(["orders"])
        ?.pages.flatMap(({ items }) => items)
        .find(({ id }) => id === orderId);
      return listed && { ...listed, lacksLabels: true };
    },
  });
  useTopic<{ order: Order; place?: PlaceAnswer; payment?: Payment }>(query.isLoadingError ? null : `order:${orderId}`, {
    onState: ({ items: { order, place, payment } }) => {
      showPushed(queryClient, queryKey, () => order);
      queryClient.setQueryData(placeOptions(orderId).queryKey, place);
      queryClient.setQueryData(paymentKey(orderId), payment ?? null);
    },
    onPoll: () => {
      queryClient.setQueryData(paymentKey(orderId), null);
      void refreshQueries(queryClient, queryKey);
      if (query.data && isCancellable(query.data.status)) void queryClient.prefetchQuery(placeOptions(orderId));
    },
    staysInBackground: true,
  });
  return query;
}

/** Returns the queue position of an order that has not been started. `useOrder` keeps it current. */
export function usePlace({ id }: Order) {
  return useQuery({ ...placeOptions(id), enabled: false });
}

/** Returns the order's payment state, which `useOrder` keeps current. It is unknown without the stream. */
export function usePayment({ id }: Order): Payment | undefined {
  return useQuery<Payment | null>({ queryKey: paymentKey(id), queryFn: skipToken }).data ?? undefined;
}

/** This account's orders, newest first, page by page. Only the unfiltered list is kept for offline use. */
export function useMyOrders(filters: Filters) {
  const isAll = Object.keys(filters).length === 0;
  useRefreshOnOwn(/^order\./, ["orders"]);
  return useInfiniteQuery({
    queryKey: isAll ? ["orders"] : ["orders", filters],
    queryFn: ({ pageParam }) => unwrap(listMyOrders({ query: { ...filters, limit: 20, cursor: pageParam } })),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ next_cursor }) => next_cursor ?? undefined,
    meta: { isKept: isAll },
  });
}

/** The bars at which this account has ordered. */
export function useMyOrderBars() {
  return useQuery({ queryKey: ["orders", "bars"], queryFn: () => unwrap(listMyOrderBars()) }).data?.items ?? [];
}

/** Cancels an order that staff have not started. */
export function useCancelOrder() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: ({ id, version }: Order) =>
      unwrap(moveOrder({ path: { order_id: id }, headers: { "If-Match": `"${version}"` }, body: { to: "cancelled" } })),
    onSuccess: (order) => queryClient.setQueryData(["order", order.id], order),
    onSettled: () => {
      void queryClient.invalidateQueries({ queryKey: ["order"] });
      void queryClient.invalidateQueries({ queryKey: ["orders"] });
    },
  });
}
