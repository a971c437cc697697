import { createStore } from "~/lib/store";

/** A cluster member that this page can send requests to. */
export interface Member {
  /** The member's origin, or "" for the member that served the page. */
  origin: string;
  /** The number of `fetchFromMember` calls in flight. */
  pending: number;
  fetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response>;
}

/** The member that this page talks to. Only `lib/failover` changes it. */
export const currentMember = createStore<Member>({
  origin: "",
  pending: 0,
  fetch: (input, init) => fetch(input, init),
});

/** Finds the meta tag that lists the members. Only pages that can fail over have it
 * (docs/internals/browser-failover.md). */
export function findMembersTag(): HTMLMetaElement | null {
  return document.querySelector(`meta[name="bitebyte-members"][data-origin="${location.origin}"]`);
}

/** Calls `fetch` on the current member. If the page fails over before the whole body has arrived, the call fails like a
 * lost connection, because a dead machine would keep it waiting for minutes. */
export async function fetchFromMember(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
  const attempt = new AbortController();
  const signal = init?.signal ?? (input instanceof Request ? input.signal : undefined);
  if (signal?.aborted === true) attempt.abort(signal.reason);
  signal?.addEventListener("abort", () => attempt.abort(signal.reason));
  const unsubscribe = currentMember.subscribe(() => attempt.abort(new TypeError("The page moved to another member.")));
  const member = currentMember.get();
  member.pending += 1;
  try {
    const response = await member.fetch(input, { ...init, signal: attempt.signal });
    // A download can be hundreds of megabytes, and the browser may keep a blob on disk.
    if (response.headers.has("Content-Disposition")) return new Response(await response.blob(), response);
    const body = await response.arrayBuffer();
    return new Response(body.byteLength > 0 ? body : null, response); // A 204 must have no body.
  } finally {
    member.pending -= 1;
    unsubscribe();
  }
}
