import { isProblem } from "~/lib/problem";

/**
 * How far this page has seen what happens at a bar, as a position in the bar's log.
 *
 * A node that takes over from another may be a moment behind. Its answers must not show an order in a
 * state that the page has seen it leave, so reads ask for nothing older than this.
 */
const newest = new Map<string, number>();

/** Remembers news at `index`, if that is a position at all. */
export function recordLogIndex(bar: string, index: unknown): void {
  const position = Number(index ?? 0);
  if (position > (newest.get(bar) ?? 0)) newest.set(bar, position);
}

/** An answer that is not older than the news that the page has seen of the bar. */
export async function readWithMinIndex<T>(
  bar: string,
  read: (headers: { "BiteByte-Min-Index"?: string }) => Promise<T>,
): Promise<T> {
  const index = newest.get(bar);
  try {
    return await read(index === undefined ? {} : { "BiteByte-Min-Index": String(index) });
  } catch (error) {
    // Far behind, or of a cluster that was put back to an earlier moment: the next attempt takes what is there.
    if (isProblem(error, "node_behind")) newest.delete(bar);
    throw error;
  }
}
