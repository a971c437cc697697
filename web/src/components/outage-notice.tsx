import { t } from "@lingui/core/macro";
import { Notice } from "~/components/states";
import { isLeaderless } from "~/lib/live";
import { useStore } from "~/lib/store";

/** Tells guests that the cluster can take no orders. Disappears when it has a leader again. */
export function OutageNotice() {
  if (!useStore(isLeaderless)) return null;
  return <Notice tone="warn">{t`Ordering is paused because of a technical problem. Please ask at the bar.`}</Notice>;
}
