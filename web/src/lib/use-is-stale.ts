import { useEffect } from "react";
import { useIsConnectionLost } from "~/lib/connection";
import { findReady, probeOf, startHeartbeat } from "~/lib/heartbeat";
import { lastHeartbeatAt, heartbeatS, startLive, USUAL_HEARTBEAT_S } from "~/lib/live-stream";
import { findMembersTag } from "~/lib/member";

export const SCREEN_HEARTBEAT_MS = 2_000; // A bar has few boards and pickup screens,
export const GUEST_HEARTBEAT_MS = 5_000; // and many guests who wait.

/**
 * Whether what a live page shows of `query` may be out of date: the bar is out of reach, or the last read failed.
 * Checks the connection whenever the stream has had no heartbeat for `heartbeatMs`, unless that is null.
 */
export function useIsStale(query: { isRefetchError: boolean }, heartbeatMs: number | null): boolean {
  useEffect(() => {
    startLive(); // In case loading it at the start has failed: these pages must not go without.
    // A page that can fail over has a heartbeat already.
    if (heartbeatMs === null || findMembersTag() !== null) return undefined;
    const watch = () => startHeartbeat(async () => (await findReady({ probe: probeOf("") }, [])) !== null, heartbeatMs);
    let stop = watch();
    const unsubscribe = lastHeartbeatAt.subscribe(() => {
      stop();
      stop = watch();
    });
    heartbeatS.set(Math.round((heartbeatMs * 0.8) / 1_000)); // With time for the way.
    return () => {
      heartbeatS.set(USUAL_HEARTBEAT_S);
      unsubscribe();
      stop();
    };
  }, [heartbeatMs]);
  return useIsConnectionLost() || query.isRefetchError;
}
