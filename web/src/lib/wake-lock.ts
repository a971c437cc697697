import { useEffect } from "react";

/** Whether the Wake Lock API is available. Browsers provide it only over HTTPS or on localhost. */
export function canStayAwake(): boolean {
  return "wakeLock" in navigator;
}

/** Keeps the screen on while `isOn` is true and the page is visible. */
export function useWakeLock(isOn: boolean): void {
  useEffect(() => {
    if (!isOn || !canStayAwake()) return undefined;
    let lock: WakeLockSentinel | undefined;
    let hasEnded = false;
    const request = async () => {
      if (document.hidden) return;
      try {
        lock = await navigator.wakeLock.request("screen");
        if (hasEnded) void lock.release();
      } catch {
        // The device refused, probably to save battery. The hook retries when the page next becomes visible.
      }
    };
    const onVisibility = () => void request(); // The browser releases the lock when the page is hidden.
    void request();
    document.addEventListener("visibilitychange", onVisibility);
    return () => {
      hasEnded = true;
      document.removeEventListener("visibilitychange", onVisibility);
      void lock?.release();
    };
  }, [isOn]);
}
