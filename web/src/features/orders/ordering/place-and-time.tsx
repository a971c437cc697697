import { plural, t } from "@lingui/core/macro";
import { useEffect, useMemo } from "react";
import { Notice } from "~/components/states";
import { hasEnded, isCancellable } from "~/lib/order-status";
import { formatClock, useNow } from "~/lib/time";
import { usePlace, type Order } from "./orders-api";
import {
  formatReadyTime,
  formatWait,
  isLate,
  isOver,
  readEstimates,
  readyTimeOf,
  rememberEstimates,
  tell,
  type Told,
} from "./ready-time";
import styles from "./tracking.module.css";

function describePosition(position: number): string {
  const ahead = position - 1;
  return ahead === 0 ? t`You’re next` : plural(ahead, { one: "# order ahead of you", other: "# orders ahead of you" });
}

/** Returns the first and latest ready-time estimates shown to the guest, including those from before a reload. */
function useEstimates(orderId: string, place: ReturnType<typeof usePlace>): Told | null {
  const wait = place.data?.wait ?? null;
  const { dataUpdatedAt } = place;
  const told = useMemo(
    () => tell(readEstimates(orderId), wait === null ? null : readyTimeOf(wait, dataUpdatedAt)),
    [orderId, wait, dataUpdatedAt],
  );
  useEffect(() => {
    if (told !== null) rememberEstimates(orderId, told);
  }, [orderId, told]);
  return told;
}

/** Shows an open order's position in the queue and its estimated ready time. */
export function PlaceAndTime({ order }: { order: Order }) {
  const place = usePlace(order);
  const told = useEstimates(order.id, place);
  const now = useNow(10_000);
  if (hasEnded(order.status) || order.status === "ready" || order.is_left_over) return null;

  const position = isCancellable(order.status) ? (place.data?.position ?? null) : null;
  const expiresAt = order.status === "placed" ? place.data?.expires_at : undefined;
  const ready = told === null || isOver(told.latest, now) ? null : told.latest;
  return (
    <>
      <dl className={styles.facts}>
        {position !== null && (
          <div>
            <dt>{t`Place in queue`}</dt>
            <dd data-testid="place">{describePosition(position)}</dd>
          </div>
        )}
        {ready !== null && (
          <div>
            <dt>{t`Ready`}</dt>
            <dd data-testid="ready-time">
              {formatReadyTime(ready)} <span>{formatWait(ready, now)}</span>
            </dd>
          </div>
        )}
      </dl>
      {expiresAt === undefined ? (
        told !== null && isLate(told, now) && <Late told={told} hasNewTime={ready !== null} />
      ) : (
        <Expiring at={expiresAt} now={now} />
      )}
    </>
  );
}

function Expiring({ at, now }: { at: string; now: number }) {
  if (Date.parse(at) <= now)
    return (
      <Notice tone="warn">{t`The bar hasn’t accepted your order, and it is about to expire. Ask at the bar.`}</Notice>
    );
  const time = formatClock(at);
  return (
    <Notice tone="warn">{t`The bar hasn’t accepted your order yet. It expires at ${time} unless they do. Ask at the bar.`}</Notice>
  );
}

function Late({ told, hasNewTime }: { told: Told; hasNewTime: boolean }) {
  const first = formatReadyTime(told.first);
  return (
    <Notice tone="warn">
      {hasNewTime
        ? t`Your order is taking longer than our first estimate (${first}). We’ve updated the time above.`
        : t`Your order is taking longer than estimated (${first}). It’s still in the queue. Ask at the bar if you’re in a hurry.`}
    </Notice>
  );
}
