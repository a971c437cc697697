import { t } from "@lingui/core/macro";
import { Corrections } from "~/components/staff/corrections";
import { List, ListRow } from "~/components/staff/list";
import { Loaded } from "~/components/staff/section";
import { EmptyState, Pill } from "~/components/states";
import { byUrgency, describeAffected, describeState, useAlertedLevels, type Level } from "~/lib/stock-levels";
import { GotIt } from "./got-it";

/** The current shortages, most urgent first. */
export function AlertsView({ bar }: { bar: string }) {
  return (
    <Loaded query={useAlertedLevels(bar)} label={t`Loading alerts`}>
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
