import { signOut } from "~/client/sdk.gen";
import { accountStore } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { isProblem } from "~/lib/problem";
import { readStored, writeStored } from "~/lib/storage";

/** Ending the session. Only a node can do that, and take the cookie back: scripts cannot touch it. */

const STORED_AS = "sign-out"; // Also named in start.tsx.
const ANSWER_MS_MAX = 5_000;
export const RETRY_DELAY_MS = 5_000;

/** Raises unless the session is known to be over. */
export async function closeSession(): Promise<void> {
  try {
    await unwrap(signOut({ signal: AbortSignal.timeout(ANSWER_MS_MAX) }));
  } catch (error) {
    if (!isProblem(error, "not_authenticated")) throw error;
  }
}

/** Tries until a node answers, also at the next visit, or until somebody signs in: that ends it, too. */
export function closeSessionLater(): void {
  writeStored(STORED_AS, true);
  setTimeout(() => void finishSignOut(), RETRY_DELAY_MS);
}

export async function finishSignOut(): Promise<void> {
  try {
    // Another page of this browser may have signed in, which only the storage tells.
    if (accountStore.get() === null && readStored("account", Boolean) === null) await closeSession();
    writeStored(STORED_AS, null);
  } catch {
    closeSessionLater();
  }
}
