import { t } from "@lingui/core/macro";
import { Corrections } from "~/components/staff/corrections";
import { List, ListRow } from "~/components/staff/list";
import { Disclosure, Loaded } from "~/components/staff/section";
import { EmptyState, Pill } from "~/components/states";
import { byUrgency, describeAffected, describeState, useAlertedLevels, type Level } from "~/lib/stock-levels";
import { formatRelative, useNow } from "~/lib/time";
import { usePastAlerts } from "./api";
import { GotIt } from "./got-it";

/** The current shortages, most urgent first, and past alerts. */
export function AlertsView({ bar }: { bar: string }) {
  const levels = useAlertedLevels(bar);
  const past = usePastAlerts(bar).data ?? [];
  const now = useNow(30_000);
  return (
    <>
      <Loaded query={levels} label={t`Loading alerts`}>
        {(all) =>
          all.length > 0 ? (
            <List>
              {all.toSorted(byUrgency).map((level) => (
                <AlertRow key={level.ingredient_id} bar={bar} level={level} />
              ))}
            </List>
          ) : (
            <EmptyState title={t`No low-stock alerts`}>
              <p>{t`You’ll get an alert here when an ingredient runs low or there isn’t enough for an order.`}</p>
            </EmptyState>
          )
        }
      </Loaded>
      {past.length > 0 && (
        <Disclosure title={t`Past alerts (${past.length})`}>
          <List>
            {past.map(({ id, ingredient_name: name, opened_at: openedAt, resolved_at: resolvedAt }) => (
              <ListRow
                key={id}
                title={name}
                badge={<Pill tone="good">{t`Restocked`}</Pill>}
                detail={formatRelative(resolvedAt ?? openedAt, now)}
              />
            ))}
          </List>
        </Disclosure>
      )}
    </>
  );
}

function AlertRow({ bar, level }: { bar: string; level: Level }) {
  return (
    <ListRow
      data-testid="alert"
      title={describeState(level)}
      detail={describeAffected(level)}
      end={
        level.alert?.state === "open" ? (
          <GotIt bar={bar} alert={level.alert} look="quiet" />
        ) : (
          <Pill tone="plain">{t`Seen`}</Pill>
        )
      }
    >
      <Corrections bar={bar} level={level} />
    </ListRow>
  );
}
