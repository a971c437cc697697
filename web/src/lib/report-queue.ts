/** A node rejects an account's fifth pending report with 503. Two keep it busy, and leave room for a second device. */
const lanes: Promise<unknown>[] = [Promise.resolve(), Promise.resolve()];

/**
 * Requests at most two reports at a time. A report whose `signal` is aborted while it waits is skipped. One that has
 * been sent is awaited, since it keeps its place in the node's queue either way.
 */
export function queueReport<T>(signal: AbortSignal, request: () => Promise<T>): Promise<T> {
  const result = Promise.resolve(lanes.shift()).then(() => {
    signal.throwIfAborted();
    return request();
  });
  lanes.push(result.catch(() => undefined));
  return result;
}
