import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { ORDER_STATUSES, textsOf } from "~/lib/order-status";
import { describeError } from "~/lib/problem";
import { useAddWebhook, type WebhookEvent } from "./api";
import styles from "./webhooks.module.css";

const listEvents = (): readonly (readonly [WebhookEvent, string])[] => [
  ...ORDER_STATUSES.map((status) => [`order.${status}`, textsOf(status).event] as const),
  ["stock.low", t`An ingredient runs low`],
  ["stock.recovered", t`An ingredient is restocked`],
  ["menu.published", t`The menu changes`],
  ["staff.changed", t`The staff changes`],
];

interface NewWebhookFormProps {
  bar: string;
  onAdded(secret: string): void;
}

/** One more address, with what it is told. */
export function NewWebhookForm({ bar, onAdded }: NewWebhookFormProps) {
  const add = useAddWebhook(bar);
  const [url, setUrl] = useState("");
  const [events, setEvents] = useState<readonly WebhookEvent[]>(["order.placed", "stock.low"]);
  const toggle = (event: WebhookEvent) =>
    setEvents(events.includes(event) ? events.filter((one) => one !== event) : [...events, event]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    add.mutate(
      { url, events: [...events] },
      {
        onSuccess: ({ secret }) => {
          setUrl("");
          onAdded(secret ?? "");
        },
      },
    );
  };
  return (
    <form className={styles.form} onSubmit={submit}>
      <h2>{t`New webhook`}</h2>
      <Field
        label={t`URL`}
        type="url"
        required
        placeholder="https://"
        value={url}
        onChange={(event) => setUrl(event.currentTarget.value)}
        hint={t`Must be a public https:// address.`}
      />
      <fieldset className={styles.events}>
        <legend>{t`Send an event when`}</legend>
        {listEvents().map(([event, words]) => (
          <label key={event} className={styles.event}>
            <input type="checkbox" checked={events.includes(event)} onChange={() => toggle(event)} />
            {words}
          </label>
        ))}
      </fieldset>
      {add.isError && <Notice tone="bad">{describeError(add.error)}</Notice>}
      <Button look="primary" type="submit" disabled={add.isPending || events.length === 0}>
        {add.isPending ? t`Adding…` : t`Add`}
      </Button>
    </form>
  );
}
