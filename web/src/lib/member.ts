import { createStore } from "~/lib/store";

/** A member of the cluster, as this page reaches it. */
export interface Member {
  /** Empty for the one that served the page. */
  origin: string;
  /** Calls of `fetchFromMember` that wait for their response. */
  pending: number;
  fetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response>;
}

/** The member that this page talks to. Only `lib/failover` changes it. */
export const currentMember = createStore<Member>({
  origin: "",
  pending: 0,
  fetch: (input, init) => fetch(input, init),
});

/** Names the other members, in a page that may move to them (docs/internals/browser-failover.md). */
export function findMembersTag(): HTMLMetaElement | null {
  return document.querySelector(`meta[name="bitebyte-members"][data-origin="${location.origin}"]`);
}

/** `fetch` from the current member. Fails like a lost connection if the page moves before the whole body has arrived:
 * a dead machine would keep it waiting for minutes. */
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
    return new Response(body.byteLength > 0 ? body : null, response); // A 204 may not have one.
  } finally {
    member.pending -= 1;
    unsubscribe();
  }
}
