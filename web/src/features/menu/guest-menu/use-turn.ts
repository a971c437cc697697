import { startTransition, useEffect, useState } from "react";

const FIRST_DELAY_MS = 300; // What is in sight comes first, and who types has the next letter by then.
const DELAY_MS = 8; // Room for a touch between two turns.

/** In the order of the page. */
const waiting = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

function callNext(delayMs: number): void {
  clearTimeout(timer);
  timer = setTimeout(() => waiting.values().next().value?.(), delayMs);
}

/** Whether a part of the page may be drawn: at once if `isUrgent`, or when all that came before it are. */
export function useTurn(isUrgent: boolean): boolean {
  const [isCalled, setIsCalled] = useState(false);
  const isDue = isUrgent || isCalled;
  useEffect(() => {
    if (isDue) return undefined;
    const call = () => startTransition(() => setIsCalled(true));
    if (waiting.size === 0) callNext(FIRST_DELAY_MS);
    waiting.add(call);
    return () => {
      const wasNext = waiting.values().next().value === call;
      waiting.delete(call);
      if (wasNext) callNext(DELAY_MS);
    };
  }, [isDue]);
  return isDue;
}
