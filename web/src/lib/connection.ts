import { onlineManager } from "@tanstack/react-query";
import { useSyncExternalStore } from "react";
import { fetchFromMember } from "~/lib/member";
import { createStore, useStore } from "~/lib/store";

/**
 * Tracks whether this page can reach the server.
 *
 * The banner shows when requests fail or the live stream is down. While requests fail, queries pause (`onlineManager`)
 * and keep their data. They refetch once a probe of `/livez` succeeds.
 */

const BANNER_DELAY_MS = 400; // A quick reconnection to another node should not flash the banner.
const PROBE_DELAY_MS_MIN = 500;
const PROBE_DELAY_MS_MAX = 3_000;

const lost = new Set<string>();
const isLost = createStore(false);
let bannerTimer: ReturnType<typeof setTimeout> | undefined;
let probeTimer: ReturnType<typeof setTimeout> | undefined;
let probeDelayMs = PROBE_DELAY_MS_MIN;

export function useIsConnectionLost(): boolean {
  return useStore(isLost);
}

/** Whether requests currently reach the server, as far as this page knows. */
export function useIsOnline(): boolean {
  return useSyncExternalStore(
    (listener) => onlineManager.subscribe(listener),
    () => onlineManager.isOnline(),
  );
}

/** Marks one part of the connection as down: `"answers"` (requests), `"stream"` or `"heartbeat"`. */
export function reportUnreachable(part: string): void {
  if (lost.has(part)) return;
  lost.add(part);
  bannerTimer ??= setTimeout(() => isLost.set(true), BANNER_DELAY_MS);
  if (part === "answers") {
    onlineManager.setOnline(false);
    probeDelayMs = PROBE_DELAY_MS_MIN;
    scheduleProbe();
  }
}

/** Marks one part of the connection as working again, or as no longer needed. */
export function reportReachable(part: string): void {
  if (!lost.delete(part)) return;
  if (part === "answers") {
    clearTimeout(probeTimer);
    onlineManager.setOnline(true);
  }
  if (lost.size > 0) return;
  clearTimeout(bannerTimer);
  bannerTimer = undefined;
  isLost.set(false);
}

function scheduleProbe(): void {
  clearTimeout(probeTimer);
  probeTimer = setTimeout(probe, probeDelayMs * (0.75 + Math.random() / 2));
  probeDelayMs = Math.min(PROBE_DELAY_MS_MAX, probeDelayMs * 1.6);
}

async function probe(): Promise<void> {
  try {
    const answer = await fetchFromMember("/livez", { cache: "no-store", signal: AbortSignal.timeout(3_000) });
    if (answer.ok) reportReachable("answers");
    else scheduleProbe();
  } catch {
    scheduleProbe();
  }
}

/** Listens to the browser's online and offline events to notice changes sooner. Call it once at startup. */
export function followNetwork(): void {
  onlineManager.setEventListener(() => () => undefined); // `reportUnreachable` decides, not the browser.
  addEventListener("offline", () => reportUnreachable("answers"));
  addEventListener("online", () => {
    if (lost.has("answers")) void probe();
  });
}
