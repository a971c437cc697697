import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { List, ListRow } from "~/components/staff/list";
import { EmptyState, ErrorState, Pill, Skeleton } from "~/components/states";
import type { Destination } from "~/components/staff/actions";
import { showFailure } from "~/components/staff/failure-toast";
import { describeChanges } from "~/lib/order-status";
import { describeLevel, useAlertedLevels } from "~/lib/stock-levels";
import { formatRelative, useNow } from "~/lib/time";
import { useInbox, useMarkRead, type Notification } from "./api";
import { describe } from "./words";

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
  const read = (one?: Notification) => markRead.mutate(one, { onError: showFailure });
  return (
    <div className="stack">
      <div className="cluster centred">
        <p role="status">{unread === 0 ? t`You’re all caught up.` : t`${unread} unread`}</p>
        {unread > 0 && (
          <Button disabled={markRead.isPending} onClick={() => read()}>
            {t`Mark all as read`}
          </Button>
        )}
      </div>
      <List>
        {items.map((one) => {
          const Shown = one.kind === "stock.low" ? StockRow : Row;
          return <Shown key={one.id} one={one} now={now} onRead={() => read(one)} />;
        })}
      </List>
    </div>
  );
}

interface RowProps {
  one: Notification;
  now: number;
  onRead(): void;
}

function Row({ one, now, onRead, title = describe(one) }: RowProps & { title?: string | undefined }) {
  const { reason } = one;
  const bar = one.bar.name;
  const when = formatRelative(one.at, now);
  return (
    <ListRow
      data-testid="notification"
      title={title}
      badge={!one.is_read && <Pill tone="accent">{t`Unread`}</Pill>}
      detail={t`${bar}, ${when}`}
      target={{ link: subjectOf(one) }}
      onClickCapture={() => one.is_read || onRead()}
    >
      {one.changes && <span>{describeChanges(one.changes)}</span>}
      {one.kind.startsWith("order.") && reason !== "" && <span>{t`“${reason}”`}</span>}
    </ListRow>
  );
}

/** Describes the ingredient's current stock, rather than its stock when the alert was raised. */
function StockRow(props: RowProps) {
  const { id, bar, subject_name: name } = props.one;
  const { data: levels } = useAlertedLevels(bar.slug);
  const level = levels?.find(({ alert }) => alert?.id === id);
  return <Row {...props} title={levels && (level ? describeLevel(level) : t`${name} is no longer low.`)} />;
}

/** Returns the page that the notification is about. */
function subjectOf({ kind, bar, subject_id: orderId }: Notification): Destination {
  if (kind.startsWith("order.")) return { to: "/orders/$orderId", params: { orderId } };
  const params = { bar: bar.slug };
  if (kind.startsWith("stock.")) return { to: "/work/$bar/alerts", params };
  return { to: kind.startsWith("webhook.") ? "/work/$bar/webhooks" : "/work/$bar/staff", params };
}
