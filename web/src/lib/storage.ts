/** Wraps local storage, which may be full, blocked, or hold values from an older version of the site. */

const PREFIX = "bitebyte.";

/** Returns the value stored under `name`, or null if it is missing or `parse` rejects it. */
export function readStored<T>(name: string, parse: (value: unknown) => T | null): T | null {
  try {
    const text = localStorage.getItem(PREFIX + name);
    return text === null ? null : parse(JSON.parse(text));
  } catch {
    return null;
  }
}

/** Calls `listener` whenever another page of this browser changes the value under `name`. */
export function onStoredElsewhere(name: string, listener: () => void, signal?: AbortSignal): void {
  const onStorage = ({ key }: StorageEvent) => {
    if (key === PREFIX + name) listener();
  };
  addEventListener("storage", onStorage, signal && { signal });
}

/** Lists the stored names that begin with `start`. There are none if local storage is blocked. */
export function storedNames(start: string): string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(PREFIX + start) ? key.slice(PREFIX.length) : []));
  } catch {
    return [];
  }
}

/** Stores `value` if the browser allows it. Null removes the entry. */
export function writeStored(name: string, value: unknown): void {
  try {
    if (value === null) localStorage.removeItem(PREFIX + name);
    else localStorage.setItem(PREFIX + name, JSON.stringify(value));
  } catch {
    // Without storage the page works until it is closed.
  }
}
