import { t } from "@lingui/core/macro";
import { Button, ButtonLink } from "~/components/button";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { describeChanges } from "~/lib/order-status";
import { describeError } from "~/lib/problem";
import { guardTaps } from "~/lib/tap-guard";
import { describeLevel, useAlertedLevels } from "~/lib/stock-levels";
import { formatRelative, useNow } from "~/lib/time";
import { useInbox, useMarkRead, type Notification } from "./api";
import { describe } from "./words";
import styles from "./inbox.module.css";

/** Lists the account's notifications, newest first. */
export function InboxView() {
  const inbox = useInbox();
  const markRead = useMarkRead();
  const now = useNow(30_000);
  if (inbox.isPending) return <Skeleton rows={4} label={t`Loading your notifications`} />;
  if (inbox.data === undefined) return <ErrorState error={inbox.error} onRetry={() => void inbox.refetch()} />;
  const { items, unread_count: unread } = inbox.data;
  if (items.length === 0) {
    return (
      <EmptyState title={t`No notifications`}>
        <p>{t`Updates on your orders will appear here.`}</p>
      </EmptyState>
    );
  }
  const read = (one?: Notification) =>
    markRead.mutate(one, { onError: (error) => showToast(describeError(error), { isBad: true }) });
  return (
    <>
      <div className={styles.top}>
        <p role="status">{unread === 0 ? t`You’re all caught up.` : t`${unread} unread`}</p>
        {unread > 0 && (
          <Button disabled={markRead.isPending} onClick={() => read()}>
            {t`Mark all as read`}
          </Button>
        )}
      </div>
      <ul ref={guardTaps} className={styles.notifications}>
        {items.map((one) => (
          <Row key={one.id} one={one} now={now} onRead={() => read(one)} />
        ))}
      </ul>
    </>
  );
}

function Row({ one, now, onRead }: { one: Notification; now: number; onRead(): void }) {
  const { reason } = one;
  const bar = one.bar.name;
  const when = formatRelative(one.at, now);
  return (
    <li className={styles.notification} data-testid="notification" data-read={one.is_read}>
      <span className={styles.words}>
        <strong>
          {!one.is_read && <span className="visually-hidden">{t`Unread:`} </span>}
          {one.kind === "stock.low" ? <StockStatus one={one} /> : describe(one)}
        </strong>
        {one.changes && <span>{describeChanges(one.changes)}</span>}
        {one.kind.startsWith("order.") && reason !== "" && <span>{t`“${reason}”`}</span>}
        <span className={styles.detail}>{t`${bar}, ${when}`}</span>
      </span>
      <span
        onClickCapture={() => {
          if (!one.is_read) onRead();
        }}
      >
        <Subject one={one} />
      </span>
    </li>
  );
}

/** Describes the ingredient's current stock, rather than its stock when the alert was raised. */
function StockStatus({ one }: { one: Notification }) {
  const { data: levels } = useAlertedLevels(one.bar.slug);
  if (levels === undefined) return describe(one);
  const level = levels.find(({ alert }) => alert?.id === one.id);
  const name = one.subject_name;
  return level === undefined ? t`${name} is no longer low.` : describeLevel(level);
}

/** A link to the page that the notification is about. */
function Subject({ one: { kind, bar, subject_id: id } }: { one: Notification }) {
  if (kind.startsWith("order."))
    return (
      <ButtonLink to="/orders/$orderId" params={{ orderId: id }}>
        {t`See order`}
      </ButtonLink>
    );
  if (kind.startsWith("stock."))
    return (
      <ButtonLink to="/work/$bar/alerts" params={{ bar: bar.slug }}>
        {t`View alerts`}
      </ButtonLink>
    );
  if (kind.startsWith("webhook."))
    return (
      <ButtonLink to="/work/$bar/webhooks" params={{ bar: bar.slug }}>
        {t`View webhooks`}
      </ButtonLink>
    );
  return (
    <ButtonLink to="/work/$bar/staff" params={{ bar: bar.slug }}>
      {t`View staff`}
    </ButtonLink>
  );
}
