import { t } from "@lingui/core/macro";
import { useState, type ReactNode } from "react";
import type { OidcTokenAnswer } from "~/client/types.gen";
import { Choice, Field } from "~/components/field";
import { Redirect } from "~/components/redirect";
import { SetupNotice } from "~/components/setup-notice";
import { Form } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { fieldError } from "~/lib/field-error";
import { invitationCode, useIsInvitationClosed, usePolicies } from "~/lib/policies";
import { isProblem } from "~/lib/problem";
import { useAccount } from "~/lib/session";
import { lastMenu } from "~/lib/visit";
import { useRegister, type Role } from "./api";
import { EmailField, NewPasswordField } from "./credential-fields";

/** Returns the invitation to send with the registration. A staff invitation is included only if registration requires
 * one. Otherwise it is accepted later, on its own page. */
function findInvitation(next: string | undefined, isRequired: boolean) {
  const bar = isRequired ? next?.match(/^\/join\/([a-z0-9-]+)$/)?.[1] : undefined;
  const code = bar !== undefined || next === "/invitation" ? invitationCode(bar) : "";
  return code === "" ? undefined : { code, bar: bar ?? null };
}

/** Guests come from a menu or a cart, and most of them need no account. Anybody else is probably a host. */
function guessRole(next: string | undefined): Role {
  const isHost = next === undefined ? lastMenu.get() === null : next.startsWith("/work");
  return isHost ? "merchant" : "customer";
}

interface RegisterFormProps {
  next: string | undefined;
  /** The user as single sign-on has identified them. They need no password. */
  identity?: OidcTokenAnswer;
  /** A button that starts single sign-on again, if `identity` has expired. */
  restart?: ReactNode;
  onDone(role: Role): void;
}

export function RegisterForm({ next, identity, restart, onDone }: RegisterFormProps) {
  const policies = usePolicies();
  const invitation = findInvitation(next, policies.registration === "invitation");
  const isClosed = useIsInvitationClosed(invitation);
  const account = useAccount();
  const [displayName, setDisplayName] = useState(
    identity?.display_name ?? (account?.role === "guest" ? account.display_name : ""),
  );
  const [email, setEmail] = useState(identity?.email ?? "");
  const [password, setPassword] = useState("");
  const [chosenRole, setRole] = useState(() => guessRole(next));
  const asksRole = policies.bar_opening === "anyone" && !/^\/(join|orders)\//.test(next ?? "");
  const role = asksRole ? chosenRole : "customer";
  const register = useRegister(identity?.id_token);
  const { error } = register;
  const isEmailTaken = isProblem(error, "email_taken");
  const emailTaken =
    identity === undefined
      ? t`An account with this email already exists. Sign in instead.`
      : t`An account with this email already exists. Link it instead.`;

  const submit = () =>
    register.mutate(
      { display_name: displayName.trim(), email: email.trim(), password, role, ...(invitation && { invitation }) },
      { onSuccess: () => invitation === undefined && onDone(role) },
    );

  if (register.isSuccess && invitation !== undefined)
    return <Redirect to={account?.role === "merchant" ? "/work" : "/"} />;
  if (isClosed && register.isIdle)
    return (
      <Notice tone="warn">{t`This invitation has been used, was revoked or has expired. Ask for a new one.`}</Notice>
    );
  if (policies.awaits_setup && invitation === undefined) return <SetupNotice />;
  if (policies.registration === "nobody")
    return <Notice tone="plain">{t`This site isn’t accepting new accounts.`}</Notice>;
  if (policies.registration === "invitation" && invitation === undefined)
    return <Notice tone="plain">{t`You need an invitation. Ask this site’s administrator for a link.`}</Notice>;
  return (
    <Form
      isLarge
      submit={t`Create account`}
      status={register}
      actions={isProblem(error, "oidc_expired") && restart}
      onSubmit={submit}
    >
      {asksRole && (
        <Choice
          legend={t`I want to`}
          name="role"
          value={role}
          onChange={setRole}
          options={[
            ["merchant", t`Run a bar`, t`at home or at a venue`],
            ["customer", t`Order drinks`, t`and keep my order history`],
          ]}
        />
      )}
      <Field
        label={t`Your name`}
        hint={role === "customer" && asksRole ? t`We’ll call this name when your drink is ready.` : undefined}
        name="display_name"
        autoComplete="nickname"
        required
        maxLength={120}
        value={displayName}
        error={fieldError(error, "/display_name")}
        onChange={(event) => setDisplayName(event.currentTarget.value)}
      />
      <EmailField value={email} error={isEmailTaken ? emailTaken : fieldError(error, "/email")} onChange={setEmail} />
      {identity === undefined && (
        <NewPasswordField
          label={t`Password`}
          name="password"
          value={password}
          error={fieldError(error, "/password")}
          onChange={setPassword}
        />
      )}
    </Form>
  );
}
