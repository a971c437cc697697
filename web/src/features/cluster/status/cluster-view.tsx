import { t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { Figures, Hint, Section } from "~/components/staff/section";
import { Notice, Pill, Skeleton } from "~/components/states";
import { barTimeFormat, useNow } from "~/lib/time";
import { describeFault } from "./changes";
import { Diagram } from "./diagram";
import { describeOutage, formatCount, labelFault, labelRole, toneOf } from "./labels";
import { isReachable, type Member, type Snapshot } from "./snapshot";
import { useWatch, type Change } from "./watch";
import { describeMachines } from "./words";
import styles from "./cluster-view.module.css";

const STALE_AFTER_MS = 3_000;
const formatTime = barTimeFormat({ timeStyle: "medium" });

/** Shows the cluster's members and elections as they change. */
export function ClusterView() {
  const { snapshot, updatedAtMs, isLost, servingId, changes } = useWatch();
  const nowMs = useNow(1_000);
  if (snapshot === null)
    return isLost ? (
      <Notice tone="bad">{t`This page can’t reach any server. It will keep trying.`}</Notice>
    ) : (
      <Skeleton rows={4} label={t`Loading server status`} />
    );
  const { members, health, reportedBy: name } = snapshot;
  const isStale = isLost || nowMs - updatedAtMs > STALE_AFTER_MS;
  const hasPeers = members.length > 1;
  const isServed = hasPeers && !isStale && members.some((member) => member.id === servingId && isReachable(member));
  const shown = { isStale, servingId: isServed ? servingId : null };
  const headline = isStale ? { tone: "unknown", text: t`Status unknown` } : describeOutage(health.outage);
  const isDegraded = headline.tone === "good" && members.some(({ fault }) => fault !== null);
  const time = formatTime(updatedAtMs);
  const figure = (count: number) => (isStale ? "?" : formatCount(count));
  return (
    <>
      <div className={styles.overview}>
        <section className={styles.stage} data-tone={isDegraded ? "warn" : headline.tone}>
          <div>
            <h2>{headline.text}</h2>
            <Hint>{isStale ? t`Last updated at ${time}` : t`Live, as seen by ${name}`}</Hint>
          </div>
          <Diagram snapshot={snapshot} {...shown} />
          {isStale ? (
            <Notice tone="plain">{t`This page can’t reach any server. It will keep trying.`}</Notice>
          ) : (
            <Summary snapshot={snapshot} nowMs={nowMs} />
          )}
        </section>
        {hasPeers && (
          <div className={styles.side}>
            <Figures
              figures={[
                [t`Can still fail`, figure(health.may_fail)],
                [t({ message: "Term", context: "Raft" }), figure(snapshot.term)],
                [t`Log position`, figure(snapshot.position)],
              ]}
            />
            <Changes changes={changes} />
          </div>
        )}
      </div>
      <List aria-label={t`Cluster members`}>
        {members.map((member) => (
          <MemberRow key={member.id} member={member} hasPeers={hasPeers} {...shown} />
        ))}
      </List>
    </>
  );
}

function Summary({ snapshot: { health, members }, nowMs }: { snapshot: Snapshot; nowMs: number }) {
  const machines = describeMachines(health, nowMs);
  const faults = members
    .filter(({ fault }) => fault !== "unreachable")
    .flatMap((member) => describeFault(member) ?? []);
  // "All servers are online" would hide a member that responds but does not work.
  const notices = faults.length > 0 && machines.tone === "good" ? faults : [machines, ...faults];
  return notices.map(({ tone, text }) => (
    <Notice key={text} tone={tone}>
      {text}
    </Notice>
  ));
}

interface MemberRowProps {
  member: Member;
  hasPeers: boolean;
  isStale: boolean;
  servingId: string | null;
}

function MemberRow({ member, hasPeers, isStale, servingId }: MemberRowProps) {
  const isCurrent = !isStale && isReachable(member);
  const fact = (label: string, known: string | number | null) => {
    const value = typeof known === "number" ? formatCount(known) : known;
    return `${label}: ${isCurrent || value === null ? (value ?? t`Unknown`) : t`was ${value}`}`;
  };
  const facts = [
    hasPeers && fact(t`Role`, isCurrent ? labelRole(member.role) : null),
    fact(t`Log position`, member.position),
    hasPeers && fact(t`Lag`, member.lag),
    fact(t`Version`, member.version),
    member.id === servingId && t`This page`,
  ];
  return (
    <ListRow
      aria-label={member.name}
      title={member.name}
      badge={<Pill tone={isStale ? "plain" : toneOf(member)}>{isStale ? t`Unknown` : labelFault(member.fault)}</Pill>}
      detail={facts.filter(Boolean).join(" · ")}
    />
  );
}

function Changes({ changes }: { changes: Change[] }) {
  return (
    <Section title={t`Timeline`} hint={t`Changes since you opened this page`}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The keyboard must be able to scroll it. */}
      <div role="log" aria-label={t`Timeline`} tabIndex={0} className={styles.timeline}>
        <ol>
          {changes.map(({ id, tone, text, atMs }) => (
            <li key={id} data-tone={tone}>
              <span>{text}</span> <time className="number">{formatTime(atMs)}</time>
            </li>
          ))}
        </ol>
      </div>
    </Section>
  );
}
