import { useEffect } from "react";
import { createStore, useStore } from "~/lib/store";

/** The browser releases the lock when the page is hidden, and Safari grants the first one only during a gesture. */
const RETRY_EVENTS = ["visibilitychange", "pointerup", "click", "keydown"];

const heldCount = createStore(0);

/** Whether the browser is keeping the screen on right now. */
export function useIsAwake(): boolean {
  return useStore(heldCount) > 0;
}

/** Whether the Wake Lock API is available. Browsers provide it only over HTTPS or on localhost. */
export function canStayAwake(): boolean {
  return "wakeLock" in navigator;
}

/** Keeps the screen on while `isOn` is true and the page is visible. */
export function useWakeLock(isOn: boolean): void {
  useEffect(() => {
    if (!isOn || !canStayAwake()) return undefined;
    let lock: WakeLockSentinel | undefined;
    const stop = new AbortController();
    const isNeeded = () => !stop.signal.aborted && (lock === undefined || lock.released);
    const request = async () => {
      if (document.hidden || !isNeeded()) return;
      try {
        // oxlint-disable-next-line baseline-js/use-baseline -- Guarded by `canStayAwake`.
        const granted = await navigator.wakeLock.request("screen");
        if (!isNeeded()) return await granted.release();
        lock = granted;
        heldCount.set(heldCount.get() + 1);
        granted.addEventListener("release", () => heldCount.set(heldCount.get() - 1), { once: true });
      } catch {
        // The device wants a gesture, or is saving battery.
      }
    };
    void request();
    for (const type of RETRY_EVENTS)
      document.addEventListener(type, () => void request(), { capture: true, signal: stop.signal });
    return () => {
      stop.abort();
      void lock?.release();
    };
  }, [isOn]);
}
