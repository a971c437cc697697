import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { ApiProblem, describeError, isProblem } from "~/lib/problem";
import { useSignIn } from "./api";
import { CodeField, EmailField } from "./credential-fields";

function describe(error: unknown): string {
  if (isProblem(error, "invalid_credentials")) return t`Incorrect email or password.`;
  if (error instanceof ApiProblem && error.status === 429) return t`Too many attempts. Wait a moment and try again.`;
  return describeError(error);
}

export function SignInForm({ knownEmail = "", onDone }: { knownEmail?: string; onDone(password: string): void }) {
  const [email, setEmail] = useState(knownEmail);
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const [asksForCode, setAsksForCode] = useState(false);
  const signIn = useSignIn();
  const error = isProblem(signIn.error, "second_factor_required") ? null : signIn.error;

  const submit = () =>
    signIn.mutate(
      { email: email.trim(), password, code },
      {
        onSuccess: () => onDone(password),
        onError: (refusal) => setAsksForCode((asked) => asked || isProblem(refusal, "second_factor_required")),
      },
    );

  return (
    <Form
      isLarge
      submit={t`Sign in`}
      status={{ isPending: signIn.isPending, error }}
      failure={describe(error)}
      onSubmit={submit}
    >
      <EmailField value={email} onChange={setEmail} />
      <Field
        label={t`Password`}
        type="password"
        name="password"
        autoComplete="current-password"
        required
        value={password}
        onChange={(event) => setPassword(event.currentTarget.value)}
      />
      {asksForCode && <CodeField value={code} onChange={setCode} />}
    </Form>
  );
}
