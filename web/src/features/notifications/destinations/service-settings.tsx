import { t } from "@lingui/core/macro";
import { useState } from "react";
import { addNotificationService } from "~/client/sdk.gen";
import type { NewServiceDestination } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { List } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { ErrorState } from "~/components/states";
import { unwrap } from "~/lib/api";
import { useAccount } from "~/lib/session";
import { useChange, useServices } from "./api";
import { DestinationRow } from "./delivery-row";
import { useFields } from "./use-fields";

/** The chat and push services that administrators have connected, for all accounts. */
export function ServiceSettings() {
  const found = useServices();
  const [isAdding, setIsAdding] = useState(false);
  return (
    <Section
      title={t`ntfy, Telegram and other services`}
      hint={t`Each service alerts one person, who chooses what it sends.`}
    >
      {found.isError && <ErrorState error={found.error} onRetry={() => void found.refetch()} />}
      <List>
        {found.data?.items.map((one) => (
          <DestinationRow key={one.id} one={one} detail={one.email} />
        ))}
      </List>
      {isAdding ? (
        <ServiceForm onDone={() => setIsAdding(false)} />
      ) : (
        <Button onClick={() => setIsAdding(true)}>{t`Connect a service`}</Button>
      )}
    </Section>
  );
}

function ServiceForm({ onDone }: { onDone(): void }) {
  const add = useChange((body: NewServiceDestination) => unwrap(addNotificationService({ body })));
  const { values, field } = useFields({ name: "", url: "", email: useAccount()?.email ?? "" }, add.error);
  const submit = () => {
    add.mutate({ ...values, url: values.url.trim() }, { onSuccess: onDone });
  };
  return (
    <Form submit={t`Add`} status={add} actions={<Button onClick={onDone}>{t`Cancel`}</Button>} onSubmit={submit}>
      <Field label={t`Name`} required {...field("name")} />
      <Field
        label={t`Apprise URL`}
        required
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        hint={t`For example ntfy://SECRET_TOPIC or tgram://BOT_TOKEN/CHAT_ID. It won’t be shown again.`}
        {...field("url")}
      />
      <Field label={t`Account to alert`} required type="email" {...field("email")} />
    </Form>
  );
}
