import { plural } from "@lingui/core/macro";
import { useWorkingOrders, type Order } from "~/features/orders/board/api";
import { isNew } from "~/features/orders/board/columns";
import { useOpenTabs, type Tab } from "~/features/billing/tabs/api";

/** The new orders, and the tabs whose bill is requested. Each is undefined until it has loaded. */
export interface Waiting {
  orders: Order[] | undefined;
  bills: Tab[] | undefined;
}

export function useWaiting(bar: string): Waiting {
  return {
    orders: useWorkingOrders(bar).data?.filter(isNew),
    bills: useOpenTabs(bar).data?.filter((tab) => tab.bill_requested_at),
  };
}

export function describeWaiting(kind: keyof Waiting, count: number): string {
  return kind === "orders"
    ? plural(count, { one: "# new order", other: "# new orders" })
    : plural(count, { one: "# bill requested", other: "# bills requested" });
}
