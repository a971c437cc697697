import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { describeError } from "~/lib/problem";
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
  const submit = (event: FormEvent) => {
    event.preventDefault();
    request.mutate(typed.trim());
  };
  return (
    <form className="stack" onSubmit={submit}>
      <Field
        label={t`Email`}
        type="email"
        name="email"
        autoComplete="username"
        required
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {request.isSuccess && (
        <Notice tone="good">{t`If ${email} has an account, a link is on its way. It works for an hour. If nothing arrives, check your spam folder or ask the administrator.`}</Notice>
      )}
      {request.isError && <Notice tone="bad">{describeError(request.error)}</Notice>}
      <Button type="submit" look="primary" large wide disabled={request.isPending}>{t`Send reset link`}</Button>
    </form>
  );
}
