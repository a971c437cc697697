import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ORDER_STATES } from "~/client/order-states.gen";
import { Button } from "~/components/button";
import { Choice, Field } from "~/components/field";
import { cancellationStatus, statusTexts } from "~/lib/order-status";
import type { Disposition, Move, Order } from "./api";

export const REASON_LENGTH_MAX = 280;

interface CancelFormProps {
  order: Order;
  onMove(move: Move): void;
  onClose(): void;
}

/** Asks why an order is cancelled and, if it was already started, whether its ingredients were wasted. */
export function CancelForm({ order, onMove, onClose }: CancelFormProps) {
  const isShort = order.lacks !== undefined;
  const [reason, setReason] = useState(isShort ? t`We ran out of something` : "");
  const [disposition, setDisposition] = useState<Disposition>(isShort ? "release" : "waste");
  const { number, status } = order;
  const exit = cancellationStatus(status);
  const verb = statusTexts(exit).button;
  const isBegun = ORDER_STATES[status].phase === "making";
  const reasons = [t`We ran out of something`, t`The bar is closing`, t`Ordered by mistake`];

  return (
    <div className="stack">
      <Field
        label={t`Reason`}
        hint={t`The guest will see this.`}
        maxLength={REASON_LENGTH_MAX}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
      <div className="cluster">
        {reasons.map((text) => (
          <Button key={text} onClick={() => setReason(text)}>
            {text}
          </Button>
        ))}
      </div>
      {isBegun && <DispositionChoice value={disposition} onChange={setDisposition} />}
      {order.lines.some((line) => line.served_quantity) && (
        <p>{t`Drinks that are already served stay on the order.`}</p>
      )}
      <Button
        look="primary"
        large
        wide
        onClick={() => onMove({ order, to: exit, reason: reason.trim(), ...(isBegun ? { disposition } : {}) })}
      >
        {t`${verb} order ${number}`}
      </Button>
      <Button look="quiet" wide onClick={onClose}>
        {t`Keep order`}
      </Button>
    </div>
  );
}

export function DispositionChoice(props: { value: Disposition; onChange(value: Disposition): void }) {
  return (
    <Choice
      {...props}
      legend={t`What happened to the ingredients?`}
      name="disposition"
      options={[
        ["waste", t`Wasted`, t`already made, deduct from stock`],
        ["release", t`Not used`, t`return to stock`],
      ]}
    />
  );
}
