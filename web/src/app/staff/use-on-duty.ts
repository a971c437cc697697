import { useEffect, useState } from "react";
import { onStoredElsewhere, readStored, writeStored } from "~/lib/storage";

const ownId = String(Math.random());

/**
 * Whether this browser tab watches the bar: it is visible, or it is the last of the bar's tabs that was.
 * Over HTTP/1.1 a browser has six connections, so a stream in every background tab would block the site.
 */
export function useIsOnDuty(bar: string): boolean {
  const [isOnDuty, setIsOnDuty] = useState(true);
  useEffect(() => {
    const name = `on-duty.${bar}`;
    const stop = new AbortController();
    const holder = () => readStored(name, String);
    const settle = (claims: boolean) => {
      if (claims || holder() === null) writeStored(name, ownId);
      setIsOnDuty(!document.hidden || (holder() ?? ownId) === ownId);
    };
    const claimIfVisible = () => settle(!document.hidden);
    const release = () => {
      if (holder() === ownId) writeStored(name, null);
    };
    claimIfVisible();
    onStoredElsewhere(name, () => settle(false), stop.signal);
    // A closing tab is hidden after `pagehide`, and must not take back what it has released.
    const onVisibility = () => (document.hidden && holder() === null ? undefined : claimIfVisible());
    document.addEventListener("visibilitychange", onVisibility, { signal: stop.signal });
    // A tab that the browser freezes or discards sends `freeze` instead of `pagehide`.
    document.addEventListener("freeze", release, { signal: stop.signal });
    addEventListener("pagehide", release, { signal: stop.signal });
    return () => {
      stop.abort();
      release();
    };
  }, [bar]);
  return isOnDuty;
}
