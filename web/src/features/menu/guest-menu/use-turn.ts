import { startTransition, useEffect, useState } from "react";

const PARTS_PER_TURN = 12; // React can interrupt their rendering, but not their insertion.
const DELAY_MS = 8; // Leaves time to handle a touch between two renders.

/** The queue of pending renders, in page order. */
const waiting = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

function callNext(delayMs: number): void {
  clearTimeout(timer);
  timer = setTimeout(() => {
    for (const call of [...waiting].slice(0, PARTS_PER_TURN)) call();
  }, delayMs);
}

/** Whether a part of the page may render: at once if `isUrgent`, otherwise after all earlier parts in the queue. */
export function useRenderQueue(isUrgent: boolean, firstDelayMs = DELAY_MS): boolean {
  const [isCalled, setIsCalled] = useState(false);
  const isDue = isUrgent || isCalled;
  useEffect(() => {
    if (isDue) return undefined;
    const call = () => startTransition(() => setIsCalled(true));
    if (waiting.size === 0) callNext(firstDelayMs);
    waiting.add(call);
    return () => {
      const wasNext = waiting.values().next().value === call;
      waiting.delete(call);
      if (wasNext) callNext(DELAY_MS);
    };
  }, [isDue, firstDelayMs]);
  return isDue;
}
