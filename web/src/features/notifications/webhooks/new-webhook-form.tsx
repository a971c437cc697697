import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ManyOf } from "~/components/chips";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { fieldError } from "~/lib/field-error";
import { ORDER_STATUSES, statusTexts } from "~/lib/order-status";
import { useAddWebhook, type WebhookEvent } from "./api";

export const listEvents = (): readonly (readonly [WebhookEvent, string])[] => [
  ...ORDER_STATUSES.map((status) => [`order.${status}`, statusTexts(status).event] as const),
  ["stock.low", t`An ingredient runs low`],
  ["stock.recovered", t`An ingredient is restocked`],
  ["menu.published", t`The menu changes`],
  ["staff.changed", t`The staff changes`],
];

interface NewWebhookFormProps {
  bar: string;
  onAdded(secret: string): void;
}

/** Adds a webhook with its URL and events. */
export function NewWebhookForm({ bar, onAdded }: NewWebhookFormProps) {
  const add = useAddWebhook(bar);
  const [url, setUrl] = useState("");
  const [events, setEvents] = useState<readonly WebhookEvent[]>(["order.placed", "stock.low"]);
  const submit = () => add.mutate({ url, events: [...events] }, { onSuccess: ({ secret }) => onAdded(secret ?? "") });
  return (
    <Form submit={t`Add`} status={add} isDisabled={events.length === 0} onSubmit={submit}>
      <Field
        label={t`URL`}
        type="url"
        required
        placeholder="https://"
        value={url}
        onChange={(event) => setUrl(event.currentTarget.value)}
        error={fieldError(add.error, "/url")}
        hint={t`A public https:// address, or a local one that the server’s administrator has allowed.`}
      />
      <ManyOf legend={t`Send an event when`} value={events} options={listEvents()} onChange={setEvents} />
    </Form>
  );
}
