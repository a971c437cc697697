import { client } from "~/client/client.gen";
import { readCredentialsMode, endSession } from "~/lib/account-store";
import { reportReachable, reportUnreachable } from "~/lib/connection";
import { createIdempotencyKey } from "~/lib/idempotency";
import { fetchFromMember } from "~/lib/member";
import { ConnectionLost, isProblem, parseProblem } from "~/lib/problem";

const GATEWAY_STATUSES = new Set([502, 504]); // An ingress speaks for a node that is gone.

/**
 * Names the trace of a request (W3C Trace Context), and leaves to the node whether there is one: the
 * parent is the latter half of the trace id, which tells it that no span was made here. All attempts
 * at one change are one trace, over however many nodes, for its key is the trace id.
 */
export function setTraceHeader(headers: Headers): void {
  const traceId = headers.get("Idempotency-Key") ?? createIdempotencyKey();
  headers.set("traceparent", `00-${traceId}-${traceId.slice(16)}-00`);
}

async function fetchAndReport(request: RequestInfo | URL, init?: RequestInit): Promise<Response> {
  const isReading = request instanceof Request && request.method === "GET";
  if (request instanceof Request) setTraceHeader(request.headers);
  let response: Response;
  try {
    response = await fetchFromMember(
      isReading ? new Request(request, { credentials: readCredentialsMode() }) : request,
      init,
    );
  } catch (error) {
    if (!(error instanceof DOMException && error.name === "AbortError")) reportUnreachable("answers");
    throw error;
  }
  if (GATEWAY_STATUSES.has(response.status)) reportUnreachable("answers");
  else reportReachable("answers");
  return response;
}

/** Points the generated client at the cluster. Called once, at the start. */
export function configureClient(): void {
  client.setConfig({ baseUrl: "", credentials: "same-origin", fetch: fetchAndReport as typeof fetch });
}

interface Answer<T> {
  data?: T;
  error?: unknown;
  response?: Response;
}

/**
 * The data of an answer. Raises ApiProblem for an answer that is not a success and
 * ConnectionLost where there was none.
 */
export async function unwrap<T>(call: Promise<Answer<T>>): Promise<T> {
  let answer: Answer<T>;
  try {
    answer = await call;
  } catch (error) {
    if (error instanceof DOMException && error.name === "AbortError") throw error;
    throw new ConnectionLost();
  }
  const { data, error, response } = answer;
  if (response === undefined) throw new ConnectionLost();
  if (!response.ok) {
    const problem = parseProblem(response.status, error, response.headers);
    if (problem.code === "not_authenticated") endSession();
    // Sent by a proxy, so an earlier attempt may have succeeded. Traefik says 404 while there is no leader.
    if (isProblem(problem, "http_404", "http_429")) throw new ConnectionLost();
    throw problem;
  }
  return data as T;
}

/** The whole list behind a paged one, up to `pagesMax` pages: what one screen can show. */
export async function collectPages<T>(
  load: (cursor: string | undefined) => Promise<{ items: T[]; next_cursor?: string | null }>,
  pagesMax: number,
): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  for (let page = 0; page < pagesMax; page += 1) {
    const answer = await load(cursor);
    items.push(...answer.items);
    if (answer.next_cursor === null || answer.next_cursor === undefined) break;
    cursor = answer.next_cursor;
  }
  return items;
}
