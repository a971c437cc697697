import { t } from "@lingui/core/macro";
import type { AccountAnswer, GetProfileData, SessionAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { fetchFromMember } from "~/lib/member";
import { ApiProblem } from "~/lib/problem";

const PROFILE_URL: GetProfileData["url"] = "/api/v1/me";

/** Browsers differ in whether they keep a `Secure` cookie over plain HTTP on localhost, so this asks the server. */
async function wasCookieDropped(): Promise<boolean> {
  const response = await fetchFromMember(PROFILE_URL, { cache: "no-store" }).catch(() => null);
  return response?.status === 401;
}

/** Returns the account of the session that `call` opens. Throws if the browser needs HTTPS to keep that session. */
export async function openSession(call: Parameters<typeof unwrap<SessionAnswer>>[0]): Promise<AccountAnswer> {
  const session = await unwrap(call);
  if (session.is_cookie_secure && location.protocol === "http:" && (await wasCookieDropped())) {
    const address = `https://${location.hostname}`;
    const message = t`This site needs HTTPS for signing in and ordering. Open ${address}, or ask its administrator to set up HTTPS.`;
    throw new ApiProblem(403, "https_required", message, [], {});
  }
  return session.account;
}
