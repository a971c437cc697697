import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { fieldError } from "~/lib/field-error";
import { useIdentity } from "~/lib/single-sign-on";
import { Form, type FormProps } from "./form";
import { ProviderButton } from "./provider-button";

interface CurrentPasswordProps {
  label?: string | undefined;
  value: string;
  error?: string | undefined;
  onChange(password: string): void;
}

/** Asks for the password before a sensitive action. A user of single sign-on can sign in at the provider again instead,
 * and the password then stays empty. Outside a `ConfirmedForm`, disable the action while `useIdentity` says
 * `mustConfirm`. */
export function CurrentPassword({ label, value, error, onChange }: CurrentPasswordProps) {
  const { isLinked, isConfirmed, mustConfirm } = useIdentity();
  if (isConfirmed && value === "")
    return <Notice tone="good">{t`You’ve confirmed it’s you, so you don’t need a password for a few minutes.`}</Notice>;
  const confirm = <ProviderButton purpose="confirm" next={location.pathname + location.search} />;
  return (
    <div className="stack">
      {mustConfirm ? (
        <p>{t`First confirm it’s you by signing in again. Then come back and fill in this form.`}</p>
      ) : (
        <Field
          label={label ?? t`Current password`}
          type="password"
          name="current_password"
          autoComplete="current-password"
          required
          value={value}
          error={error}
          onChange={(event) => onChange(event.currentTarget.value)}
        />
      )}
      {isLinked === true && confirm}
    </div>
  );
}

interface ConfirmedFormProps extends Omit<FormProps, "onSubmit" | "isDisabled"> {
  passwordLabel?: string;
  /** `clear` empties the password, for a form that stays on the page after it has succeeded. */
  onSubmit(password: string, clear: () => void): void;
}

/** A form for a sensitive action, whose last field is the user's password. */
export function ConfirmedForm({ passwordLabel, onSubmit, children, ...form }: ConfirmedFormProps) {
  const [password, setPassword] = useState("");
  const { mustConfirm } = useIdentity();
  const error = fieldError(form.status?.error, "/current_password");
  return (
    <Form {...form} isDisabled={mustConfirm} onSubmit={() => onSubmit(password, () => setPassword(""))}>
      {children}
      <CurrentPassword label={passwordLabel} value={password} error={error} onChange={setPassword} />
    </Form>
  );
}
