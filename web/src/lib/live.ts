import { useEffect, useRef } from "react";
import { createStore } from "~/lib/store";

/** What the page follows. `live-stream.ts` serves all of it with one stream, and is not in the first view. */

export interface TopicState<Items = Record<string, unknown>> {
  /** All of them, with the updates applied. */
  items: Items;
  /** They are at least as new as this log index. */
  index: number;
  /** Which of the page's snapshots this began with, and how many updates have followed. */
  snapshot: number;
  updates: number;
}

export interface TopicHandlers<Items = Record<string, unknown>> {
  onState(state: TopicState<Items>): void;
  /** Called regularly while the stream does not work: read instead. */
  onPoll(): void;
  /** Keep the stream while the tab is in the background. Off: it resumes when it is looked at. */
  staysInBackground?: boolean;
}

export interface Follower {
  topic: string;
  handlers: { current: TopicHandlers };
}

/** Whether the stream's node has been without a leader for longer than an election, so that it can take no orders. */
export const isLeaderless = createStore(false);

export const followers = createStore<readonly Follower[]>([]);

/** Follows a topic of `GET /live` while the component is on the page; null follows nothing. */
export function useTopic<Items = Record<string, unknown>>(topic: string | null, latest: TopicHandlers<Items>): void {
  const handlers = useRef(latest);
  useEffect(() => {
    handlers.current = latest;
  });
  useEffect(() => {
    if (topic === null) return undefined;
    const follower = { topic, handlers } as Follower;
    followers.set([...followers.get(), follower]);
    return () => followers.set(followers.get().filter((other) => other !== follower));
  }, [topic]);
}
