import { plural, t } from "@lingui/core/macro";
import type { OrderAnswer as Order } from "~/client/types.gen";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { List } from "~/components/staff/list";
import { LineNotice } from "~/components/staff/notice-line";
import { Notice } from "~/components/states";
import type { OrderNames } from "~/lib/order-names";
import { describeError } from "~/lib/problem";
import { formatDayAndClock } from "~/lib/time";
import { useCloseLeftOver, useLeftOverOrders } from "./left-over-api";
import { OrderRow } from "./order-row";

/** Asks whether the orders that are still open from an earlier business day were made. */
export function LeftOverOrders({ bar, names, queue }: { bar: string; names: OrderNames; queue: readonly Order[] }) {
  const page = useLeftOverOrders(bar, queue).data;
  const close = useCloseLeftOver(bar);
  if (page === undefined || page.items.length === 0) return null;
  const orders = page.items;
  const unmade = orders.filter(({ status }) => status !== "ready");
  const count = orders.length;
  const answersFor = (order: Order) => {
    const { number } = order;
    const [yes, no] = order.status === "ready" ? [t`Picked up`, t`Not picked up`] : [t`Made`, t`Not made`];
    return [yes, no].map((label) => (
      <Button
        key={label}
        aria-label={`${label}: ${t`Order ${number}`}`}
        disabled={close.isPending}
        onClick={() => close.mutate({ orders: [order], isYes: label === yes })}
      >
        {label}
      </Button>
    ));
  };
  return (
    <LineNotice
      tone="warn"
      label={plural(count, { one: "# order from an earlier day", other: "# orders from earlier days" })}
      data-testid="left-over-orders"
    >
      <p>
        {plural(count, { one: "Was it made?", other: "Were they made?" })}{" "}
        {page.next_cursor !== null && t`More will follow.`}
      </p>
      {count > 1 && (
        <div className="cluster">
          <ConfirmButton
            look="quiet"
            label={t`All made`}
            disabled={close.isPending}
            question={t`Were all of them made?`}
            answer={t`Yes, all were made`}
            onConfirm={() => close.mutate({ orders, isYes: true })}
          >
            {t`Their ingredients come off the stock, unless you counted it on a later business day or after the order was started. Unpaid drinks are still owed.`}
          </ConfirmButton>
          {unmade.length > 0 && (
            <ConfirmButton
              look="quiet"
              label={t`None made`}
              disabled={close.isPending}
              question={t`Cancel the orders that were never marked ready?`}
              answer={t`Yes, none were made`}
              onConfirm={() => close.mutate({ orders: unmade, isYes: false })}
            >
              {t`Their ingredients become available again, and nobody is charged for them.`}
            </ConfirmButton>
          )}
        </div>
      )}
      {close.isError && <Notice tone="bad">{describeError(close.error)}</Notice>}
      <List>
        {orders.map((order) => (
          <OrderRow key={order.id} order={order} names={names} end={answersFor(order)}>
            <small>{formatDayAndClock(order.placed_at)}</small>
          </OrderRow>
        ))}
      </List>
    </LineNotice>
  );
}
