import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { useBar, useChangeBar } from "~/lib/bar";
import { describeError } from "~/lib/problem";
import styles from "./board.module.css";

/** Whether the bar takes orders. */
export function OrderingSwitch({ bar }: { bar: string }) {
  const { data } = useBar(bar);
  const set = useChangeBar(bar);
  if (data === undefined) return null;
  const isPaused = data.ordering_state === "paused";
  const toggle = () =>
    set.mutate(
      { ordering_state: isPaused ? "open" : "paused" },
      { onError: (error) => showToast(describeError(error), { isBad: true }) },
    );
  return (
    <div className={styles.ordering} data-testid="ordering">
      {isPaused && <Notice tone="warn">{t`Ordering is paused. Guests can see the menu but can’t order.`}</Notice>}
      <Button look={isPaused ? "primary" : undefined} disabled={set.isPending} onClick={toggle}>
        {isPaused ? t`Resume ordering` : t`Pause ordering`}
      </Button>
    </div>
  );
}
