import { signOut } from "~/client/sdk.gen";
import { accountStore } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { isProblem } from "~/lib/problem";
import { readStored, writeStored } from "~/lib/storage";

/** Ends the session on the server. Scripts cannot delete the session cookie, so only a node's response can. */

const STORED_AS = "sign-out"; // Also named in start.tsx.
const RESPONSE_MS_MAX = 5_000;
export const RETRY_DELAY_MS = 5_000;

/** Throws unless the server confirms that the session has ended. */
export async function closeSession(): Promise<void> {
  try {
    await unwrap(signOut({ signal: AbortSignal.timeout(RESPONSE_MS_MAX) }));
  } catch (error) {
    if (!isProblem(error, "not_authenticated")) throw error;
  }
}

/** Retries the sign-out, also on later visits, until a node responds or a new sign-in replaces the session. */
export function closeSessionLater(): void {
  writeStored(STORED_AS, true);
  setTimeout(() => void finishSignOut(), RETRY_DELAY_MS);
}

export async function finishSignOut(): Promise<void> {
  try {
    // Another tab may have signed in, which only local storage shows.
    if (accountStore.get() === null && readStored("account", Boolean) === null) await closeSession();
    writeStored(STORED_AS, null);
  } catch {
    closeSessionLater();
  }
}
