import { getPushKey } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import { readStored, writeStored } from "~/lib/storage";

/** Whether this browser can receive push notifications, or else the reason why not. */
export type PushSupport = "possible" | "after_installing" | "refused" | "needs_https" | "impossible";

/** Detects push support. iOS and iPadOS provide `PushManager` only to sites that were added to the home screen. */
export function findPushSupport(): PushSupport {
  if ("serviceWorker" in navigator && "PushManager" in window && "Notification" in window)
    // oxlint-disable-next-line baseline-js/use-baseline -- Detected above.
    return Notification.permission === "denied" ? "refused" : "possible";
  const isApple = "standalone" in navigator && navigator.standalone === false;
  if (!window.isSecureContext) return "needs_https";
  return isApple ? "after_installing" : "impossible";
}

/** Asks for permission if needed. A browser has one subscription, which orders and staff alerts share. */
export async function subscribeBrowser(): Promise<PushSubscription> {
  const { public_key: key } = await unwrap(getPushKey());
  const { pushManager } = await navigator.serviceWorker.ready;
  return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
}

/** The id of this browser's subscription, if it was registered for staff alerts. */
export const alertDestinationId = {
  get: () => readStored("push.alerts", String),
  set: (id: string) => writeStored("push.alerts", id),
};
