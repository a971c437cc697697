import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { ConfirmedForm, CurrentPassword } from "~/components/staff/current-password";
import { FieldRow, Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Disclosure, Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { fieldError } from "~/lib/field-error";
import { describeError } from "~/lib/problem";
import { useProfile } from "~/lib/session";
import { useIdentity } from "~/lib/single-sign-on";
import { formatRelative, useNow } from "~/lib/time";
import { NewPasswordField } from "./credential-fields";
import { useChangePassword, useDeleteAccount, useEndAllSessions, useEndSession, useSessions } from "./security-api";
import { nameDevice } from "./device-name";
import { EmailAddress } from "./email-address";
import { LinkedIdentity } from "./linked-identity";
import { OneTimeCodes } from "./one-time-codes";

/** The account's security settings: email, password, two-factor authentication, sessions and deletion. */
export function SecurityView() {
  const profile = useProfile();
  return (
    <>
      <EmailAddress />
      <LinkedIdentity isAdministrator={profile.data?.is_administrator === true} />
      <PasswordForm />
      {profile.data !== undefined && <OneTimeCodes isOn={profile.data.has_second_factor} />}
      <Sessions />
      <Deletion />
    </>
  );
}

function PasswordForm() {
  const [current, setCurrent] = useState("");
  const [next, setNext] = useState("");
  const change = useChangePassword();
  const { hasPassword, mustConfirm } = useIdentity();
  const errorAt = (pointer: string) => fieldError(change.error, pointer);
  const submit = () => {
    change.mutate(
      { current_password: current, new_password: next },
      {
        onSuccess: () => {
          setCurrent("");
          setNext("");
          showToast(t`Password changed. You’ve been signed out on all other devices, and any staff PIN was removed.`);
        },
      },
    );
  };
  return (
    <Section title={t`Password`}>
      <Form
        submit={hasPassword ? t`Change password` : t`Set password`}
        look="secondary"
        status={change}
        isDisabled={mustConfirm}
        onSubmit={submit}
      >
        <FieldRow isWide>
          <CurrentPassword value={current} error={errorAt("/current_password")} onChange={setCurrent} />
          <NewPasswordField value={next} error={errorAt("/new_password") ?? errorAt("/password")} onChange={setNext} />
        </FieldRow>
      </Form>
    </Section>
  );
}

function Deletion() {
  const deletion = useDeleteAccount();
  return (
    <Disclosure title={t`Delete your account`}>
      <ConfirmedForm
        submit={t`Delete permanently`}
        look="danger"
        status={deletion}
        onSubmit={(password) => deletion.mutate(password)}
      >
        <p>
          {t`Your name, email address and sign-in details will be permanently deleted. Bars keep your past orders, without your name.`}
        </p>
      </ConfirmedForm>
    </Disclosure>
  );
}

function Sessions() {
  const sessions = useSessions();
  const end = useEndSession();
  const endAll = useEndAllSessions();
  const now = useNow(60_000);
  return (
    <Section title={t`Signed-in devices`}>
      <List>
        {sessions.data?.map((session) => (
          <ListRow
            key={session.id}
            data-testid="session"
            title={nameDevice(session.user_agent)}
            detail={
              session.is_current
                ? t`This browser, signed in ${formatRelative(session.created_at, now)}`
                : t`signed in ${formatRelative(session.created_at, now)}`
            }
            end={
              !session.is_current && (
                <Button look="quiet" disabled={end.isPending} onClick={() => end.mutate(session)}>
                  {t`Sign out`}
                </Button>
              )
            }
          />
        ))}
      </List>
      {endAll.isError && <Notice tone="bad">{describeError(endAll.error)}</Notice>}
      <Button look="danger" disabled={endAll.isPending} onClick={() => endAll.mutate()}>
        {t`Sign out everywhere`}
      </Button>
    </Section>
  );
}
