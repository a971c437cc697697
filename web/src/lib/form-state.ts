import { useState, type SetStateAction } from "react";

/**
 * Form state that follows `saved` until the first edit, and again after `reset`. Unlike `useState(saved)`, it does not
 * keep a stale cached value. Unlike a `key`, it does not lose input on a refetch.
 */
export function useEdited<T>(saved: T): [value: T, edit: (change: SetStateAction<T>) => void, reset: () => void] {
  const [edited, setEdited] = useState<{ value: T } | null>(null);
  const valueOf = (state: typeof edited) => (state === null ? saved : state.value);
  const edit = (change: SetStateAction<T>) =>
    setEdited((before) => ({
      value: typeof change === "function" ? (change as (value: T) => T)(valueOf(before)) : change,
    }));
  return [valueOf(edited), edit, () => setEdited(null)];
}

/** Whether `isReady` has ever been true. A form that waits for fresh data uses it, so that no refetch unmounts it. */
export function useHasOpened(isReady: boolean): boolean {
  const [hasOpened, setHasOpened] = useState(isReady);
  if (isReady && !hasOpened) setHasOpened(true);
  return hasOpened;
}
