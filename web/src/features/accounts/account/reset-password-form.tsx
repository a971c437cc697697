import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ButtonLink } from "~/components/button";
import { Form } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { fieldError } from "~/lib/field-error";
import { describeError, isProblem } from "~/lib/problem";
import { CodeField, NewPasswordField } from "./credential-fields";
import { useResetPassword } from "./recovery-api";

/** The form that a password reset link opens. It asks for a one-time code if the server requires one. */
export function ResetPasswordForm({ token, onDone }: { token: string; onDone(): void }) {
  const [password, setPassword] = useState("");
  const [code, setCode] = useState<string>();
  const { mutate, error, isPending } = useResetPassword();
  if (isProblem(error, "link_invalid")) {
    return (
      <div className="stack">
        <Notice tone="bad">{describeError(error)}</Notice>
        <ButtonLink look="primary" to="/forgot-password">{t`Get a new link`}</ButtonLink>
      </div>
    );
  }
  const submit = () =>
    mutate(
      { token, new_password: password, code: code ?? "" },
      {
        onSuccess: () => {
          showToast(t`Password changed. Sign in with your new password.`);
          onDone();
        },
        onError: (problem) => {
          if (isProblem(problem, "second_factor_required")) setCode("");
        },
      },
    );
  return (
    <Form
      isLarge
      submit={t`Change password`}
      status={{ isPending, error: isProblem(error, "second_factor_required") ? null : error }}
      onSubmit={submit}
    >
      <NewPasswordField value={password} error={fieldError(error, "/new_password")} onChange={setPassword} />
      {code !== undefined && <CodeField value={code} onChange={setCode} />}
      <p className="aside">
        {t`This signs you out everywhere. If you work at a bar, it also removes your PIN, revokes your invitations and API keys, and turns off your webhooks and notification services.`}
      </p>
    </Form>
  );
}
