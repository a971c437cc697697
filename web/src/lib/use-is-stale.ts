import { useEffect } from "react";
import { useIsConnectionLost } from "~/lib/connection";
import { findReady, probeOf, startHeartbeat } from "~/lib/heartbeat";
import { lastHeartbeatAt, heartbeatS, startLive, USUAL_HEARTBEAT_S } from "~/lib/live-stream";
import { findMembersTag } from "~/lib/member";

export const SCREEN_HEARTBEAT_MS = 2_000; // A bar has few boards and pickup screens, so they can check often.
export const GUEST_HEARTBEAT_MS = 5_000; // Guests are many, so their pages check less often.

/** Whether the data of `query` may be out of date, because the server is unreachable or the last refetch failed. Unless
 * `heartbeatMs` is null, it probes the server whenever the stream has sent no heartbeat for that long. */
export function useIsStale(query: { isRefetchError: boolean }, heartbeatMs: number | null): boolean {
  useEffect(() => {
    startLive(); // These pages need the stream, and loading it at startup may have failed.
    // A page that can fail over has a heartbeat already.
    if (heartbeatMs === null || findMembersTag() !== null) return undefined;
    const watch = () => startHeartbeat(async () => (await findReady({ probe: probeOf("") }, [])) !== null, heartbeatMs);
    let stop = watch();
    const unsubscribe = lastHeartbeatAt.subscribe(() => {
      stop();
      stop = watch();
    });
    heartbeatS.set(Math.round((heartbeatMs * 0.8) / 1_000)); // Leaves a margin for network latency.
    return () => {
      heartbeatS.set(USUAL_HEARTBEAT_S);
      unsubscribe();
      stop();
    };
  }, [heartbeatMs]);
  return useIsConnectionLost() || query.isRefetchError;
}
