import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { createManagedResetLink } from "~/client/sdk.gen";
import { ConfirmedForm } from "~/components/staff/current-password";
import { Secret } from "~/components/staff/secret";
import { unwrap } from "~/lib/api";

/** Creates a password reset link for the administrator to hand over. */
export function ResetLinkForm({ accountId }: { accountId: string }) {
  const create = useMutation({
    mutationFn: (password: string) =>
      unwrap(createManagedResetLink({ path: { account_id: accountId }, body: { current_password: password } })),
    gcTime: 0,
  });
  if (create.isSuccess) {
    return (
      <Secret text={create.data.path} testId="reset-link">
        {create.data.needs_second_factor && <p>{t`They’ll also need their authenticator or a recovery code.`}</p>}
      </Secret>
    );
  }
  return (
    <ConfirmedForm
      submit={t`Create reset link`}
      passwordLabel={t`Your own password`}
      status={create}
      onSubmit={(password) => create.mutate(password)}
    >
      <p>{t`Anyone with the link can set this account’s password, so check who is asking. It works once, within an hour.`}</p>
    </ConfirmedForm>
  );
}
