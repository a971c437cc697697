import { t } from "@lingui/core/macro";
import { labelFault, labelRole, toneOf } from "./labels";
import { isReachable, isVoter, type Member, type Snapshot } from "./snapshot";
import styles from "./diagram.module.css";

const DISC_RADIUS = 40;
const QUORUM_RADIUS = 42;
const NAME_LENGTH_MAX = 14;
/** The room around a member's centre for its disc and labels. */
const MARGIN = { x: 100, y: 104 };

const GLYPHS = {
  leader: "M-16 9-19-10-8-2 0-15 8-2 19-10 16 9ZM-15 16H15",
  database: "M-14-11a14 5.5 0 0 0 28 0a14 5.5 0 0 0-28 0V11a14 5.5 0 0 0 28 0V-11M-14 0a14 5.5 0 0 0 28 0",
  unreachable: "M-11-11 11 11M11-11-11 11",
};

interface Placed {
  member: Member;
  x: number;
  y: number;
}

/** Places the members on a circle. Each keeps its place when roles change, so that the eye can follow an election. */
function placeMembers(members: Member[]): Placed[] {
  const radius = members.length === 1 ? 0 : Math.max(148, 33 * members.length);
  const firstAngle = members.length % 2 === 0 ? -Math.PI / members.length : 0;
  return members.map((member, index) => {
    const angle = firstAngle + (2 * Math.PI * index) / members.length;
    return { member, x: Math.round(radius * Math.sin(angle)), y: Math.round(-radius * Math.cos(angle)) };
  });
}

function viewBoxOf(placed: Placed[]): string {
  const right = Math.max(120, ...placed.map(({ x }) => x)) + MARGIN.x;
  const top = Math.min(...placed.map(({ y }) => y)) - MARGIN.y;
  const bottom = Math.max(...placed.map(({ y }) => y)) + MARGIN.y;
  return `${-right} ${top} ${2 * right} ${bottom - top}`;
}

/** Shortens a name in the middle, because the names of pods differ only at the end. */
function shorten(name: string): string {
  return name.length > NAME_LENGTH_MAX ? `${name.slice(0, 7)}…${name.slice(-5)}` : name;
}

interface DiagramProps {
  snapshot: Snapshot;
  servingId: string | null;
  isStale: boolean;
}

/** Draws the members and the leader's replication to them. Screen readers get the same facts from the list. */
export function Diagram({ snapshot: { members, leader }, servingId, isStale }: DiagramProps) {
  const placed = placeMembers(members);
  const source = placed.find(({ member }) => member === leader);
  const isAlone = members.length === 1;
  return (
    <svg viewBox={viewBoxOf(placed)} className={styles.diagram} data-stale={isStale} aria-hidden="true">
      <polygon className={styles.mesh} points={placed.map(({ x, y }) => `${x},${y}`).join(" ")} />
      {source !== undefined &&
        placed
          .filter(({ member }) => member !== leader && isReachable(member))
          .map(({ member, x, y }) => (
            <g key={`${source.member.id} ${member.id}`} className={styles.link}>
              <path d={`M${source.x} ${source.y} ${x} ${y}`} />
              <path d={`M${source.x} ${source.y} ${x} ${y}`} className={styles.heartbeats} />
            </g>
          ))}
      {!isAlone && <Quorum voters={members.filter(isVoter)} isStale={isStale} />}
      {placed.map((place) => (
        <Disc key={place.member.id} {...place} {...{ isAlone, isStale }} isServing={place.member.id === servingId} />
      ))}
    </svg>
  );
}

/** A ring with one segment for each voter. */
function Quorum({ voters, isStale }: { voters: Member[]; isStale: boolean }) {
  const gap = 16; // In degrees.
  const step = 360 / voters.length;
  const start = -90 + gap / 2 - (voters.length % 2 === 0 ? step : step / 2);
  return (
    <g className={styles.quorum}>
      <circle r={QUORUM_RADIUS + 10} className={styles.hub} />
      {voters.map((voter, index) => (
        <circle
          key={voter.id}
          r={QUORUM_RADIUS}
          pathLength={360}
          strokeDasharray={`${step - gap} 360`}
          transform={`rotate(${start + index * step})`}
          data-tone={toneOf(voter)}
        />
      ))}
      <text
        y={3}
        className={styles.count}
      >{`${isStale ? "?" : voters.filter(isReachable).length}/${voters.length}`}</text>
      <text y={20} className={styles.unit}>{t`voters`}</text>
    </g>
  );
}

function Disc({
  member,
  x,
  y,
  isAlone,
  isStale,
  isServing,
}: Placed & Record<"isAlone" | "isStale" | "isServing", boolean>) {
  const { name, role, fault } = member;
  const look = isAlone || fault !== null ? "plain" : role;
  const glyph = role === "leader" && !isAlone ? GLYPHS.leader : GLYPHS.database;
  const label = look === "plain" ? labelFault(fault) : labelRole(role);
  const labelY = y < 0 ? -80 : 74; // On the outside of the circle, away from the links.
  return (
    <g
      transform={`translate(${x} ${y})`}
      className={styles.member}
      data-look={look}
      data-fault={fault}
      data-tone={toneOf(member)}
    >
      <circle r={DISC_RADIUS + 10} className={styles.halo} />
      <circle r={DISC_RADIUS} className={styles.disc} />
      <path d={fault === "unreachable" ? GLYPHS.unreachable : glyph} className={styles.glyph} />
      <text y={labelY} className={styles.name}>
        {shorten(name)}
      </text>
      <text y={labelY + 21} className={styles.label}>
        {isStale ? t`Unknown` : label}
      </text>
      {isServing && (
        <g className={styles.serving}>
          <rect x={-48} y={28} width={96} height={22} rx={11} />
          <text y={43.5}>{t`This page`}</text>
        </g>
      )}
    </g>
  );
}
