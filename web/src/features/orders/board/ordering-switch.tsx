import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { LineNotice } from "~/components/staff/notice-line";
import { showFailure } from "~/components/staff/failure-toast";
import { useBar, useChangeBar } from "~/lib/bar";

/** Whether ordering is paused, and the action that changes that. Undefined until the bar has loaded. */
export function useOrderingSwitch(bar: string) {
  const { data } = useBar(bar);
  const set = useChangeBar(bar);
  if (data === undefined) return undefined;
  const isPaused = data.ordering_state === "paused";
  const onAction = () => set.mutate({ ordering_state: isPaused ? "open" : "paused" }, { onError: showFailure });
  return { isPaused, label: isPaused ? t`Resume ordering` : t`Pause ordering`, isDisabled: set.isPending, onAction };
}

export function PausedNotice({ label, isDisabled, onAction }: NonNullable<ReturnType<typeof useOrderingSwitch>>) {
  return (
    <LineNotice
      tone="urgent"
      label={t`Ordering is paused`}
      action={
        <Button look="primary" disabled={isDisabled} onClick={onAction}>
          {label}
        </Button>
      }
    />
  );
}
