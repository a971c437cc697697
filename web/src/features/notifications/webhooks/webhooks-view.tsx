import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { List, ListRow } from "~/components/staff/list";
import { Secret } from "~/components/staff/secret";
import { Disclosure, Hint, Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Notice, Pill } from "~/components/states";
import { formatRelative, useNow } from "~/lib/time";
import { useRemoveWebhook, useSwitchWebhook, useTestWebhook, useWebhooks, type TestAnswer, type Webhook } from "./api";
import { listEvents, NewWebhookForm } from "./new-webhook-form";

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

/** Lists the bar's webhooks and their recent deliveries. */
export function WebhooksView({ bar }: { bar: string }) {
  const webhooks = useWebhooks(bar);
  const now = useNow(15_000);
  const [secret, setSecret] = useState<string | null>(null);
  const [isAdding, setIsAdding] = useState(false);
  const onAdded = (added: string) => {
    setSecret(added);
    setIsAdding(false);
  };
  return (
    <StaffPage
      title={t`Webhooks`}
      primary={
        <Button look="primary" aria-haspopup="dialog" onClick={() => setIsAdding(true)}>{t`New webhook`}</Button>
      }
    >
      <Hint>
        {t`Webhooks send your bar’s events to another app, such as a POS or team chat, even when this page is closed.`}
      </Hint>
      {secret !== null && <Secret kind="secret" text={secret} testId="webhook-secret" />}
      <Loaded query={webhooks} label={t`Loading webhooks`}>
        {(all) => (
          <List>
            {all.map((one) => (
              <WebhookRow key={one.id} one={one} bar={bar} now={now} />
            ))}
          </List>
        )}
      </Loaded>
      {isAdding && (
        <Dialog title={t`New webhook`} onClose={() => setIsAdding(false)}>
          <NewWebhookForm bar={bar} onAdded={onAdded} />
        </Dialog>
      )}
    </StaffPage>
  );
}

function WebhookRow({ one, bar, now }: { one: Webhook; bar: string; now: number }) {
  const change = useSwitchWebhook(bar);
  const remove = useRemoveWebhook(bar);
  const test = useTestWebhook(bar);
  const isOn = one.state === "on" || one.state === "failing";
  const names = new Map<string, string>(listEvents());
  return (
    <ListRow
      data-testid="webhook"
      data-state={one.state}
      title={one.url}
      badge={<Pill tone={TONES[one.state]}>{nameState(one.state)}</Pill>}
      detail={one.events.map((event) => names.get(event) ?? event).join(" · ")}
      menu={[
        {
          label: t`Send test event`,
          isDisabled: test.isPending,
          onAction: () => test.mutate(one.id, { onError: showFailure }),
        },
        {
          label: isOn ? t`Turn off` : t`Turn on`,
          isDisabled: change.isPending,
          onAction: () => change.mutate({ id: one.id, isOn: !isOn }, { onError: showFailure }),
        },
        {
          label: t`Remove`,
          isDanger: true,
          isDisabled: remove.isPending,
          confirm: {
            question: t`Remove webhook?`,
            answer: t`Yes, remove`,
            text: t`No more events will be sent, including missed ones. The signing secret will be permanently deleted.`,
          },
          onAction: () => remove.mutate(one.id, { onError: showFailure }),
        },
      ]}
    >
      {test.isPending && <Notice tone="plain">{t`Sending…`}</Notice>}
      {one.state === "given_up" && (
        <Notice tone="bad">
          {t`Deliveries failed for too long. Fix the receiving app, then turn this webhook on to send the missed events.`}
        </Notice>
      )}
      {one.deliveries[0]?.outcome === "forbidden_address" && (
        <Notice tone="bad">
          {t`This address doesn’t exist or isn’t allowed. The server’s administrator can allow private hosts in BITEBYTE_PRIVATE_ALERT_HOST.`}
        </Notice>
      )}
      {test.data !== undefined && (
        <Notice tone={test.data.outcome === "accepted" ? "good" : "bad"}>{describeTest(test.data)}</Notice>
      )}
      {one.deliveries.length > 0 && (
        <Disclosure title={t`Recent deliveries`}>
          <List>
            {one.deliveries.map((delivery) => (
              <ListRow
                key={delivery.event_id}
                title={delivery.kind}
                detail={
                  (delivery.attempts > 1 ? t`${delivery.attempts} attempts, ` : "") + formatRelative(delivery.at, now)
                }
                end={nameOutcome(delivery.outcome) + (delivery.status === null ? "" : ` (${delivery.status})`)}
              />
            ))}
          </List>
        </Disclosure>
      )}
    </ListRow>
  );
}
