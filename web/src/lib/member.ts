import { createStore } from "~/lib/store";

/** A member of the cluster, as this page reaches it. */
export interface Member {
  /** Empty for the one that served the page. */
  origin: string;
  fetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response>;
}

/** The member that this page talks to. Only `lib/failover` changes it. */
export const currentMember = createStore<Member>({ origin: "", fetch: (input, init) => fetch(input, init) });

/** Names the other members, in a page that may move to them (docs/internals/browser-failover.md). */
export function findMembersTag(): HTMLMetaElement | null {
  return document.querySelector(`meta[name="bitebyte-members"][data-origin="${location.origin}"]`);
}

/** `fetch` from the current member. Fails like a lost connection if the page moves before the response: a dead
 * machine would keep it waiting for minutes. */
export function fetchFromMember(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
  const attempt = new AbortController();
  const signal = init?.signal ?? (input instanceof Request ? input.signal : undefined);
  if (signal?.aborted === true) attempt.abort(signal.reason);
  signal?.addEventListener("abort", () => attempt.abort(signal.reason));
  const unsubscribe = currentMember.subscribe(() => attempt.abort(new TypeError("The page moved to another member.")));
  return currentMember
    .get()
    .fetch(input, { ...init, signal: attempt.signal })
    .finally(unsubscribe);
}
