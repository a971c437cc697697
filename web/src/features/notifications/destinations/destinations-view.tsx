import { t } from "@lingui/core/macro";
import { useState } from "react";
import { addEmailDestination, addPushDestination } from "~/client/sdk.gen";
import type { PushSubscriptionRequest } from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { List } from "~/components/staff/list";
import { Hint, Section } from "~/components/staff/section";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describeError } from "~/lib/problem";
import { alertDestinationId, findPushSupport, subscribeBrowser } from "~/lib/push";
import { useChange, useDestinations } from "./api";
import { DestinationRow } from "./delivery-row";
import { PhoneAlerts } from "./phone-alerts";
import { TopicChoices } from "./topic-choices";

/** Lets the user choose where their alerts are sent, and which alerts each destination gets. */
export function DestinationsView() {
  const found = useDestinations();
  if (found.isPending) return <Skeleton rows={3} label={t`Loading notification settings`} />;
  if (found.data === undefined) return <ErrorState error={found.error} onRetry={() => void found.refetch()} />;
  const { items, topics, has_mail_server: hasServer, is_email_verified: isVerified } = found.data;
  const mayAdd = topics.length > 0;
  return (
    <>
      <Hint>
        {mayAdd
          ? t`Get alerts for every bar you work at, even when this page is closed.`
          : t`Only staff and administrators can receive these alerts.`}
      </Hint>
      <List>
        {items.map((one) => (
          <DestinationRow key={one.id} one={one}>
            {one.kind === "email" && !isVerified && <VerifyFirst />}
            <TopicChoices one={one} allowed={topics} />
          </DestinationRow>
        ))}
      </List>
      {mayAdd && !items.some(({ kind }) => kind === "email") && (
        <Section title={t`Email`}>
          {!hasServer && <p>{t`No mail server is set up. An administrator can add one.`}</p>}
          {hasServer && (isVerified ? <AddEmail /> : <VerifyFirst />)}
        </Section>
      )}
      {mayAdd && !items.some(({ id }) => id === alertDestinationId.get()) && (
        <Section title={t`Push notifications`}>
          <AddBrowser />
        </Section>
      )}
      <PhoneAlerts isSetUpOnly />
      {mayAdd && (
        <Section title={t`ntfy, Telegram and other services`}>
          <p>{t`An administrator can connect these for you on the admin page. They also work without HTTPS.`}</p>
        </Section>
      )}
    </>
  );
}

function VerifyFirst() {
  return (
    <div className="cluster centred">
      <p>{t`Alerts are only sent to a verified address.`}</p>
      <ButtonLink to="/profile">{t`Verify it in your profile`}</ButtonLink>
    </div>
  );
}

function AddEmail() {
  const add = useChange(() => unwrap(addEmailDestination()));
  return (
    <>
      {add.isError && <Notice tone="bad">{describeError(add.error)}</Notice>}
      <Button look="primary" disabled={add.isPending} onClick={() => add.mutate()}>
        {t`Get alerts by email`}
      </Button>
    </>
  );
}

function AddBrowser() {
  const [name, setName] = useState(t`My phone`);
  const add = useChange(async () => {
    const subscription = (await subscribeBrowser()).toJSON() as PushSubscriptionRequest;
    alertDestinationId.set((await unwrap(addPushDestination({ body: { ...subscription, name } }))).id);
  });
  const reasons = {
    after_installing: t`Add this site to your Home Screen, then open this page from there.`,
    refused: t`Allow notifications for this site in your browser settings.`,
    needs_https: t`Push notifications need HTTPS.`,
    impossible: t`This browser can’t receive push notifications.`,
  };
  const support = findPushSupport();
  if (support !== "possible") return <p>{reasons[support]}</p>;
  const failure = add.error instanceof DOMException && reasons.impossible;
  return (
    <Form submit={t`Get alerts on this device`} status={add} failure={failure} onSubmit={() => add.mutate()}>
      <Field
        label={t`Device name`}
        required
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
        hint={t`Alerts continue after you sign out, until you remove the device or change your password.`}
      />
    </Form>
  );
}
