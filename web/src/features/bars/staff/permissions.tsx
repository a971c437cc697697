import { t } from "@lingui/core/macro";
import { setStaffPermissions } from "~/client/sdk.gen";
import { showFailure } from "~/components/staff/failure-toast";
import { Check } from "~/components/staff/form";
import { unwrap } from "~/lib/api";
import { useCharges } from "~/lib/charging";
import { useChangeRegister, useRegisterSetup } from "~/lib/register-setup";

/** Lets an owner set one bartender's permissions. */
export function Permissions({ bar, accountId }: { bar: string; accountId: string }) {
  const cashier = useRegisterSetup(bar).data?.staff.find(({ account_id }) => account_id === accountId);
  const change = useChangeRegister(bar, (may_close_till: boolean) =>
    unwrap(setStaffPermissions({ path: { bar, account_id: accountId }, body: { may_close_till } })),
  );
  if (!useCharges(bar) || cashier === undefined) return null;
  return (
    <Check
      checked={change.isPending ? change.variables : cashier.may_close_till}
      onChange={(event) => change.mutate(event.currentTarget.checked, { onError: showFailure })}
    >{t`Can close the till`}</Check>
  );
}
