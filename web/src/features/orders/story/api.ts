import { useQuery } from "@tanstack/react-query";
import { getOrderStory } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";

/** Loads an order's story, and keeps it current. */
export function useOrderStory(bar: string, orderId: string) {
  const queryKey = ["order-story", bar, orderId];
  const path = { bar, order_id: orderId };
  useRefreshOn(bar, /^(order|stock|tab)\./, queryKey);
  return useQuery({
    queryKey,
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getOrderStory({ path, headers }))),
  });
}
