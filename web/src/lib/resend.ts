import { accountStore } from "~/lib/account-store";
import { ApiProblem, ConnectionLost, isGatewayStatus, isProblem } from "~/lib/problem";

/** Outlasts a failover. After that, the user may have moved on, and must see the failure instead of a late change. */
export const RESEND_MS_MAX = 10_000;
const PAUSE_MS = 400;

/** The errors of a member that has failed or lost its leader, and those of a proxy in front of it. */
const FAILOVER_CODES = ["outcome_unknown", "no_leader", "database_unavailable", "http_503"];

function isInterrupted(error: unknown): boolean {
  // No other member can help a device that knows that it is offline.
  if (error instanceof ConnectionLost) return navigator.onLine;
  return isProblem(error, ...FAILOVER_CODES) || (error instanceof ApiProblem && isGatewayStatus(error.status));
}

/**
 * Calls `send` again while a failover interrupts it, for up to `RESEND_MS_MAX`, and then throws its last error.
 *
 * Any attempt may take effect, even late. Each must therefore carry the same idempotency key or `If-Match` version.
 */
export async function resendThroughFailover<T>(send: (isResend: boolean) => Promise<T>): Promise<T> {
  const startedAt = Date.now(); // Unlike `performance.now()`, this goes on while a tablet sleeps.
  const accountId = accountStore.get()?.id;
  for (let isResend = false; ; isResend = true) {
    try {
      return await send(isResend);
    } catch (error) {
      if (!isInterrupted(error)) throw error;
      await new Promise((resolve) => void setTimeout(resolve, PAUSE_MS));
      // After a switch of staff, the change would be recorded under a colleague's name.
      if (Math.abs(Date.now() - startedAt) > RESEND_MS_MAX || accountStore.get()?.id !== accountId) throw error;
    }
  }
}
