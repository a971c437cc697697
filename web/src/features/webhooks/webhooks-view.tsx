import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { CopyButton } from "~/components/copy-button";
import { ErrorState, Notice, Pill, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { formatRelative, useNow } from "~/lib/time";
import { useRemoveWebhook, useSwitchWebhook, useTestWebhook, useWebhooks, type TestAnswer, type Webhook } from "./api";
import { NewWebhookForm } from "./new-webhook-form";
import styles from "./webhooks.module.css";

const TONES = { on: "good", failing: "warn", off: "plain", given_up: "bad" } as const;

function nameState(state: Webhook["state"]): string {
  const names = {
    on: t`On`,
    failing: t`Failing`,
    off: t({ message: "Off", context: "A webhook" }),
    given_up: t`Suspended`,
  };
  return names[state];
}

function nameOutcome(outcome: string): string {
  const names: Readonly<Record<string, string>> = {
    accepted: t`delivered`,
    refused: t`rejected`,
    unreachable: t`unreachable`,
    forbidden_address: t`address not allowed`,
    missed: t`some events expired before they could be delivered`,
  };
  return names[outcome] ?? outcome;
}

function describeTest({ outcome, status, duration_ms: duration, detail }: TestAnswer): string {
  const came = nameOutcome(outcome);
  const said =
    status === null
      ? t`Test event: ${came} (${duration} ms).`
      : t`Test event: ${came} (status ${status}, ${duration} ms).`;
  return `${said} ${detail}`;
}

/** Where the bar's events are sent to, and whether they arrive. */
export function WebhooksView({ bar }: { bar: string }) {
  const webhooks = useWebhooks(bar);
  const now = useNow(15_000);
  const [secret, setSecret] = useState<string | null>(null);
  if (webhooks.isPending) return <Skeleton rows={2} label={t`Loading webhooks`} />;
  if (webhooks.data === undefined) return <ErrorState error={webhooks.error} onRetry={() => void webhooks.refetch()} />;
  return (
    <div className={styles.webhooks}>
      <p className={styles.hint}>
        {t`Webhooks send your bar’s events to another app, such as a POS or team chat, even when this page is closed.`}
      </p>
      {secret !== null && (
        <Notice tone="good">
          <p>{t`Use this signing secret in the receiving app to verify events. It won’t be shown again.`}</p>
          <p className={styles.secret} data-testid="webhook-secret">
            {secret}
          </p>
          <CopyButton text={secret} label={t`Copy secret`} done={t`Secret copied.`} />
        </Notice>
      )}
      <ul className={styles.list}>
        {webhooks.data.map((one) => (
          <WebhookRow key={one.id} one={one} bar={bar} now={now} />
        ))}
      </ul>
      <NewWebhookForm bar={bar} onAdded={setSecret} />
    </div>
  );
}

const onError = (error: unknown) => showToast(describeError(error), { isBad: true });

function WebhookRow({ one, bar, now }: { one: Webhook; bar: string; now: number }) {
  const change = useSwitchWebhook(bar);
  const remove = useRemoveWebhook(bar);
  const test = useTestWebhook(bar);
  const isOn = one.state === "on" || one.state === "failing";
  return (
    <li className={styles.webhook} data-testid="webhook" data-state={one.state}>
      <p className={styles.head}>
        <strong className={styles.url}>{one.url}</strong> <Pill tone={TONES[one.state]}>{nameState(one.state)}</Pill>
      </p>
      <p className={styles.hint}>{joinNames(one.events)}</p>
      {one.state === "given_up" && (
        <Notice tone="bad">
          {t`Deliveries failed for too long. Fix the receiving app, then turn this webhook on to send the missed events.`}
        </Notice>
      )}
      {test.data !== undefined && (
        <Notice tone={test.data.outcome === "accepted" ? "good" : "bad"}>{describeTest(test.data)}</Notice>
      )}
      <p className={styles.actions}>
        <Button disabled={test.isPending} onClick={() => test.mutate(one.id, { onError })}>
          {test.isPending ? t`Sending…` : t`Send test event`}
        </Button>
        <Button disabled={change.isPending} onClick={() => change.mutate({ id: one.id, isOn: !isOn }, { onError })}>
          {isOn ? t`Turn off` : t`Turn on`}
        </Button>
        <ConfirmButton
          label={t`Remove`}
          disabled={remove.isPending}
          question={t`Remove webhook?`}
          answer={t`Yes, remove`}
          onConfirm={() => remove.mutate(one.id, { onError })}
        >
          {t`No more events will be sent, including missed ones. The signing secret will be permanently deleted.`}
        </ConfirmButton>
      </p>
      {one.deliveries.length > 0 && (
        <details>
          <summary>{t`Recent deliveries`}</summary>
          <ul className={styles.deliveries}>
            {one.deliveries.map((delivery) => (
              <li key={delivery.event_id}>
                <span>
                  {delivery.kind} {nameOutcome(delivery.outcome)}
                  {delivery.status !== null && ` (${delivery.status})`}
                </span>
                <span className={styles.hint}>
                  {delivery.attempts > 1 && t`${delivery.attempts} attempts, `}
                  {formatRelative(delivery.at, now)}
                </span>
              </li>
            ))}
          </ul>
        </details>
      )}
    </li>
  );
}
