import { t } from "@lingui/core/macro";
import { Select } from "~/components/field";
import { showFailure } from "~/components/staff/failure-toast";
import { Check } from "~/components/staff/form";
import { Hint, Section } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { useBar, useChangeBar } from "~/lib/bar";
import { formatTimeOfDay, useNow } from "~/lib/time";
import { changesFrom, dayBegins } from "./day-begins";

/** The settings for the start of the business day and for party mode. */
export function SettingsView({ bar }: { bar: string }) {
  const { data, isPending, error, refetch } = useBar(bar);
  const set = useChangeBar(bar);
  const now = useNow(60_000);
  if (isPending) return <Skeleton rows={4} label={t`Loading settings`} />;
  if (data === undefined) return <ErrorState error={error} onRetry={() => void refetch()} />;
  const time = formatTimeOfDay(data.day_begins_at);
  const isMidnight = data.day_begins_at === "00:00";
  const from = changesFrom(data.day_begins_from, data.timezone, now);
  const change = (day_begins_at: string) => set.mutate({ day_begins_at }, { onError: showFailure });

  return (
    <>
      <Section title={t`Business day`}>
        <Select
          label={t`Business day starts at`}
          value={data.day_begins_at}
          options={dayBegins(data.day_begins_at)}
          onChange={change}
        />
        <Hint data-testid="night-in-words">
          {isMidnight
            ? t`Orders after midnight count towards the next day. If you serve past midnight, choose a time after closing. Order numbers reset to 1 at midnight, and reports are grouped by business day.`
            : t`Orders before ${time} count towards the previous day. Order numbers reset to 1 at ${time}, and reports are grouped by business day.`}
        </Hint>
        {from !== null && (
          <p role="status" data-testid="night-from">
            {t`Takes effect from ${from}. Earlier days won’t change.`}
          </p>
        )}
      </Section>
      <Section title={data.kind === "home" ? t`Prices` : t`Party mode`}>
        <Check
          checked={data.party_mode}
          disabled={set.isPending}
          onChange={(event) => set.mutate({ party_mode: event.currentTarget.checked }, { onError: showFailure })}
        >
          {t`Drinks are free, and no prices are shown.`}
          <Hint>{t`Your prices come back when you turn this off. Drinks added in party mode are then hidden until you set a price.`}</Hint>
        </Check>
      </Section>
    </>
  );
}
