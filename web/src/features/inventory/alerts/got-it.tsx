import { t } from "@lingui/core/macro";
import type { ComponentProps } from "react";
import { acknowledgeAlert } from "~/client/sdk.gen";
import type { AlertAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { unwrap } from "~/lib/api";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

type GotItProps = Pick<ComponentProps<typeof Button>, "look"> & { bar: string; alert: AlertAnswer };

/** Marks an alert as seen, and changes no stock. */
export function GotIt({ bar, alert, ...rest }: GotItProps) {
  const acknowledge = useRefreshingMutation(["stock", bar, "levels"], () =>
    unwrap(acknowledgeAlert({ path: { alert_id: alert.id } })),
  );
  return (
    <Button
      {...rest}
      aria-description={alert.ingredient_name}
      disabled={acknowledge.isPending}
      onClick={() => acknowledge.mutate(undefined, { onError: showFailure })}
    >
      {t`Got it`}
    </Button>
  );
}
