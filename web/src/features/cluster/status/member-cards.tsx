import { t } from "@lingui/core/macro";
import { Pill } from "~/components/states";
import { formatCount, labelFault, labelRole, toneOf } from "./labels";
import { isReachable, type Member } from "./snapshot";
import styles from "./member-cards.module.css";

interface MemberCardsProps {
  members: Member[];
  servingId: string | null;
  isStale: boolean;
}

export function MemberCards({ members, servingId, isStale }: MemberCardsProps) {
  const hasPeers = members.length > 1;
  return (
    <ul aria-label={t`Cluster members`} className={styles.cards}>
      {members.map((member) => {
        const isCurrent = !isStale && isReachable(member);
        return (
          <li key={member.id} aria-label={member.name} data-current={isCurrent}>
            <div className={styles.head}>
              <h2>{member.name}</h2>
              {member.id === servingId && <span className="visually-hidden">{t`This page`}</span>}
              <Pill tone={isStale ? "plain" : toneOf(member)}>{isStale ? t`Unknown` : labelFault(member.fault)}</Pill>
            </div>
            <dl>
              {hasPeers && <Fact label={t`Role`} known={isCurrent ? labelRole(member.role) : null} isCurrent />}
              <Fact label={t`Log position`} known={member.position} isCurrent={isCurrent} />
              {hasPeers && <Fact label={t`Lag`} known={member.lag} isCurrent={isCurrent} />}
              <Fact label={t`Version`} known={member.version} isCurrent={isCurrent} />
            </dl>
          </li>
        );
      })}
    </ul>
  );
}

function Fact({ label, known, isCurrent }: { label: string; known: string | number | null; isCurrent: boolean }) {
  const value = typeof known === "number" ? formatCount(known) : known;
  return (
    <div>
      <dt>{label}</dt>
      <dd className="number">{isCurrent || value === null ? (value ?? t`Unknown`) : t`was ${value}`}</dd>
    </div>
  );
}
