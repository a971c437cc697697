import { t } from "@lingui/core/macro";
import type { ComponentProps } from "react";
import type { AlertAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { useAcknowledge } from "./api";

type GotItProps = Pick<ComponentProps<typeof Button>, "look"> & { bar: string; alert: AlertAnswer };

/** Marks an alert as seen, and changes no stock. */
export function GotIt({ bar, alert, ...rest }: GotItProps) {
  const acknowledge = useAcknowledge(bar);
  return (
    <Button
      {...rest}
      aria-description={alert.ingredient_name}
      disabled={acknowledge.isPending}
      onClick={() => acknowledge.mutate(alert, { onError: showFailure })}
    >
      {t`Got it`}
    </Button>
  );
}
