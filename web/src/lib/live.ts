import { useLayoutEffect, useRef } from "react";
import { createStore } from "~/lib/store";

/** Topic subscriptions. `live-stream.ts`, which loads after the first view, serves them all over one stream. */

export interface TopicState<Items = Record<string, unknown>> {
  /** All items of the topic, with the updates applied. */
  items: Items;
  /** The items are at least as new as this log index. */
  index: number;
  /** The sequence number of the snapshot that this state began with. `updates` counts the updates since. */
  snapshot: number;
  updates: number;
}

export interface TopicHandlers<Items = Record<string, unknown>> {
  onState(state: TopicState<Items>): void;
  /** Called periodically while the stream is unavailable, so that the follower can refetch instead. */
  onPoll(): void;
  /** Keeps the stream open in a background tab. By default, it closes until the tab is visible again. */
  staysInBackground?: boolean;
}

export interface Follower {
  topic: string;
  handlers: { current: TopicHandlers };
}

/** Whether the stream's node has been without a leader for longer than an election, so that it can take no orders. */
export const isLeaderless = createStore(false);

export const followers = createStore<readonly Follower[]>([]);

/** Adds a follower. Returns a function that removes it. */
export function follow(follower: Follower): () => void {
  followers.set([...followers.get(), follower]);
  return () => followers.set(followers.get().filter((other) => other !== follower));
}

/** Subscribes to a topic of `GET /live` while the component is mounted. A null topic subscribes to nothing. */
export function useTopic<Items = Record<string, unknown>>(topic: string | null, latest: TopicHandlers<Items>): void {
  const handlers = useRef(latest);
  useLayoutEffect(() => {
    handlers.current = latest;
  });
  // A layout effect runs before the page's queries start, so that they need no refetch for a state that is known already.
  useLayoutEffect(() => (topic === null ? undefined : follow({ topic, handlers } as Follower)), [topic]);
}
