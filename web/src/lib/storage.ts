/** Local storage that may be full, forbidden or written by an older version of this page. */

const PREFIX = "bitebyte.";

/** The value under `name`, or null where there is none that `parse` accepts. */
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

/** Whether anything is kept at all. */
export function hasStorage(): boolean {
  try {
    return localStorage.length > 0;
  } catch {
    return false;
  }
}

/** Keeps `value` for the next visit where the browser lets us; null forgets it. */
export function writeStored(name: string, value: unknown): void {
  try {
    if (value === null) localStorage.removeItem(PREFIX + name);
    else localStorage.setItem(PREFIX + name, JSON.stringify(value));
  } catch {
    // Without storage the page works until it is closed.
  }
}
