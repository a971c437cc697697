import { useEffect, useRef, useState } from "react";

/** Returns the keys that are not in `known`, and none on the first load. */
export function findArrivals<Key>(keys: readonly Key[], known: readonly Key[] | null): Key[] {
  return known === null ? [] : keys.filter((key) => !known.includes(key));
}

/** Returns the keys that have just joined the list, each for `shownMs`. `onArrival` must not change. */
export function useArrivals<Key>(
  keys: readonly Key[] | undefined,
  shownMs: number,
  onArrival?: () => void,
): readonly Key[] {
  const known = useRef<readonly Key[] | null>(null);
  const [arrivals, setArrivals] = useState<readonly Key[]>([]);
  useEffect(() => {
    if (keys === undefined) return;
    const fresh = findArrivals(keys, known.current);
    known.current = keys;
    if (fresh.length === 0) return;
    onArrival?.();
    setArrivals((before) => [...before, ...fresh]);
    setTimeout(() => setArrivals((before) => before.filter((key) => !fresh.includes(key))), shownMs);
  }, [keys, shownMs, onArrival]);
  return arrivals;
}
