import type { GetProfileData, ProfileAnswer } from "~/client/types.gen";
import { forgetAccount, rememberAccount } from "~/lib/account-store";
import { fetchFromMember } from "~/lib/member";
import { rememberMenu, rememberScan } from "~/lib/visit";
import { rememberSeat } from "./seating";

const PROFILE_URL: GetProfileData["url"] = "/api/v1/me";
/** How long the first render waits for the profile. After that, the site opens signed out until it is reloaded. */
const TIMEOUT_MS = 5_000;

/** Restores the account and its table from the session cookie by asking the server. */
export async function recoverSession(): Promise<void> {
  // The generated client leaves the cookie out while no account is known.
  const response = await fetchFromMember(PROFILE_URL, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (response.status === 401) forgetAccount();
  if (!response.ok) return;
  const profile = (await response.json()) as ProfileAnswer;
  if (profile.seat) {
    const { bar_id: barId, bar, table_id: tableId } = profile.seat;
    rememberSeat({ accountId: profile.id, barId, tableId });
    rememberScan({ barId, bar, tableId, code: "" });
    rememberMenu(bar);
  }
  rememberAccount(profile);
}
