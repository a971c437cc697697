import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { PaymentMethod } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Disclosure } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useIsOnline } from "~/lib/connection";
import { createIdempotencyKey } from "~/lib/idempotency";
import { formatMoney } from "~/lib/money";
import type { Tab, Terms } from "../api";
import { BookingForm, Chips, TextField } from "../parts/fields";
import { LargeFigure } from "../parts/figures";
import { nameMethod, nameTab } from "../words";
import { LinkCode, TransferCode, usePaymentLink } from "./codes";
import { createDraft, requestOf, sumsOf, type Draft, type Sums } from "./draft";
import { CashFields, PartFields, TipFields } from "./draft-fields";
import {
  withPendingPayments,
  isWaiting,
  keepPayment,
  TAKEN_MAX,
  useOutboxPayments,
  waitingFor,
  type Taken,
} from "./outbox";
import { RefusalText } from "./outbox-strip";

const NO_CARD_NUMBER = "(?!.*([0-9][ \\-]?){13}).*"; // Rejects card numbers before this device stores them.

interface PayFormProps {
  bar: string;
  /** The current version of the tab. */
  tab: Tab;
  terms: Terms;
  onReceipt(id: string): void;
  onDone(): void;
}

function look(tab: Tab, payments: Taken[]) {
  return {
    tab: withPendingPayments(tab, payments),
    paymentCount: tab.payments.length + waitingFor(tab, payments).length,
  };
}

export function describeAction(method: PaymentMethod, totalMinor: number, currency: string): string {
  const amount = formatMoney(Math.abs(totalMinor), currency);
  if (totalMinor <= 0) return totalMinor < 0 ? t`Pay back ${amount}` : t`Record`;
  return {
    cash: t`Take ${amount} in cash`,
    card: t`Record ${amount} card payment`,
    transfer: t`Confirm ${amount} received`,
    link: t`Show QR code for ${amount}`,
  }[method];
}

/** Takes one payment. The amounts stay as they were quoted to the guest until the bartender refreshes them. */
export function PayForm({ bar, tab: live, terms, onReceipt, onDone }: PayFormProps) {
  const payments = useOutboxPayments(bar);
  const now = look(live, payments);
  const [{ tab, paymentCount }, setSeen] = useState(now);
  const [draft, setDraft] = useState(createDraft("cash"));
  const [key] = useState(createIdempotencyKey);
  const [isTaken, setIsTaken] = useState(false);
  const sums = sumsOf(tab, draft, terms.cash_step_minor);
  const { currency } = tab;
  const { totalMinor } = sums;
  const link = usePaymentLink(bar, tab, sums);
  if (link.data !== undefined) return <LinkCode bar={bar} link={link.data} currency={currency} />;
  if (isTaken) {
    const unbooked = payments.find((one) => one.key === key);
    const receiptId = live.payments[paymentCount]?.receipt_id;
    return <Outcome {...{ unbooked, receiptId, sums, currency, onReceipt, onDone }} />;
  }
  const take = () => {
    const body = requestOf(tab, draft, sums, paymentCount);
    const at = new Date().toISOString();
    keepPayment({ key, bar, tabId: tab.id, label: nameTab(tab), at, currency, totalMinor, body });
    setIsTaken(true);
  };
  const onChange = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const fields = { tab, draft, sums, onChange };
  const methods: PaymentMethod[] = ["cash", "card", "transfer"];
  if (terms.provider !== null && tab.balance_minor > 0) methods.push("link");
  const isPaidMeanwhile = now.paymentCount !== paymentCount;
  const isFull = payments.length >= TAKEN_MAX;
  return (
    <BookingForm
      booking={draft.method === "link" ? link : { mutate: take, isPending: false, error: null }}
      action={describeAction(draft.method, totalMinor, currency)}
      isReady={sums.isReady && !isPaidMeanwhile && !isFull}
    >
      {isFull && <Notice tone="bad">{t`Resolve this device’s unrecorded payments first.`}</Notice>}
      {(isPaidMeanwhile || now.tab.balance_minor !== tab.balance_minor) && (
        <Notice tone="warn">
          <p>
            {isPaidMeanwhile ? t`Someone else has taken a payment for this tab.` : t`This tab has just been updated.`}
          </p>
          <Button
            onClick={() => {
              setSeen(now);
              onChange({ lines: [] });
            }}
          >{t`Refresh amount due`}</Button>
        </Notice>
      )}
      <Chips
        label={t`Payment methods`}
        value={draft.method}
        options={methods.map((method) => [method, nameMethod(method)])}
        onChange={(method) => onChange({ method })}
      />
      <PartFields {...fields} />
      <TipFields {...fields} percents={terms.tip_percents} />
      {draft.method === "cash" && totalMinor > 0 && <CashFields {...fields} />}
      {draft.method === "transfer" && terms.transfer_scheme !== null && totalMinor > 0 && (
        <TransferCode bar={bar} tab={tab} totalMinor={totalMinor} />
      )}
      {draft.method !== "link" && <ReceiptFields {...fields} />}
    </BookingForm>
  );
}

function ReceiptFields({ draft, onChange }: { draft: Draft; onChange(change: Partial<Draft>): void }) {
  return (
    <Disclosure title={t`Receipt details`}>
      <TextField
        label={t`Customer name and address`}
        value={draft.billedTo}
        onChange={(billedTo) => onChange({ billedTo })}
      />
      <TextField
        label={t`Reference`}
        pattern={NO_CARD_NUMBER}
        hint={t`For example, the terminal receipt number. Never enter a card number.`}
        value={draft.reference}
        onChange={(reference) => onChange({ reference })}
      />
    </Disclosure>
  );
}

interface OutcomeProps extends Pick<PayFormProps, "onReceipt" | "onDone"> {
  unbooked: Taken | undefined;
  receiptId: string | undefined;
  sums: Sums;
  currency: string;
}

function Outcome({ unbooked, receiptId, sums, currency, onReceipt, onDone }: OutcomeProps) {
  const isOnline = useIsOnline();
  if (unbooked !== undefined && !isWaiting(unbooked))
    return (
      <Notice tone="bad">
        <RefusalText payment={unbooked} />
      </Notice>
    );
  const waiting = isOnline
    ? t`Recording…`
    : t`Saved on this device. The payment will be recorded when you’re back online.`;
  return (
    <div className="stack">
      <LargeFigure
        label={sums.changeMinor > 0 ? t`Change due` : t`Paid`}
        minor={sums.changeMinor || sums.totalMinor}
        currency={currency}
      />
      <Notice tone={unbooked === undefined ? "good" : "warn"}>
        {unbooked === undefined ? t`Payment recorded.` : waiting}
      </Notice>
      <Button look="primary" large wide onClick={onDone}>{t`Done`}</Button>
      <Button
        large
        wide
        disabled={unbooked !== undefined}
        onClick={() => receiptId !== undefined && onReceipt(receiptId)}
      >{t`Receipt`}</Button>
    </div>
  );
}
