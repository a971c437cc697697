import { t } from "@lingui/core/macro";
import { Field } from "~/components/field";

interface CredentialProps {
  value: string;
  error?: string | undefined;
  onChange(value: string): void;
}

/** The address that an account signs in with. */
export function EmailField({ onChange, ...rest }: CredentialProps) {
  return (
    <Field
      label={t`Email`}
      type="email"
      name="email"
      autoComplete="username"
      required
      maxLength={254}
      {...rest}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}

export function NewPasswordField({ onChange, ...rest }: CredentialProps & { label?: string; name?: string }) {
  return (
    <Field
      label={t`New password`}
      hint={t`At least 8 characters.`}
      type="password"
      name="new_password"
      autoComplete="new-password"
      required
      minLength={8}
      maxLength={128}
      {...rest}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}

/** The second factor of an account that has one. */
export function CodeField({ value, onChange }: CredentialProps) {
  return (
    <Field
      label={t`Verification code`}
      hint={t`Use your authenticator app or a recovery code. If you’ve lost both, ask the administrator.`}
      name="code"
      autoComplete="one-time-code"
      required
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
