import type { AccountAnswer } from "~/client/types.gen";
import { readStored, writeStored } from "~/lib/storage";
import { createStore } from "~/lib/store";

/**
 * The account that this browser is signed in with, or null for a guest.
 *
 * The session itself is a cookie that scripts cannot read. What is kept here is the account that
 * it was last seen with, so that a guest's page asks nothing and a signed-in page shows at once.
 */

export type Account = Pick<AccountAnswer, "id" | "email" | "display_name" | "role"> & {
  /** What the person must not have. */
  allergens?: readonly string[];
};

const STORED_AS = "account";

/** A cookie that says only that there is a session. An iPhone copies cookies to a home-screen app, but no storage. */
const MARK = "bitebyte_signed_in=1";
const MARK_S = 12 * 3_600; // As long as a session lasts.

function markSession(maxAgeS: number): void {
  document.cookie = `${MARK}; Path=/; SameSite=Lax; Max-Age=${maxAgeS}`;
}

/** Whether this browser has a session, but not the account that it belongs to. */
export function hasUnknownSession(): boolean {
  return accountStore.get() === null && document.cookie.includes(MARK);
}

function parseAccount(value: unknown): Account | null {
  const account = value as Partial<Account> | null;
  return typeof account?.id === "string" && typeof account.display_name === "string" ? (account as Account) : null;
}

export const accountStore = createStore<Account | null>(readStored(STORED_AS, parseAccount));

export function rememberAccount({ id, email, display_name, role, allergens }: Account): void {
  const kept = { id, email, display_name, role, allergens };
  writeStored(STORED_AS, kept);
  markSession(MARK_S);
  accountStore.set(kept);
}

/** Makes the next page that is loaded a guest's. */
export function forgetAccount(): void {
  writeStored(STORED_AS, null);
  markSession(0);
  writeStored("answers.own", null); // What was kept for reading without a network.
}

/** The session is over, by wish or by the server's word. Pages that need one ask for it. */
export function endSession(): void {
  forgetAccount();
  accountStore.set(null);
}

/** How a request that only reads is to be sent. A guest leaves the cookie out: one of a session
 * that has ended would be refused even where anybody may read. */
export function readCredentialsMode(): RequestCredentials {
  return accountStore.get() === null ? "omit" : "same-origin";
}
