import { t } from "@lingui/core/macro";
import { useState } from "react";
import { closeTill, moveCash, openTill } from "~/client/sdk.gen";
import type { TillAnswer, TillReportAnswer } from "~/client/types.gen";
import { Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useCountGuard } from "~/lib/count-guard";
import { useEdited } from "~/lib/form-state";
import { formatMoney, moneyForField } from "~/lib/money";
import { useStore } from "~/lib/store";
import { parseMoney } from "../amounts";
import { useBooking } from "../api";
import { BookingForm, Chips, MoneyField, TextField } from "../parts/fields";
import { useOutboxPayments } from "../paying/outbox";
import { ticketAt } from "../register/ticket";
import { describeDifference } from "./report";

const USUAL_TIMES_MAX = 50; // A multiple of the expected cash. A missed decimal point gives 100 times.

interface DrawerProps<Answer = TillAnswer> {
  bar: string;
  till: TillAnswer;
  onBooked(answer: Answer): void;
}

export function FloatForm({ bar, till: { carried_minor, currency }, onBooked }: DrawerProps) {
  const [float, setFloat] = useEdited(carried_minor === 0 ? "" : moneyForField(carried_minor, currency));
  const body = { float_minor: parseMoney(float, currency) ?? 0 };
  const booking = useBooking(bar, (headers) => openTill({ path: { bar }, headers, body }), onBooked);
  return (
    <BookingForm booking={booking} action={t`Open till`}>
      <MoneyField
        label={t`Opening float`}
        usualMinorMax={carried_minor * USUAL_TIMES_MAX}
        hint={t`The cash in the drawer before the first payment.`}
        required
        currency={currency}
        value={float}
        onChange={setFloat}
      />
    </BookingForm>
  );
}

export function MovementForm({ bar, till: { currency, expected_minor }, onBooked }: DrawerProps) {
  const [way, setWay] = useState<"in" | "out">("out");
  const [amount, setAmount] = useState("");
  const [reason, setReason] = useState("");
  const body = { amount_minor: (parseMoney(amount, currency) ?? 0) * (way === "in" ? 1 : -1), reason };
  const booking = useBooking(bar, (headers) => moveCash({ path: { bar }, headers, body }), onBooked);
  return (
    <BookingForm booking={booking} action={t`Record`} isReady={body.amount_minor !== 0}>
      <Chips
        label={t`Type`}
        value={way}
        options={[
          ["out", t`Paid out`],
          ["in", t`Paid in`],
        ]}
        onChange={setWay}
      />
      <MoneyField
        label={t({ message: "Amount", context: "money" })}
        usualMinorMax={expected_minor * USUAL_TIMES_MAX}
        required
        currency={currency}
        value={amount}
        onChange={setAmount}
      />
      <TextField label={t`Reason`} required value={reason} onChange={setReason} />
    </BookingForm>
  );
}

export function ClosingForm({
  bar,
  till,
  refundsMinor,
  onBooked,
}: DrawerProps<TillReportAnswer> & { refundsMinor: number }) {
  const { currency, expected_minor } = till;
  const [number] = useState(till.number); // Fixed, so that this form never closes the next till instead.
  const [counted, setCounted] = useState("");
  const [left, setLeft] = useState("");
  const [note, setNote] = useState("");
  const { sent } = useStore(ticketAt(bar));
  const hasUnbooked = useOutboxPayments(bar).length > 0 || sent !== undefined;
  const countedMinor = parseMoney(counted, currency);
  const body = {
    number,
    expected_minor,
    note,
    counted_minor: countedMinor ?? 0,
    left_minor: parseMoney(left, currency),
  };
  const booking = useBooking(bar, (headers) => closeTill({ path: { bar }, headers, body }), onBooked);
  const guard = useCountGuard(expected_minor);
  const isTooMuch = (body.left_minor ?? 0) > body.counted_minor;
  const owedMinor = till.unpaid_minor + refundsMinor;
  const amount = formatMoney(owedMinor, currency);
  const refunds = formatMoney(refundsMinor, currency);
  return (
    <Form
      isPinned
      submit={t`Close till`}
      status={booking}
      isDisabled={hasUnbooked || isTooMuch}
      notice={
        guard.isOutdated && (
          <Notice tone="warn">{t`A cash transaction was recorded while you were counting. Check your count.`}</Notice>
        )
      }
      onSubmit={() => guard.before(() => booking.mutate())}
    >
      {hasUnbooked && <Notice tone="bad">{t`Resolve this device’s unrecorded payments first.`}</Notice>}
      {refundsMinor > 0 && <Notice tone="warn">{t`Guests are still owed ${refunds} in refunds.`}</Notice>}
      {owedMinor !== 0 && (
        <Notice tone="warn">{t`${amount} is still on open tabs and will be reported on the day it’s paid.`}</Notice>
      )}
      <MoneyField
        label={t`Cash counted`}
        usualMinorMax={expected_minor * USUAL_TIMES_MAX}
        hint={t`Count all cash in the drawer, including the float and tips.`}
        required
        currency={currency}
        value={counted}
        onChange={(value) => {
          setCounted(value);
          guard.onEdit();
        }}
      />
      {countedMinor !== null && (
        <Notice tone={countedMinor === expected_minor ? "good" : "warn"}>
          {describeDifference(countedMinor - expected_minor, currency)}
        </Notice>
      )}
      <MoneyField
        label={t`Left in drawer`}
        placeholder={t`Full amount`}
        error={isTooMuch ? t`That is more than you counted.` : undefined}
        currency={currency}
        value={left}
        onChange={setLeft}
      />
      <TextField label={t`Note`} value={note} onChange={setNote} />
      <Hint>{t`You can’t edit the report after closing. First reconnect any device that took payments offline.`}</Hint>
    </Form>
  );
}
