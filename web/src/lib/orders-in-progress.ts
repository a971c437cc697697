import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getQueue, moveOrder } from "~/client/sdk.gen";
import type { OrderAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { changeOrderStatus } from "~/lib/order-change";
import { useRefreshOn } from "~/lib/refresh-on";

/** Loads the orders in preparation, and marks one of them as ready. */
export function useOrdersInProgress(bar: string, onError: (error: Error) => void) {
  const queryClient = useQueryClient();
  const queryKey = ["stock", bar, "in-progress"];
  useRefreshOn(bar, /^order\./, queryKey);
  const { data: orders = [] } = useQuery({
    queryKey,
    queryFn: async () => {
      const read = (headers: object) => unwrap(getQueue({ path: { bar }, headers: { ...headers } }));
      return (await readWithMinIndex(bar, read)).items.filter(({ status }) => status === "preparing");
    },
  });
  const markReady = useMutation({
    mutationFn: (order: OrderAnswer) =>
      changeOrderStatus(bar, order, "ready", (request) => moveOrder({ ...request, body: { to: "ready" } })),
    onError,
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
  return { orders, markReady };
}
