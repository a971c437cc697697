import { client } from "~/client/client.gen";
import { readCredentialsMode, endSession } from "~/lib/account-store";
import { reportReachable, reportUnreachable } from "~/lib/connection";
import { createIdempotencyKey } from "~/lib/idempotency";
import { fetchFromMember } from "~/lib/member";
import { ConnectionLost, isGatewayStatus, isProblem, parseProblem } from "~/lib/problem";

/**
 * Sets the W3C `traceparent` header, and leaves the sampling decision to the node. The parent id is the second half of
 * the trace id, which tells the node that the browser recorded no span. The idempotency key is the trace id, so all
 * retries of a change share one trace across nodes.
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
  if (isGatewayStatus(response.status)) reportUnreachable("answers");
  else reportReachable("answers");
  return response;
}

/** Points the generated client at the cluster. Call it once at startup. */
export function configureClient(): void {
  client.setConfig({ baseUrl: "", credentials: "same-origin", fetch: fetchAndReport as typeof fetch });
}

interface Answer<T> {
  data?: T;
  error?: unknown;
  response?: Response;
}

/** Returns the data of a response. Throws `ApiProblem` for an error status, and `ConnectionLost` for no response. */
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
    // A proxy sent this, so an earlier attempt may have succeeded. Traefik returns 404 while there is no leader.
    if (isProblem(problem, "http_404", "http_429")) throw new ConnectionLost();
    throw problem;
  }
  return data as T;
}

/** Loads up to `pagesMax` pages of a paginated list, and returns their items. */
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
