import { t } from "@lingui/core/macro";
import { useMatchRoute } from "@tanstack/react-router";
import { useEffect } from "react";
import { createPortal } from "react-dom";
import { decorateTitle } from "~/components/page";
import { isSoldHere, matchesUnconfirmedSale, ticketAt } from "~/features/billing/tabs/register/ticket";
import { useLiveOrders, useWorkingOrders } from "~/features/orders/board/api";
import { useIsConnectionLost } from "~/lib/connection";
import { useAccount } from "~/lib/session";
import { useStore } from "~/lib/store";
import styles from "./announcer.module.css";
import { useChime } from "./use-chime";
import { useHeaderSlot } from "./use-header-slot";
import { useIsOnDuty } from "./use-on-duty";
import { describeWaiting, useWaiting } from "./waiting";

/** Follows the bar's orders, and announces new ones and requested bills by sound and in the document's title. */
export function Announcer({ bar }: { bar: string }) {
  const matchRoute = useMatchRoute();
  const isAtBoard = matchRoute({ to: "/work/$bar" }) !== false;
  const isAtRegister = matchRoute({ to: "/work/$bar/register" }) !== false;
  const isWatching = useIsOnDuty(bar) || isAtBoard; // A board in the background still prints tickets.
  useLiveOrders(bar, isWatching);
  const { orders, bills } = useWaiting(bar);
  const ownId = useAccount()?.id;
  const { isRefetchError, isLoadingError } = useWorkingOrders(bar);
  const isStale = useIsConnectionLost() || isRefetchError || isLoadingError;
  const ticket = useStore(ticketAt(bar));
  // Registers can share an account, so an order that looks like this one's sale waits until the sale's id is known.
  const orderIds = orders
    ?.filter(
      (order) => !(isAtRegister && order.history[0]?.actor_id === ownId && matchesUnconfirmedSale(ticket, order)),
    )
    .map(({ id }) => id);
  const isMuted = useChime(
    {
      [`orders ${bar}`]: orderIds,
      [`bills ${bar}`]: bills?.map(({ id, bill_requested_at: at }) => `${id} ${at}`),
    },
    // A cashier needs no chime for the sale that they have just sent to the board.
    isAtRegister ? orderIds?.filter(isSoldHere) : [],
  );
  const count = isWatching ? (orders?.length ?? 0) + (bills?.length ?? 0) : 0;
  useEffect(() => {
    decorateTitle((title) => (count > 0 ? `(${count}) ` : "") + (isStale ? t`Not connected` : title));
    return decorateTitle;
  }, [count, isStale]);
  const slot = useHeaderSlot();
  return (
    <>
      {isMuted && slot !== null && createPortal(<p className={styles.muted}>{t`Tap to turn on sound`}</p>, slot)}
      <p aria-live="polite" className="visually-hidden">
        {orders !== undefined && orders.length > 0 && describeWaiting("orders", orders.length)}{" "}
        {bills !== undefined && bills.length > 0 && describeWaiting("bills", bills.length)}
      </p>
    </>
  );
}
