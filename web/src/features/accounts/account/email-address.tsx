import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { ConfirmedForm } from "~/components/staff/current-password";
import { Disclosure, Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { fieldError } from "~/lib/field-error";
import { describeError } from "~/lib/problem";
import { useChangeEmail, useEmail, useRecoveryOptions, useVerifyEmail } from "./recovery-api";

/** Verifies or changes the account's address. Without a mail server, a change takes effect at once. */
export function EmailAddress() {
  const { data } = useEmail();
  const sendsMail = useRecoveryOptions().data?.sends_mail;
  const verify = useVerifyEmail();
  if (data === undefined || sendsMail === undefined) return null;
  const { email } = data;
  return (
    <Section title={t`Email`}>
      {sendsMail && (
        <p>{data.is_verified ? t`${email} is verified.` : t`Verify ${email} to get notifications by email.`}</p>
      )}
      {sendsMail && !data.is_verified && (
        <>
          {verify.isSuccess && <LinkSent email={email} />}
          {verify.isError && <Notice tone="bad">{describeError(verify.error)}</Notice>}
          <Button disabled={verify.isPending} onClick={() => verify.mutate()}>{t`Verify email address`}</Button>
        </>
      )}
      <Disclosure title={t`Change email address`}>
        <ChangeForm key={sendsMail ? email : ""} sendsMail={sendsMail} />
      </Disclosure>
    </Section>
  );
}

function LinkSent({ email }: { email: string }) {
  return <Notice tone="good">{t`A confirmation link is on its way to ${email}. It works for an hour.`}</Notice>;
}

function ChangeForm({ sendsMail }: { sendsMail: boolean }) {
  const [email, setEmail] = useState("");
  const change = useChangeEmail();
  const submit = (password: string, onSuccess: () => void) =>
    change.mutate({ email: email.trim(), current_password: password }, { onSuccess });
  return (
    <ConfirmedForm
      submit={sendsMail ? t`Send confirmation link` : t`Save email address`}
      look="secondary"
      status={change}

      onSubmit={submit}
    >
      <Field
        label={t`New email address`}
        type="email"
        name="new_email"
        autoComplete="email"
        required
        value={email}
        error={fieldError(change.error, "/email")}
        onChange={(event) => setEmail(event.currentTarget.value)}
      />
      {change.isSuccess &&
        (sendsMail ? (
          <LinkSent email={change.variables.email} />
        ) : (
          <Notice tone="good">{t`From now on, sign in with ${{ email: change.variables.email }}.`}</Notice>
        ))}
    </ConfirmedForm>
  );
}
