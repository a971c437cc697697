import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Choice, Field } from "~/components/field";
import { Notice } from "~/components/states";
import { ApiProblem, describeError, isProblem } from "~/lib/problem";
import { useRegister, type Role } from "./api";
import styles from "./account.module.css";

export function RegisterForm({ onDone }: { onDone(role: Role): void }) {
  const [displayName, setDisplayName] = useState("");
  const [email, setEmail] = useState("");
  const [password, setPassword] = useState("");
  const [role, setRole] = useState<Role>("customer");
  const register = useRegister();
  const problem = register.error instanceof ApiProblem ? register.error : undefined;
  const isEmailTaken = isProblem(problem, "email_taken");
  const isAtField = isEmailTaken || (problem?.errors.length ?? 0) > 0;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    register.mutate(
      { display_name: displayName.trim(), email: email.trim(), password, role },
      { onSuccess: () => onDone(role) },
    );
  };

  return (
    <form className={styles.form} onSubmit={submit}>
      <Field
        label={t`Your name`}
        hint={t`We’ll call this name when your drink is ready.`}
        name="display_name"
        autoComplete="nickname"
        required
        maxLength={120}
        value={displayName}
        error={problem?.messageAt("/display_name")}
        onChange={(event) => setDisplayName(event.currentTarget.value)}
      />
      <Field
        label={t`Email`}
        type="email"
        name="email"
        autoComplete="username"
        required
        maxLength={254}
        value={email}
        error={
          isEmailTaken ? t`An account with this email already exists. Sign in instead.` : problem?.messageAt("/email")
        }
        onChange={(event) => setEmail(event.currentTarget.value)}
      />
      <Field
        label={t`Password`}
        hint={t`At least 8 characters.`}
        type="password"
        name="password"
        autoComplete="new-password"
        required
        minLength={8}
        maxLength={128}
        value={password}
        error={problem?.messageAt("/password")}
        onChange={(event) => setPassword(event.currentTarget.value)}
      />
      <Choice
        legend={t`I want to`}
        name="role"
        value={role}
        onChange={setRole}
        options={[
          ["customer", t`Order drinks`, t`as a guest`],
          ["merchant", t`Run a bar`, t`menu, stock, orders`],
        ]}
      />
      {register.isError && !isAtField && <Notice tone="bad">{describeError(register.error)}</Notice>}
      <Button type="submit" look="primary" large wide disabled={register.isPending}>
        {register.isPending ? t`Creating your account…` : t`Create account`}
      </Button>
    </form>
  );
}
