import { useEffect } from "react";
import { useIsConnectionLost } from "~/lib/connection";
import { findReady, probeOf, startHeartbeat } from "~/lib/heartbeat";
import { findMembersTag } from "~/lib/member";

export const SCREEN_HEARTBEAT_MS = 2_000; // A bar has few boards and pickup screens,
export const GUEST_HEARTBEAT_MS = 5_000; // and many guests who wait.

/**
 * Whether what a live page shows of `query` may be out of date: the bar is out of reach, or the last read failed.
 * Checks the connection every `heartbeatMs`, unless that is null.
 */
export function useIsStale(query: { isRefetchError: boolean }, heartbeatMs: number | null): boolean {
  useEffect(() => {
    // A page that can fail over has a heartbeat already.
    if (heartbeatMs === null || findMembersTag() !== null) return undefined;
    return startHeartbeat(async () => (await findReady({ probe: probeOf("") }, [])) !== null, heartbeatMs);
  }, [heartbeatMs]);
  return useIsConnectionLost() || query.isRefetchError;
}
