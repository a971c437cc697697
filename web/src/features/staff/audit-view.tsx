import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { ErrorState, Skeleton } from "~/components/states";
import type { AuditEventAnswer } from "~/client/types.gen";
import { formatRelative, useNow } from "~/lib/time";
import { useAudit } from "./api";
import { describeAction, describeChanges } from "./audit-words";
import styles from "./staff.module.css";

/** Who changed what, newest first. */
export function AuditView({ bar }: { bar: string }) {
  const audit = useAudit(bar);
  const now = useNow(60_000);
  if (audit.isPending) return <Skeleton rows={4} label={t`Loading activity`} />;
  if (audit.data === undefined) return <ErrorState error={audit.error} onRetry={() => void audit.refetch()} />;
  return (
    <div className={styles.staff}>
      <ul className={styles.people}>
        {audit.data.pages
          .flatMap(({ items }) => items)
          .map((event) => (
            <AuditLine key={event.id} event={event} now={now} />
          ))}
      </ul>
      {audit.hasNextPage && (
        <Button disabled={audit.isFetchingNextPage} onClick={() => void audit.fetchNextPage()}>
          {t`Show older`}
        </Button>
      )}
    </div>
  );
}

function AuditLine({ event, now }: { event: AuditEventAnswer; now: number }) {
  return (
    <li className={styles.person} data-testid="audit-event">
      <span>
        <strong>{event.actor_name || t`Someone`}</strong> {describeAction(event.action)} {event.target_name}
        {describeChanges(event.changes).map((change) => (
          <span key={change} className={styles.hint}>
            {change}
          </span>
        ))}
      </span>
      <time className={styles.hint} dateTime={event.at}>
        {formatRelative(event.at, now)}
      </time>
    </li>
  );
}
