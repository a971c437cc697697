import { hashKey, onlineManager, type Query, type QueryClient, type QueryKey } from "@tanstack/react-query";
import { accountStore } from "~/lib/account-store";
import { lastHeartbeatAt } from "~/lib/live-stream";
import { readStored, writeStored } from "~/lib/storage";

/**
 * What can be read without a network: the last answers to queries with `meta.isKept`.
 *
 * They are shown only while the bar cannot be reached, with their age. What belongs to an account is
 * kept apart and goes with it (`forgetAccount`).
 */

const ANSWERS_MAX = 8; // Of each kind: the last menus, and a list of orders with those that were looked at.
const CHARS_MAX = 700_000; // Of each kind: the cart needs room, too, and some browsers give 2.5 million.
const WRITE_DELAY_MS = 1_000; // A busy bar's menu changes several times a second.

const PUBLIC = "answers.public";
const OWN = "answers.own"; // Also named in account-store.ts.

interface KeptAnswer {
  hash: string;
  data: unknown;
  updatedAt: number;
}

interface Kept {
  /** Whose answers these are; null: anybody's. */
  accountId: string | null;
  answers: KeptAnswer[];
}

function parseKept(value: unknown): Kept | null {
  const kept = value as Partial<Kept> | null;
  return Array.isArray(kept?.answers) ? (kept as Kept) : null;
}

function readAnswers(name: string, accountId: string | null): KeptAnswer[] {
  const kept = readStored(name, parseKept);
  return kept?.accountId === accountId ? kept.answers : [];
}

/** The account that this browser will be signed in with when it loads the next page. */
function storedAccountId(): string | null {
  return readStored("account", (value) => (value as { id?: string } | null)?.id ?? null);
}

/** The newest that fit. */
function selectAnswers(answers: readonly KeptAnswer[]): KeptAnswer[] {
  let chars = 0;
  return answers
    .toSorted((one, other) => other.updatedAt - one.updatedAt)
    .slice(0, ANSWERS_MAX)
    .filter((answer) => {
      const length = JSON.stringify(answer).length;
      if (chars + length > CHARS_MAX) return false;
      chars += length;
      return true;
    });
}

function write(queryClient: QueryClient, name: string): void {
  const accountId = name === OWN ? storedAccountId() : null;
  if (name === OWN && (accountId === null || accountId !== accountStore.get()?.id)) return;
  const fresh = queryClient
    .getQueryCache()
    .findAll({ predicate: (query) => isKept(query) && nameOf(query) === name && query.state.data !== undefined })
    .map((query) => ({ hash: query.queryHash, data: query.state.data, updatedAt: currentAt(query) }));
  const earlier = readAnswers(name, accountId).filter(({ hash }) => !fresh.some((one) => one.hash === hash));
  writeStored(name, { accountId, answers: selectAnswers([...fresh, ...earlier]) });
}

const confirmedAt = new WeakMap<Query, number>();

/** When its data was last known to be current: a heartbeat says that nothing on the page has changed. */
export const currentAt = (query: Query) => Math.max(query.state.dataUpdatedAt, confirmedAt.get(query) ?? 0);

const isKept = ({ meta }: Query) => meta?.isKept === true;
const nameOf = ({ meta }: Query) => (meta?.isPublic === true ? PUBLIC : OWN);

/** The answer that was kept for `key`, if there is one that this account may see. */
export function findPersisted(key: QueryKey): KeptAnswer | undefined {
  const hash = hashKey(key);
  return [...readAnswers(PUBLIC, null), ...readAnswers(OWN, accountStore.get()?.id ?? "")].find(
    (answer) => answer.hash === hash,
  );
}

function restore(query: Query): void {
  if (query.state.data !== undefined) return;
  const kept = findPersisted(query.queryKey);
  if (kept !== undefined) query.setData(kept.data, { updatedAt: kept.updatedAt, manual: true });
}

/** Keeps answers from now on, and shows the kept ones whenever the bar is out of reach. */
export function persistQueries(queryClient: QueryClient): void {
  const queries = queryClient.getQueryCache();
  const changed = new Set<string>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    for (const name of changed) write(queryClient, name);
    changed.clear();
  };
  queries.subscribe((event) => {
    if (event.type === "added" && !onlineManager.isOnline()) restore(event.query);
    const hasNewData =
      event.type === "updated"
        ? event.action.type === "success"
        : event.type === "added" && event.query.state.data !== undefined;
    if (!hasNewData || !isKept(event.query)) return;
    changed.add(nameOf(event.query));
    timer ??= setTimeout(flush, WRITE_DELAY_MS);
  });
  onlineManager.subscribe((isOnline) => {
    if (!isOnline) queries.getAll().forEach(restore);
  });
  lastHeartbeatAt.subscribe(() => {
    for (const query of queries.findAll({
      type: "active",
      predicate: (one) => isKept(one) && one.state.error === null,
    })) {
      confirmedAt.set(query, lastHeartbeatAt.get());
      changed.add(nameOf(query));
    }
  });
  addEventListener("pagehide", flush);
  // What was answered or lost before this was loaded.
  for (const query of queries.getAll()) if (isKept(query)) changed.add(nameOf(query));
  flush();
  if (!onlineManager.isOnline()) queries.getAll().forEach(restore);
}
