import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { useBar, useChangeBar } from "~/lib/bar";
import { describeError } from "~/lib/problem";
import styles from "./board.module.css";

/** Whether ordering is paused, and the action that changes that. Undefined until the bar has loaded. */
export function useOrderingSwitch(bar: string) {
  const { data } = useBar(bar);
  const set = useChangeBar(bar);
  if (data === undefined) return undefined;
  const isPaused = data.ordering_state === "paused";
  const onAction = () =>
    set.mutate(
      { ordering_state: isPaused ? "open" : "paused" },
      { onError: (error) => showToast(describeError(error), { isBad: true }) },
    );
  return { isPaused, label: isPaused ? t`Resume ordering` : t`Pause ordering`, isDisabled: set.isPending, onAction };
}

export function PausedNotice({ label, isDisabled, onAction }: NonNullable<ReturnType<typeof useOrderingSwitch>>) {
  return (
    <Notice tone="warn">
      <div className={styles.paused}>
        {t`Ordering is paused. Guests can see the menu but can’t order.`}
        <Button look="primary" disabled={isDisabled} onClick={onAction}>
          {label}
        </Button>
      </div>
    </Notice>
  );
}
