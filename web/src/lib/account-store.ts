import type { AccountAnswer } from "~/client/types.gen";
import { readStored, writeStored } from "~/lib/storage";
import { createStore } from "~/lib/store";

/**
 * The account that this browser is signed in with, or null for a guest.
 *
 * The session is a cookie that scripts cannot read. Its last known account is stored separately, so that a guest's page
 * needs no request and a signed-in page renders at once.
 */

export type Account = Pick<AccountAnswer, "id" | "email" | "display_name" | "role"> & {
  /** The user's allergies. */
  allergens?: readonly string[];
};

const STORED_AS = "account";

/** This cookie only signals that a session exists. iOS copies cookies to a home-screen app, but not local storage. */
const MARK = "bitebyte_signed_in=1";
const MARK_S = 12 * 3_600; // Renewed with every read of the profile.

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

/** Reads the account in local storage, which another tab may have changed since this page loaded. */
export const storedAccount = () => readStored(STORED_AS, parseAccount);

export const accountStore = createStore(storedAccount());

const handovers = createStore({});

/** Registers a function that deletes personal data when the device passes to another person. */
export const onHandover = handovers.subscribe;

/** Announces a sign-out or a switch of staff. An expired session is no handover, because its user may still be here. */
export const handOverDevice = () => handovers.set({});

export function rememberAccount({ id, email, display_name, role, allergens }: Account): void {
  const kept = { id, email, display_name, role, allergens };
  writeStored(STORED_AS, kept);
  markSession(MARK_S);
  accountStore.set(kept);
}

/** Removes the stored account, so that the next page load starts signed out. */
export function forgetAccount(): void {
  writeStored(STORED_AS, null);
  markSession(0);
  writeStored("answers.own", null); // The account's offline cache.
}

/** Clears the account after a sign-out or an expired session. Protected pages then redirect to sign-in. */
export function endSession(): void {
  forgetAccount();
  accountStore.set(null);
}

/** Returns the fetch credentials mode for a GET request. Guests omit cookies, because the server rejects an expired
 * session cookie even on public routes. */
export function readCredentialsMode(): RequestCredentials {
  return accountStore.get() === null ? "omit" : "same-origin";
}
