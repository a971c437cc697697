import { t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { ErrorState, Notice, Pill, Skeleton } from "~/components/states";
import { useNow } from "~/lib/time";
import { useUpkeep } from "./api";
import { describeBackups, describeMachines } from "./words";
import styles from "./cluster.module.css";

const MINUTE_MS = 60_000;

/** Shows the bar's owner the status of the servers and backups. */
export function ClusterPanel() {
  const upkeep = useUpkeep();
  const now = useNow(MINUTE_MS);
  if (upkeep.isPending) return <Skeleton rows={2} label={t`Loading server status`} />;
  if (upkeep.data === undefined) return <ErrorState error={upkeep.error} onRetry={() => void upkeep.refetch()} />;
  if (upkeep.data === null) return null;
  const told = [describeMachines(upkeep.data, now), describeBackups(upkeep.data, now)];
  return (
    <Section title={t`Server status`} data-testid="machines">
      {told.map(({ tone, text }) => (
        <Notice key={text} tone={tone}>
          {text}
        </Notice>
      ))}
      {upkeep.data.backups === null && (
        <p>
          {t`To turn on backups, run this on the server:`} <code>bitebyte backup create --store FOLDER</code>
        </p>
      )}
      {upkeep.data.machines.length > 1 && (
        <List>
          {upkeep.data.machines.map(({ name, answers }) => (
            <ListRow
              key={name}
              title={name}
              end={<Pill tone={answers ? "good" : "bad"}>{answers ? t`online` : t`offline`}</Pill>}
            />
          ))}
        </List>
      )}
    </Section>
  );
}

/** Shows one notice each for server and backup problems, and nothing while both are healthy. */
export function ClusterLine() {
  const upkeep = useUpkeep();
  const now = useNow(MINUTE_MS);
  if (upkeep.data === undefined || upkeep.data === null) return null;
  const machines = describeMachines(upkeep.data, now);
  const backups = describeBackups(upkeep.data, now);
  // "Backups are off" appears only in the settings, so that it does not distract during service.
  const told = [machines.tone !== "good" && machines, backups.tone === "bad" && backups].filter((one) => one !== false);
  if (told.length === 0) return null;
  return (
    <div className={styles.line} data-testid="machines-line">
      {told.map(({ tone, text }) => (
        <Notice key={text} tone={tone}>
          {text}
        </Notice>
      ))}
    </div>
  );
}
