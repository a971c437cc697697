import { useQuery } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { listBarOrders, markOrderMade, moveOrder } from "~/client/sdk.gen";
import type { OrderAnswer as Order } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { changeOrderStatus } from "~/lib/order-change";
import { cancellationStatus } from "~/lib/order-status";
import { isProblem } from "~/lib/problem";
import { useRefreshOn } from "~/lib/refresh-on";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

const PAGE_SIZE = 200;
/** Only older orders can be left over. The server requires two hours; this allows for a wrong clock. */
const AGE_MS_MIN = 60 * 60 * 1000;
const NO_EVENT = /^$/;

/** The oldest orders that are still open from an earlier business day. An order becomes left over without an event,
 * so the list is read again when an old order leaves `queue`, and after a reconnect. */
export function useLeftOverOrders(bar: string, queue: readonly Order[]) {
  const queryKey = ["left-over", bar];
  const query = useQuery({
    queryKey,
    queryFn: () =>
      readWithMinIndex(bar, (headers) =>
        unwrap(
          listBarOrders({ path: { bar }, headers, query: { open: "left_over", sort: "oldest", limit: PAGE_SIZE } }),
        ),
      ),
    refetchOnMount: "always",
  });
  useRefreshOn(bar, query.data?.items.length ? /^order\./ : NO_EVENT, queryKey);
  const { refetch } = query;
  const previous = useRef(queue);
  useEffect(() => {
    const gone = previous.current.filter(({ id }) => !queue.some((order) => order.id === id));
    previous.current = queue;
    if (gone.some((order) => Date.now() - Date.parse(order.placed_at) > AGE_MS_MIN)) void refetch();
  }, [queue, refetch]);
  return query;
}

/** For a ready order, which is known to be made, `isYes` means that it was picked up. */
interface Answer {
  orders: readonly Order[];
  isYes: boolean;
}

function close(bar: string, order: Order, isYes: boolean): Promise<Order> {
  const move = (body: { to: Order["status"]; disposition?: "release" }) =>
    changeOrderStatus(bar, order, body.to, (request) => moveOrder({ ...request, body }));
  if (order.status === "ready") return move({ to: isYes ? "completed" : "abandoned" });
  if (isYes) return changeOrderStatus(bar, order, "completed", (request) => markOrderMade(request));
  return move({ to: cancellationStatus(order.status), disposition: "release" });
}

async function closeAll(bar: string, { orders, isYes }: Answer): Promise<void> {
  const outcomes = await Promise.allSettled(orders.map((order) => close(bar, order, isYes)));
  // A stale version means that a colleague or an earlier tap has answered. The refreshed list shows what is left.
  for (const outcome of outcomes)
    if (outcome.status === "rejected" && !isProblem(outcome.reason, "stale_version")) throw outcome.reason;
}

/** Closes left-over orders. Those that fail stay in the list. */
export function useCloseLeftOver(bar: string) {
  return useRefreshingMutation(["left-over", bar], (answer: Answer) => closeAll(bar, answer));
}
