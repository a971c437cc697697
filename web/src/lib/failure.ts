import { ApiProblem, isProblem } from "~/lib/problem";

/**
 * What a failed request tells about a change that may have been sent more than once.
 *
 * - `refused`: the server decided against it, so no attempt has taken effect.
 * - `key_used`: an earlier request with the same idempotency key was processed.
 * - `turned_away`: this attempt was rejected before its key was read. An earlier one may have succeeded.
 * - `unknown`: even this attempt may have succeeded.
 */
export type Failure = "refused" | "key_used" | "turned_away" | "unknown";

/** The server checks these session-dependent errors before it looks at the idempotency key. */
const SESSION_CODES = ["register_locked", "password_required", "owner_required", "forbidden", "cross_site_request"];

export function classifyFailure(error: unknown): Failure {
  if (!(error instanceof ApiProblem) || error.isIndefinite) return "unknown";
  const isFromProxy = error.code.startsWith("http_");
  if (isFromProxy || [401, 429].includes(error.status) || isProblem(error, ...SESSION_CODES)) return "turned_away";
  return isProblem(error, "idempotency_key_reused") ? "key_used" : "refused";
}

/** Whether no attempt has taken effect, so that the request may be changed and sent under a new key. */
export function isFinalRefusal(error: unknown): error is ApiProblem {
  return classifyFailure(error) === "refused";
}
