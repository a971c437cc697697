import { useEffect, useRef, useState } from "react";

const CALLED_MS = 15_000;

/** Returns the numbers in `ready` that are not in `known`, and none on the first load. */
export function findCalled(ready: readonly number[], known: readonly number[] | null): number[] {
  return known === null ? [] : ready.filter((number) => !known.includes(number));
}

/** Returns the numbers of newly ready orders, each for long enough that a guest can notice it. */
export function useCalled(ready: readonly number[] | undefined, onCall: () => void): readonly number[] {
  const known = useRef<readonly number[] | null>(null);
  const signal = useRef(onCall);
  const [called, setCalled] = useState<readonly number[]>([]);

  useEffect(() => {
    signal.current = onCall;
  });
  useEffect(() => {
    if (ready === undefined) return;
    const fresh = findCalled(ready, known.current);
    known.current = ready;
    if (fresh.length === 0) return;
    signal.current();
    setCalled((before) => [...before, ...fresh]);
    setTimeout(() => setCalled((before) => before.filter((number) => !fresh.includes(number))), CALLED_MS);
  }, [ready]);

  return called;
}
