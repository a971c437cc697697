import { Notice } from "~/components/states";
import { useNow } from "~/lib/time";
import { useUpkeep } from "./api";
import { ClusterLink } from "./cluster-link";
import { describeBackups, describeMachines } from "./words";
import styles from "./cluster.module.css";

const MINUTE_MS = 60_000;

/** Shows one notice each for server and backup problems, and nothing while both are healthy. */
export function ClusterLine() {
  const upkeep = useUpkeep();
  const now = useNow(MINUTE_MS);
  if (upkeep.data === undefined || upkeep.data === null) return null;
  const machines = describeMachines(upkeep.data, now);
  const backups = describeBackups(upkeep.data, now);
  // "Backups are off" appears only on the cluster page, so that it does not distract during service.
  const told = [machines.tone !== "good" && machines, backups.tone === "bad" && backups].filter((one) => one !== false);
  if (told.length === 0) return null;
  return (
    <div className={styles.line} data-testid="machines-line">
      {told.map(({ tone, text }) => (
        <Notice key={text} tone={tone}>
          {text} <ClusterLink />
        </Notice>
      ))}
    </div>
  );
}
