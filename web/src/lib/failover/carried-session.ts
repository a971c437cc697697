import type { HandOverOwnSessionData } from "~/client/types.gen";
import { accountStore } from "~/lib/account-store";

const HANDOVER_URL: HandOverOwnSessionData["url"] = "/api/v1/session/handover";
const HANDOVER_MS_MAX = 3_000;

async function jsonOf(response: Response): Promise<Record<string, unknown>> {
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => null);
  return typeof body === "object" && body !== null ? (body as Record<string, unknown>) : {};
}

function handOver(headers: HeadersInit): Promise<Response | null> {
  const signal = AbortSignal.timeout(HANDOVER_MS_MAX);
  return fetch(HANDOVER_URL, { method: "POST", headers, signal }).catch(() => null);
}

/** Holds the session token and the index of the latest write for requests to other members, which do not receive the
 * cookies of the member that served the page. The token is kept only in memory. */
export class CarriedSession {
  #token: string | null = null;
  /** True if the session was opened on another member, so that the cookie is out of date. */
  #isCookieBehind = false;
  #needsToken = true;
  #writtenIndex = 0;

  /** True if the user is signed in, but would not be on another member. */
  get isOnlyInCookie(): boolean {
    return this.#token === null && accountStore.get() !== null;
  }

  /** Called after a sign-in or sign-out in any tab of this browser. */
  noteAccount(): void {
    this.#needsToken = true;
    if (accountStore.get() !== null) return;
    this.#token = null;
    this.#isCookieBehind = false;
  }

  /** Exchanges the cookie for a token before the node that set it can fail. If that fails, the next call retries. */
  async takeFromCookie(): Promise<void> {
    if (!this.#needsToken || accountStore.get() === null) return;
    this.#needsToken = false;
    const before = this.#token;
    const response = await handOver({});
    const { token } = response === null ? {} : await jsonOf(response);
    if (typeof token !== "string") this.#needsToken ||= response === null || response.status >= 500;
    else if (this.#token === before && accountStore.get() !== null) this.#token = token;
  }

  /** Copies the session into the cookie before the page returns to its home member. Returns false if that failed. */
  async putIntoCookie(): Promise<boolean> {
    if (!this.#isCookieBehind) return true;
    const token = this.#token;
    const response = await handOver({ Authorization: `Bearer ${token}` });
    if (token === this.#token && (response?.ok === true || response?.status === 401)) this.#isCookieBehind = false;
    return !this.#isCookieBehind;
  }

  /** Adds the session token and the minimum log index, which replace the cookies, to a request for another member. */
  addTo(headers: Headers, method: string): void {
    if (this.#token === null) return;
    headers.set("Authorization", `Bearer ${this.#token}`);
    if (method === "GET" && this.#writtenIndex > Number(headers.get("BiteByte-Min-Index")))
      headers.set("BiteByte-Min-Index", String(this.#writtenIndex));
  }

  /** Records the write index and any new session token from a response. */
  async note(method: string, response: Response, { setsCookies }: { setsCookies: boolean }): Promise<void> {
    // The cluster may have been restored to an earlier point in time.
    if (response.status === 503 && (await jsonOf(response)).code === "node_behind") this.#writtenIndex = 0;
    if (method === "GET" || !response.ok) return;
    this.#writtenIndex = Math.max(this.#writtenIndex, Number(response.headers.get("BiteByte-Index")));
    if (response.status !== 201) return;
    const { token, account } = await jsonOf(response);
    if (typeof token !== "string" || account === undefined) return;
    this.#token = token;
    this.#isCookieBehind = !setsCookies;
  }
}
