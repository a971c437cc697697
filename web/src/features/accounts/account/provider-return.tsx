import { t } from "@lingui/core/macro";
import { useEffect, useRef, useState, type ReactNode } from "react";
import type { OidcTokenAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { ConfirmedForm } from "~/components/staff/current-password";
import { Form } from "~/components/staff/form";
import { ProviderButton } from "~/components/staff/provider-button";
import { Notice, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { describeError, isProblem } from "~/lib/problem";
import { useAccount } from "~/lib/session";
import type { ProviderVisit } from "~/lib/single-sign-on";
import { CodeField } from "./credential-fields";
import { useConfirmIdentity, useLinkIdentity, useProviderSignIn, useRedeemCode } from "./provider-api";
import { RegisterForm } from "./register-form";
import { SignInForm } from "./sign-in-form";

interface ReturnProps {
  /** Null if this tab has not started a visit, as when somebody else's link is opened. */
  visit: ProviderVisit | null;
  /** The query with which the provider sent the browser back. */
  query: URLSearchParams;
  onDone(role?: string): void;
}

interface StepProps {
  visit: ProviderVisit;
  token: OidcTokenAnswer;
  onDone(role?: string): void;
}

/** Runs `start` on mount, and never twice: a code and a token each work once. */
function useOnce(start: () => void): void {
  const pending = useRef<typeof start | null>(start);
  useEffect(() => {
    pending.current?.();
    pending.current = null;
  }, []);
}

/** Finishes a visit to the single sign-on provider. After a failure it never goes back there by itself. */
export function ProviderReturn({ visit, query, onDone }: ReturnProps) {
  const redeem = useRedeemCode();
  const code = query.get("code");
  useOnce(() => {
    if (visit !== null && code !== null)
      redeem.mutate({ code, state: query.get("state") ?? "", iss: query.get("iss") });
  });
  if (visit === null || code === null) {
    const reason = visit && (query.get("error_description") ?? query.get("error"))?.slice(0, 200);
    return (
      <Failure visit={visit ?? { purpose: "sign-in" }}>
        {reason
          ? t`The provider didn’t sign you in: ${reason}`
          : t`This sign-in has expired, was already used or began in another browser. Start again.`}
      </Failure>
    );
  }
  if (redeem.isError) return <Failure visit={visit}>{describeError(redeem.error)}</Failure>;
  if (!redeem.isSuccess) return <Waiting />;
  const step = { visit, token: redeem.data, onDone };
  if (visit.purpose === "confirm") return <Confirming {...step} />;
  if (visit.purpose === "link") return <Linking {...step} />;
  return redeem.data.has_account ? <SigningIn {...step} /> : <FirstVisit {...step} />;
}

const Waiting = () => <Skeleton rows={2} label={t`Signing in…`} />;

function Failure({ visit, children }: { visit: ProviderVisit; children: ReactNode }) {
  return (
    <div className="stack">
      <Notice tone="bad">{children}</Notice>
      <ProviderButton {...visit} />
    </div>
  );
}

function SigningIn({ visit, token, onDone }: StepProps) {
  const [code, setCode] = useState("");
  const [asksForCode, setAsksForCode] = useState(false);
  const signIn = useProviderSignIn();
  const submit = () =>
    signIn.mutate(
      { id_token: token.id_token, code },
      {
        onSuccess: ({ role }) => onDone(role),
        onError: (error) => setAsksForCode((asked) => asked || isProblem(error, "second_factor_required")),
      },
    );
  useOnce(submit);
  const error = isProblem(signIn.error, "second_factor_required") ? null : signIn.error;
  if (error !== null && (!asksForCode || isProblem(error, "oidc_expired")))
    return <Failure visit={visit}>{describeError(error)}</Failure>;
  if (!asksForCode) return <Waiting />;
  return (
    <Form submit={t`Sign in`} status={{ isPending: signIn.isPending, error }} onSubmit={submit}>
      <CodeField value={code} onChange={setCode} />
    </Form>
  );
}

/** Creates an account, or links an existing one by its password. An email address alone never links. */
function FirstVisit({ visit, token, onDone }: StepProps) {
  const [hasAccount, setHasAccount] = useState(false);
  const link = useLinkIdentity(token.id_token);
  const role = useAccount()?.role;
  if (link.isError) return <Failure visit={{ ...visit, purpose: "link" }}>{describeError(link.error)}</Failure>;
  if (link.isSuccess) return <Linked onDone={() => onDone(role)} />;
  if (link.isPending) return <Waiting />;
  return (
    <div className="stack">
      <p>
        {hasAccount
          ? t`Enter your password for this site once, to link your account.`
          : t`This is your first single sign-on here. Create an account, or link the one you have.`}
      </p>
      {hasAccount ? (
        <SignInForm knownEmail={token.email} onDone={link.mutate} />
      ) : (
        <RegisterForm next={visit.next} identity={token} restart={<ProviderButton {...visit} />} onDone={onDone} />
      )}
      <Button wide onClick={() => setHasAccount(!hasAccount)}>
        {hasAccount ? t`Create an account` : t`Link my existing account`}
      </Button>
    </div>
  );
}

function Linking({ visit, token, onDone }: StepProps) {
  const link = useLinkIdentity(token.id_token);
  if (link.isSuccess) return <Linked onDone={onDone} />;
  if (isProblem(link.error, "oidc_expired", "identity_taken"))
    return <Failure visit={visit}>{describeError(link.error)}</Failure>;
  return (
    <ConfirmedForm submit={t`Link account`} status={link} onSubmit={(password) => link.mutate(password)}>
      <p>{t`Enter your password for this site once, to link your account.`}</p>
    </ConfirmedForm>
  );
}

function Linked({ onDone }: { onDone(): void }) {
  useOnce(() => {
    showToast(t`Your account is linked to single sign-on.`);
    onDone();
  });
  return null;
}

function Confirming({ visit, token, onDone }: StepProps) {
  const confirm = useConfirmIdentity();
  const onSuccess = () => {
    showToast(t`You’ve confirmed it’s you. Nothing is saved yet, so make your change now.`);
    onDone();
  };
  useOnce(() => confirm.mutate(token.id_token, { onSuccess }));
  return confirm.isError ? <Failure visit={visit}>{describeError(confirm.error)}</Failure> : <Waiting />;
}
