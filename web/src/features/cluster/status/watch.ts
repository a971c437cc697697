import { t } from "@lingui/core/macro";
import { useEffect, useState } from "react";
import { listChanges } from "./changes";
import { fetchReport, type Report } from "./fetch-report";
import { readSnapshot, type Snapshot } from "./snapshot";
import type { StatusSummary } from "./words";

const POLL_MS = 250; // An election takes about a second.
const HIDDEN_POLL_MS = 2_000;
export const CHANGES_MAX = 50; // About ten failovers.

export interface Change extends StatusSummary {
  id: number;
  atMs: number;
}

/** Everything that the page has seen since it was opened. */
export interface Watch {
  snapshot: Snapshot | null;
  updatedAtMs: number;
  /** Whether the latest poll failed. */
  isLost: boolean;
  /** The member that serves this page. */
  servingId: string | null;
  /** Newest first. */
  changes: Change[];
}

export const NOTHING_SEEN: Watch = { snapshot: null, updatedAtMs: 0, isLost: false, servingId: null, changes: [] };

function prepend(changes: Change[], added: StatusSummary[], atMs: number): Change[] {
  const firstId = (changes[0]?.id ?? 0) + 1;
  const numbered = added.map(({ tone, text }, index) => ({ tone, text, atMs, id: firstId + index }));
  return [...numbered.toReversed(), ...changes].slice(0, CHANGES_MAX);
}

/** Adds the result of one poll. `report` is null if no member responded. */
export function recordPoll(watch: Watch, report: Report | null, nowMs: number): Watch {
  if (report === null) {
    if (watch.isLost) return watch;
    const changes = prepend(watch.changes, [{ tone: "bad", text: t`This page lost its connection` }], nowMs);
    return { ...watch, isLost: true, changes };
  }
  const snapshot = readSnapshot(report.cluster);
  // The first entry of the list names the current leader.
  const added = listChanges(watch.snapshot ?? { ...snapshot, leader: null }, snapshot);
  if (watch.isLost) added.unshift({ tone: "good", text: t`This page reconnected` });
  return {
    snapshot,
    updatedAtMs: nowMs,
    isLost: false,
    servingId: report.isFromOwnNode ? report.cluster.node.id : watch.servingId,
    changes: prepend(watch.changes, added, nowMs),
  };
}

/** Polls the cluster while the component is mounted. Queries and the event stream pause when the page's node fails. */
export function useWatch(): Watch {
  const [watch, setWatch] = useState(NOTHING_SEEN);
  useEffect(() => {
    let isMounted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const poll = async () => {
      const report = await fetchReport();
      if (!isMounted) return;
      const nowMs = Date.now();
      setWatch((before) => recordPoll(before, report, nowMs));
      timer = setTimeout(poll, document.hidden ? HIDDEN_POLL_MS : POLL_MS);
    };
    void poll();
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  return watch;
}
