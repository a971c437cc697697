import { t } from "@lingui/core/macro";
import { useEffect } from "react";
import { Button, ButtonLink } from "~/components/button";
import { Notice } from "~/components/states";
import { formatPrice } from "~/lib/money";
import { describeError } from "~/lib/problem";
import { formatRelative, useNow } from "~/lib/time";
import type { Submission } from "./cart";
import { endSubmission, releaseSubmission } from "./submission";
import styles from "./cart.module.css";
import { waitingBar } from "./waiting-bar";
import { useWaitingOrder, WAITING_MS_MAX, type Doubt } from "./waiting-order";

const WAITING_MINUTES_MAX = WAITING_MS_MAX / 60_000;

/** The message for each reason why a queued order was not sent automatically. */
const QUESTIONS: Record<Doubt, (made: string, price: string) => string> = {
  old: (made) => t`You started this order ${made} while offline. Do you still want it?`,
  price: (_, price) =>
    price === ""
      ? t`These drinks are now free. Your order hasn’t been placed yet.`
      : t`The price has changed to ${price}. Your order hasn’t been placed yet.`,
  replaced: () => t`An ingredient has run out, so the bar would use a substitute. Your order hasn’t been placed yet.`,
  short: () => t`The bar can no longer make all of this. Your order hasn’t been placed yet.`,
  paused: () => t`The bar isn’t taking orders right now. Yours is saved until ordering resumes.`,
  signed_out: () => t`You’re signed out. Sign in to send your order.`,
};

/** With these problems the order cannot be sent. The guest can only change it or wait. */
const IMPOSSIBLE: ReadonlySet<Doubt> = new Set(["short", "paused"]);

/** Shows the status of an order that was queued offline, and the guest's options. */
export function WaitingOrder({ barId, bar }: { barId: string; bar: string }) {
  const { waiting, isOnline, doubt, quote, error } = useWaitingOrder(barId);
  useEffect(() => waitingBar.set({ barId, bar }), [barId, bar]);
  if (waiting === null) return null;
  const price = quote === undefined ? "" : formatPrice(quote.total_minor, quote.currency);
  return (
    <div className={styles.submit} data-testid="waiting-order">
      <Notice tone="warn">
        {!isOnline && (
          <>
            <strong>{t`Your order is waiting for a connection.`}</strong>{" "}
            {waiting.totalMinor === 0
              ? t`We’ll send it when you’re back online. After ${WAITING_MINUTES_MAX} minutes, we’ll check with you first.`
              : t`We’ll send it at this price when you’re back online. After ${WAITING_MINUTES_MAX} minutes, we’ll check with you first.`}
          </>
        )}
        {isOnline && error !== null && describeError(error)}
        {isOnline && error === null && doubt === null && t`You’re back online. Checking your order…`}
        {isOnline && doubt !== null && <Question submission={waiting} doubt={doubt} price={price} />}
      </Notice>
      {doubt === "signed_out" && (
        <ButtonLink look="primary" large wide to="/sign-in" search={{ next: `/bars/${bar}/cart` }}>
          {t`Sign in and order`}
        </ButtonLink>
      )}
      {doubt !== null && doubt !== "signed_out" && !IMPOSSIBLE.has(doubt) && (
        <Button look="primary" large wide onClick={() => releaseSubmission(barId, waiting.key, quote?.total_minor)}>
          {price === "" ? t`Order now` : t`Order now for ${price}`}
        </Button>
      )}
      <Button look="quiet" wide onClick={() => endSubmission(barId, waiting, true)}>
        {t`Edit order`}
      </Button>
    </div>
  );
}

function Question({ submission, doubt, price }: { submission: Submission; doubt: Doubt; price: string }) {
  const now = useNow(15_000);
  return QUESTIONS[doubt](formatRelative(new Date(submission.sentAtMs).toISOString(), now), price);
}
