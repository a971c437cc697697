import { t } from "@lingui/core/macro";
import { useEffect } from "react";
import { showToast } from "~/components/toasts";
import { useDeviceSettings } from "~/features/orders/board/device-settings";
import { playChime, prepareChime, useIsChimeMuted } from "~/lib/chime";
import { readStored, writeStored } from "~/lib/storage";

const REMEMBERED_MAX = 2_000; // More than a bar has open at once.
const HINT_STORED_AS = "sound.hinted";

/** The ids seen in each list. They outlive a page, so that navigating neither repeats nor loses a chime. */
const seen = new Map<string, string[]>();

/** Records `ids` and returns those that are new to `list`. The first call for a list returns none. */
export function noteArrivals(list: string, ids: readonly string[]): string[] {
  const before = seen.get(list);
  const known = new Set(before);
  const current = new Set(ids);
  seen.set(list, [...[...known].filter((id) => !current.has(id)), ...ids].slice(-REMEMBERED_MAX));
  return before === undefined ? [] : ids.filter((id) => !known.has(id));
}

/** A page cannot detect the silent switch, and sound is on by default, so each iPhone is told once. */
function hintAtSilentSwitch(): void {
  if (!navigator.userAgent.includes("iPhone") || readStored(HINT_STORED_AS, Boolean) === true) return;
  writeStored(HINT_STORED_AS, true);
  showToast(t`On an iPhone, silent mode mutes the sound for new orders.`);
}

/** Chimes once whenever the named `lists` gain ids that are not `silent`. Returns whether the browser blocks the sound. */
export function useChime(lists: Record<string, string[] | undefined>, silent: readonly string[] = []): boolean {
  const { chimes } = useDeviceSettings();
  const isMuted = useIsChimeMuted();
  useEffect(() => (chimes ? prepareChime() : undefined), [chimes]);
  useEffect(() => {
    if (chimes) hintAtSilentSwitch();
  }, [chimes]);
  useEffect(() => {
    const arrived = Object.entries(lists).flatMap(([list, ids]) => (ids === undefined ? [] : noteArrivals(list, ids)));
    if (chimes && arrived.some((id) => !silent.includes(id))) playChime();
  });
  return chimes && isMuted;
}
