import { useMutation, useMutationState, useQuery, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { ORDER_STATES } from "~/client/order-states.gen";
import {
  getOrder,
  getQueue,
  listBarOrders,
  listRestorableOrders,
  moveOrder,
  recallOrder,
  restoreOrder,
} from "~/client/sdk.gen";
import type { LackingIngredientAnswer, OrderAnswer, QueueAnswer } from "~/client/types.gen";
import { collectPages, unwrap } from "~/lib/api";
import { recordLogIndex, readWithMinIndex } from "~/lib/bar-news";
import { useTopic } from "~/lib/live";
import { changeOrderStatus } from "~/lib/order-change";
import { hasEnded, statusPath } from "~/lib/order-status";
import { useRefreshOn } from "~/lib/refresh-on";
import { refreshQueries, showPushed } from "~/lib/refresh-queries";

/** `expires_at` is set only shortly before the order expires, and `lacks` only if ingredients are short. */
export type Order = OrderAnswer & { expires_at?: string | undefined; lacks?: LackingIngredientAnswer[] | undefined };
export type Disposition = "release" | "waste";

const PAGE_SIZE = 100;
const PAGES_MAX = 2; // The board shows at most 200 orders that await pickup.
const RESTORABLE_POLL_MS = 30_000; // Expired orders leave the list after an hour, without an event.

type BoardItems = { sequence: string[]; expires_at: Record<string, string> } & Pick<QueueAnswer, "shortfalls"> &
  Record<string, OrderAnswer>;

/** Orders that this page has changed, by id. They override the stream's copy until the stream catches up. */
const ahead = new Map<string, Order>();

/** The response to a change omits the staff-only names if the caller entered the order themselves. */
function withNames(order: Order, shown: Order | undefined): Order {
  return { customer_name: shown?.customer_name ?? "", tab_label: shown?.tab_label ?? "", ...order };
}

function readOrders(bar: string): Promise<Order[]> {
  return readWithMinIndex(bar, async (headers) => {
    const [queue, ready] = await Promise.all([
      unwrap(getQueue({ path: { bar }, headers })),
      collectPages(
        (cursor) =>
          unwrap(
            listBarOrders({
              path: { bar },
              headers,
              query: { status: "ready", open: "queued", sort: "oldest", limit: PAGE_SIZE, cursor },
            }),
          ),
        PAGES_MAX,
      ),
    ]);
    // An order may have become ready between the two responses.
    const readyIds = new Set(ready.map(({ id }) => id));
    const open: Order[] = queue.items.filter(({ id }) => !readyIds.has(id));
    for (const order of open) {
      order.expires_at = queue.expires_at?.[order.id];
      order.lacks = queue.shortfalls?.[order.id];
    }
    return [...open, ...ready];
  });
}

export function readOrder(bar: string, id: string): Promise<Order> {
  return readWithMinIndex(bar, (headers) => unwrap(getOrder({ path: { order_id: id }, headers })));
}

/** Loads the board's orders: the queue in the order of preparation, followed by the orders that await pickup. */
export function useWorkingOrders(bar: string) {
  return useQuery({ queryKey: ["board", bar], queryFn: () => readOrders(bar) });
}

/** Keeps `useWorkingOrders` current from the page's stream. The staff shell calls it once for all pages. */
export function useLiveOrders(bar: string, isOn = true): void {
  const queryClient = useQueryClient();
  const queryKey = ["board", bar];
  const refresh = () => void refreshQueries(queryClient, queryKey);
  useTopic<BoardItems>(isOn ? `board:${bar}` : null, {
    onState: ({ items, index, updates }) => {
      recordLogIndex(bar, index);
      for (const { id, version } of ahead.values())
        if (updates === 0 || (items[id]?.version ?? version) >= version) ahead.delete(id);
      // A delayed update must not move a ticket back to the column that the bartender just moved it from.
      const orderOf = (id: string) => {
        const moved = ahead.get(id);
        if (moved) return withNames(moved, items[id]);
        return { ...(items[id] as Order), expires_at: items.expires_at[id], lacks: items.shortfalls?.[id] };
      };
      showPushed(queryClient, queryKey, () =>
        items.sequence.map(orderOf).filter(({ id, status }) => !ahead.has(id) || !hasEnded(status)),
      );
    },
    onPoll: () => {
      ahead.clear();
      refresh();
    },
    staysInBackground: true,
  });
}

export interface Move {
  order: Order;
  to: Order["status"];
  reason?: string;
  disposition?: Disposition;
}

/** Like `changeOrderStatus`, and shows the result until the stream has caught up. */
async function changed(...change: Parameters<typeof changeOrderStatus>): Promise<Order> {
  const order = await changeOrderStatus(...change);
  ahead.set(order.id, order);
  return order;
}

async function move(bar: string, { order, to, reason = "", disposition }: Move): Promise<Order> {
  const step = (from: Order, status: Order["status"]) =>
    changed(bar, from, status, (request) =>
      moveOrder({ ...request, body: { to: status, reason, ...(disposition === undefined ? {} : { disposition }) } }),
    );
  // One tap may take several steps. If one fails, the ticket stays on the board and the next tap continues.
  let current = order;
  // oxlint-disable-next-line no-await-in-loop -- each step needs the version that the last one made
  for (const between of statusPath(order.status, to).slice(0, -1)) current = await step(current, between);
  return step(current, to);
}

/** Puts the moved order into the query cache, unless the stream has already delivered that version. */
function show(queryClient: QueryClient, bar: string, moved: Order): void {
  queryClient.setQueryData<Order[]>(["board", bar], (orders) =>
    orders?.flatMap((order) =>
      order.id !== moved.id || order.version >= moved.version
        ? [order]
        : hasEnded(moved.status)
          ? []
          : [withNames(moved, order)],
    ),
  );
}

const movesOf = (bar: string) => ["move-order", bar];

/** Changes an order's status. Fails with `stale_version` if someone else has changed the order meanwhile. */
export function useMoveOrder(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationKey: movesOf(bar),
    mutationFn: (change: Move) => move(bar, change),
    onSuccess: (moved) => show(queryClient, bar, moved),
    onError: () => void refreshQueries(queryClient, ["board", bar]),
  });
}

