import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Form } from "~/components/staff/form";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { EmailField } from "./credential-fields";
import { useRecoveryOptions, useRequestResetLink } from "./recovery-api";

const COMMAND = "bitebyte account reset EMAIL";

/** Emails a password reset link. If the site sends no email, it explains whom to ask for one. */
export function ForgotPasswordForm() {
  const [typed, setTyped] = useState("");
  const options = useRecoveryOptions();
  const request = useRequestResetLink();
  if (options.isPending) return <Skeleton rows={2} label={t`Loading settings`} />;
  if (options.data === undefined) return <ErrorState error={options.error} onRetry={() => void options.refetch()} />;
  if (!options.data.sends_mail) {
    return (
      <div className="stack">
        <p>{t`This site doesn’t send email. Ask its administrator for a reset link. At a home bar, that’s your host.`}</p>
        <p>{t`Administrators create links on the admin page. For your own account, run this on the server:`}</p>
        <code translate="no">{COMMAND}</code>
      </div>
    );
  }
  const email = request.variables ?? "";
  const submit = () => request.mutate(typed.trim());
  return (
    <Form isLarge submit={t`Send reset link`} status={request} onSubmit={submit}>
      <EmailField value={typed} onChange={setTyped} />
      {request.isSuccess && (
        <Notice tone="good">{t`If ${email} has an account, a link is on its way. It works for an hour. If nothing arrives, check your spam folder or ask the administrator.`}</Notice>
      )}
    </Form>
  );
}
