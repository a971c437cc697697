import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { removeDestination, sendTestNotification } from "~/client/sdk.gen";
import type { SendingAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { ListRow } from "~/components/staff/list";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describeError } from "~/lib/problem";
import { useChange, type Destination } from "./api";

interface DeliveryRowProps {
  name: string;
  detail?: string | undefined;
  /** The error of the last delivery attempt. */
  error: string | null;
  /** The warning in the dialog that confirms removal. */
  warning: string;
  onTest(): Promise<SendingAnswer>;
  onRemove(): Promise<unknown>;
  /** Hides the "Remove" action. */
  isManaged?: boolean;
  children?: ReactNode;
}

/** A row for a notification destination or the mail server, with its last error and actions to test and remove it. */
export function DeliveryRow({ name, detail, error, warning, onTest, onRemove, isManaged, children }: DeliveryRowProps) {
  const test = useChange(onTest);
  const remove = useChange(onRemove);
  const failure = remove.error ?? test.error;
  const removal = {
    label: t`Remove`,
    isDanger: true,
    isDisabled: remove.isPending,
    confirm: { question: t`Remove ${name}?`, answer: t`Yes, remove`, text: warning },
    onAction: () => remove.mutate(),
  };
  return (
    <ListRow
      title={name}
      detail={detail}
      end={
        <Button disabled={test.isPending} onClick={() => test.mutate()}>
          {test.isPending ? t`Sending…` : t`Send test`}
        </Button>
      }
      {...(!isManaged && { menu: [removal] })}
    >
      {children}
      {error !== null && <Notice tone="bad">{t`Not delivered: ${error}`}</Notice>}
      {error === null && test.data?.error === null && <Notice tone="good">{t`Test sent.`}</Notice>}
      {failure !== null && <Notice tone="bad">{describeError(failure)}</Notice>}
    </ListRow>
  );
}

export function DestinationRow({ one, detail, children }: { one: Destination; detail?: string; children?: ReactNode }) {
  const path = { destination_id: one.id };
  return (
    <DeliveryRow
      name={one.kind === "email" ? t`Email` : one.name}
      detail={detail}
      error={one.error}
      warning={t`No more alerts will be sent there.`}
      onTest={() => unwrap(sendTestNotification({ path }))}
      onRemove={() => unwrap(removeDestination({ path }))}
    >
      {children}
    </DeliveryRow>
  );
}
