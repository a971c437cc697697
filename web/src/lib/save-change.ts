import { ChangedMeanwhile, isProblem } from "~/lib/problem";

const ATTEMPTS_MAX = 4; // Each retry means that another user saved just before this one.

/** Whether `found` matches `wanted`. Properties that only `found` has are ignored, because responses have more fields
 * than requests. */
function matches(found: unknown, wanted: unknown): boolean {
  if (typeof found !== "object" || found === null || typeof wanted !== "object" || wanted === null)
    return found === wanted;
  if (Array.isArray(wanted) && Array.isArray(found) && wanted.length !== found.length) return false;
  return Object.entries(wanted).every(([name, value]) => matches((found as Record<string, unknown>)[name], value));
}

/** Returns the fields of `wanted` that differ from `before`, which are all that a form should send. */
export function changesOf<T extends object>(before: object, wanted: T): Partial<T> {
  return Object.fromEntries(
    Object.entries(wanted).filter(([name, value]) => !matches((before as Record<string, unknown>)[name], value)),
  ) as Partial<T>;
}

interface Access<T, C> {
  read(): Promise<T>;
  /** Fails with `stale_version` if the resource no longer has this version. */
  write(change: C, version: number): Promise<T>;
}

/**
 * Saves `change`, which the user made to the version `known`, and keeps concurrent changes to other fields.
 *
 * Throws `ChangedMeanwhile` if another user has set one of the same fields to a different value.
 */
export async function saveChange<T extends { version: number }, C extends object>(
  known: T,
  change: C,
  { read, write }: Access<T, C>,
): Promise<T> {
  let { version } = known;
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await write(change, version);
    } catch (error) {
      if (!isProblem(error, "stale_version") || attempt === ATTEMPTS_MAX) throw error;
    }
    const current = await read();
    const changedByOthers = changesOf(current, known);
    const fields = Object.keys(changesOf(current, change)).filter((name) => name in changedByOthers);
    if (fields.length > 0) throw new ChangedMeanwhile(current, fields);
    version = current.version;
  }
}

/** Returns `known` for the next `saveChange`: the current version after an edit conflict, and otherwise `opened`. */
export function lastSeen<T extends object>(opened: T, error: unknown): T {
  return error instanceof ChangedMeanwhile ? (error.current as T) : opened;
}
