import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { Link, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { listMyOrders } from "~/client/sdk.gen";
import { Icon } from "~/components/icon";
import { unwrap } from "~/lib/api";
import { useTopic } from "~/lib/live";
import { hasEnded } from "~/lib/order-status";
import { useRefreshOn } from "~/lib/refresh-on";
import { useStore } from "~/lib/store";
import { useNow } from "~/lib/time";
import type { Order } from "./orders-api";
import styles from "./ready-banner.module.css";
import { awaitsPickup, createOrderIds, useReadySignal } from "./ready-signal";

const ORDERS_READ_MAX = 10;
const QUERY_KEY = ["orders", "latest"];
const NO_ORDERS: readonly Order[] = [];

const dismissed = createOrderIds("ready.dismissed");

/** The account's latest orders, except the one whose page is open. They are read only once one may be ready. */
function useOtherOrders(shownId: string | undefined): readonly Order[] {
  const [news, setNews] = useState({ unread: 0, ready: 0 });
  const [isPolling, setIsPolling] = useState(false);
  useTopic<{ unread: number; "order.ready"?: number }>("me", {
    onState: ({ items }) => setNews({ unread: items.unread, ready: items["order.ready"] ?? 0 }),
    onPoll: () => setIsPolling(true),
  });
  // A ready order leaves an unread notification, which outlasts a reload.
  const enabled = shownId === undefined && (isPolling || news.unread > 0 || news.ready > 0);
  const { data = NO_ORDERS } = useQuery({
    queryKey: QUERY_KEY,
    queryFn: async () => (await unwrap(listMyOrders({ query: { limit: ORDERS_READ_MAX } }))).items,
    staleTime: 0,
    enabled,
  });
  const staysInBackground = data.some(({ status }) => !hasEnded(status));
  useRefreshOn("", /^order\./, QUERY_KEY, { topic: enabled ? "me" : null, staysInBackground });
  return shownId === undefined ? data : NO_ORDERS;
}

/** Tells a guest that an order is ready, until it is picked up or dismissed. An order's page has its own status. */
export function ReadyBanner() {
  const orders = useOtherOrders(useParams({ strict: false }).orderId);
  const now = useNow(60_000);
  const hidden = useStore(dismissed);
  useReadySignal(orders, now);
  const order = orders.findLast((one) => awaitsPickup(one, now) && !hidden.includes(one.id));
  return <div aria-live="assertive">{order !== undefined && <Banner order={order} />}</div>;
}

function Banner({ order: { id, number, lines } }: { order: Order }) {
  const dismiss = () => dismissed.add(id);
  const isOneDrink = lines.length === 1 && lines[0]?.quantity === 1;
  return (
    <div className={styles.banner} data-testid="ready-banner">
      <Link to="/orders/$orderId" params={{ orderId: id }} onClick={dismiss}>
        <strong>{isOneDrink ? t`Your drink is ready` : t`Your drinks are ready`}</strong>
        <span>{t`Order ${number}`}</span>
      </Link>
      <button type="button" aria-label={t`Dismiss`} onClick={dismiss}>
        <Icon name="close" />
      </button>
    </div>
  );
}