export type Recall = Pick<Order, "id" | "number" | "version" | "status"> & { steps: number };

async function recall(bar: string, undone: Recall): Promise<Order> {
  const to = ORDER_STATES[undone.status].recall;
  const order = await changed(bar, undone, to, (request) => recallOrder({ ...request, body: {} }));
  return undone.steps > 1 ? recall(bar, { ...order, steps: undone.steps - 1 }) : order;
}

/** Undoes an order's last status changes, even after pickup. Fails if the order has changed since. */
export function useRecallOrder(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (undone: Recall) => recall(bar, undone),
    onSettled: () => void refreshQueries(queryClient, ["board", bar]),
  });
}

/** Expired orders that staff can still restore. */
export function useRestorableOrders(bar: string) {
  const queryKey = ["restorable", bar];
  const query = useQuery({
    queryKey,
    queryFn: () =>
      readWithMinIndex(bar, async (headers) => (await unwrap(listRestorableOrders({ path: { bar }, headers }))).items),
    refetchInterval: ({ state }) => state.data?.length !== 0 && RESTORABLE_POLL_MS,
  });
  // Restoring an order accepts it.
  useRefreshOn(bar, (query.data?.length ?? 0) > 0 ? /^order\.(expired|accepted)/ : /^order\.expired/, queryKey);
  return query;
}

/** Brings an expired order back to the board, accepted. Refused if its ingredients are gone. */
export function useRestoreOrder(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (order: Order) => changed(bar, order, "accepted", (request) => restoreOrder(request)),
    onSettled: () => {
      void refreshQueries(queryClient, ["board", bar]);
      void refreshQueries(queryClient, ["restorable", bar]);
    },
  });
}

/** Returns the ids of the orders with a status change in flight. */
export function useMovingIds(bar: string): ReadonlySet<string> {
  const moving = useMutationState({
    filters: { mutationKey: movesOf(bar), status: "pending" },
    select: ({ state }) => (state.variables as Move | undefined)?.order.id,
  });
  return new Set(moving.filter((id) => id !== undefined));
}
