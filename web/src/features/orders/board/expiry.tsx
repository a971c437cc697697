import { plural, t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { List } from "~/components/staff/list";
import { LineNotice } from "~/components/staff/notice-line";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import type { OrderNames } from "~/lib/order-names";
import { describeError, isProblem } from "~/lib/problem";
import { formatClock } from "~/lib/time";
import { useRestorableOrders, useRestoreOrder, type Order } from "./api";
import { OrderRow } from "./order-row";

/** Warns that orders are about to expire, and explains how to prevent it. */
export function ExpiryWarning({ orders, now }: { orders: readonly Order[]; now: number }) {
  const times = orders.flatMap(({ expires_at: at }) => at ?? []).toSorted();
  const [first] = times;
  if (first === undefined) return null;
  const time = formatClock(first);
  return (
    <LineNotice
      tone="warn"
      label={plural(times.length, { one: "# order expires soon", other: "# orders expire soon" })}
      data-testid="expiry-warning"
    >
      <p>
        {Date.parse(first) <= now
          ? t`Orders are about to expire. Accept or start any order to keep them all.`
          : plural(times.length, {
              one: `# order expires at ${time}. Accept or start it to keep it.`,
              other: `# orders expire soon, the first at ${time}. Accept or start any order to keep them all.`,
            })}
      </p>
    </LineNotice>
  );
}

interface ExpiredOrdersProps {
  bar: string;
  names: OrderNames;
  /** The orders on the board. */
  working: readonly Order[];
}

/** Lists the expired orders that can still be restored. */
export function ExpiredOrders({ bar, names, working }: ExpiredOrdersProps) {
  const expired = useRestorableOrders(bar).data ?? [];
  if (expired.length === 0) return null;
  return (
    <LineNotice
      tone="bad"
      label={plural(expired.length, { one: "Restore # expired order", other: "Restore # expired orders" })}
    >
      <List>
        {expired.map((order) => (
          <ExpiredOrder key={order.id} bar={bar} names={names} working={working} order={order} />
        ))}
      </List>
    </LineNotice>
  );
}

function ExpiredOrder({ bar, names, working, order }: ExpiredOrdersProps & { order: Order }) {
  const restore = useRestoreOrder(bar);
  const { number } = order;
  // The guest was told that they can order again: restoring as well would make the drinks twice.
  const again = working.find((one) => one.customer_id === order.customer_id && one.placed_at > order.updated_at);
  const newer = again?.number;
  const onError = (error: unknown) => {
    const reason = describeError(error);
    const isStale = isProblem(error, "stale_version");
    showToast(
      isStale
        ? t`Order ${number} was already updated. The board has been refreshed.`
        : t`Order ${number} can’t be restored. ${reason}`,
      { isBad: true },
    );
  };
  const button = (
    <Button
      aria-label={t`Restore order ${number}`}
      disabled={restore.isPending}
      onClick={() => restore.mutate(order, { onError })}
    >
      {t({ message: "Restore", context: "Expired order" })}
    </Button>
  );
  return (
    <OrderRow order={order} names={names} end={button}>
      {newer !== undefined && <Notice tone="warn">{t`This guest has since placed order ${newer}.`}</Notice>}
    </OrderRow>
  );
}
