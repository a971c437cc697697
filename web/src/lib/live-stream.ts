import { accountStore, endSession } from "~/lib/account-store";
import { reportReachable, reportUnreachable } from "~/lib/connection";
import { followEventStream, type StreamEvent } from "~/lib/event-stream";
import { followers, isLeaderless, type Follower, type TopicState } from "~/lib/live";
import { createStore } from "~/lib/store";

/** The page's one stream: over HTTP/1.1 a browser has six connections for all its tabs. */

const PART = "stream";
const TOPICS_MAX = 12; // As the API has it. Any others are polled.
const LINGER_MS = 5_000; // The next page often wants the same topics.
const POLL_MS = 10_000;
export const USUAL_HEARTBEAT_S = 10;

/** How often the page wants to hear that its node is ready, and when it last did. */
export const heartbeatS = createStore(USUAL_HEARTBEAT_S);
export const lastHeartbeatAt = createStore(0);

interface Stream {
  topics: string[];
  accountId: string | undefined;
  heartbeatS: number;
  stop: AbortController;
}

let stream: Stream | undefined;
let snapshots = 0;
let mayPoll = true;
let timer: ReturnType<typeof setTimeout> | undefined;
let stopLive: (() => void) | undefined;
const states = new Map<string, TopicState>();
const told = new WeakMap<Follower, TopicState>();

function wantedTopics(): string[] {
  const all = followers.get();
  if (document.hidden && !all.some(({ handlers }) => handlers.current.staysInBackground === true)) return [];
  // The bell loads late, and would open the stream a second time.
  const own = accountStore.get() === null ? [] : ["me"];
  return [...new Set([...own, ...all.map(({ topic }) => topic)])].slice(0, TOPICS_MAX).toSorted();
}

function tellFollowers(): void {
  for (const follower of followers.get()) {
    const state = states.get(follower.topic);
    if (state === undefined || told.get(follower) === state) continue;
    told.set(follower, state);
    follower.handlers.current.onState(state);
  }
}

function onEvent({ kind, data }: StreamEvent): void {
  if (kind === "heartbeat") lastHeartbeatAt.set(Date.now());
  if (kind === "heartbeat" || kind === "no_leader") isLeaderless.set(kind === "no_leader");
  if (kind !== "snapshot" && kind !== "update") return;
  const { topic, index, items } = data as { topic: string; index: number; items: object };
  const before = kind === "update" ? states.get(topic) : undefined;
  states.set(topic, {
    items: Object.fromEntries(Object.entries({ ...before?.items, ...items }).filter(([, item]) => item !== null)),
    index,
    snapshot: before?.snapshot ?? ++snapshots,
    updates: before === undefined ? 0 : before.updates + 1,
  });
  tellFollowers();
}

function onLost(): void {
  states.clear();
  reportUnreachable(PART);
}

function close(): void {
  stream?.stop.abort();
  stream = undefined;
  states.clear();
  reportReachable(PART);
}

/** At most once per interval: a poll can remount followers, whose stream is then refused again. */
function pollUnserved(): void {
  if (!mayPoll) return;
  for (const { topic, handlers } of followers.get()) {
    if (states.has(topic) || (document.hidden && handlers.current.staysInBackground !== true)) continue;
    mayPoll = false;
    handlers.current.onPoll();
  }
}

async function reopen(): Promise<void> {
  close();
  const topics = wantedTopics();
  if (topics.length === 0) return;
  const opened = {
    topics,
    accountId: accountStore.get()?.id,
    heartbeatS: heartbeatS.get(),
    stop: new AbortController(),
  };
  stream = opened;
  await followEventStream(
    `/api/v1/live?${new URLSearchParams({ topics: topics.join(), heartbeat_s: String(opened.heartbeatS) }).toString()}`,
    { onEvent, onLost, onOpen: () => reportReachable(PART), onUnauthorized: endSession },
    { signal: opened.stop.signal, credentials: opened.accountId === undefined ? "omit" : "same-origin" },
  );
  if (stream !== opened) return;
  // Refused: a right has ended, or the node is of an earlier release. Reads will say which.
  close();
  pollUnserved();
}

function reconcile(): void {
  const wanted = wantedTopics();
  const open = stream?.topics ?? [];
  const isEnough =
    stream !== undefined &&
    stream.accountId === accountStore.get()?.id &&
    stream.heartbeatS <= heartbeatS.get() &&
    wanted.every((topic) => open.includes(topic));
  if (!isEnough || (document.hidden && wanted.length === 0)) void reopen();
  else if (wanted.length < open.length) timer = setTimeout(reopen, LINGER_MS);
  tellFollowers();
}

/** After all components of one render have said what they follow. */
function reconcileSoon(): void {
  clearTimeout(timer);
  timer = setTimeout(reconcile);
}

/** Serves the followers from now on, unless that is done already. Returns what stops it. */
export function startLive(): () => void {
  if (stopLive !== undefined) return stopLive;
  const stops = [followers, accountStore, heartbeatS].map((store) => store.subscribe(reconcileSoon));
  document.addEventListener("visibilitychange", reconcileSoon);
  mayPoll = true;
  let previous = stream;
  const polling = setInterval(() => {
    mayPoll = true;
    if (stream === undefined) reconcileSoon();
    else if (stream === previous) pollUnserved(); // A new stream has its snapshots on the way.
    previous = stream;
  }, POLL_MS);
  // Without followers the first page is not drawn yet.
  if (followers.get().length > 0) reconcileSoon();
  stopLive = () => {
    for (const stop of stops) stop();
    document.removeEventListener("visibilitychange", reconcileSoon);
    clearInterval(polling);
    clearTimeout(timer);
    close();
    stopLive = undefined;
  };
  return stopLive;
}
