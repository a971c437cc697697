import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { SalePayment } from "~/client/types.gen";
import { useTerms } from "../api";
import { BookingForm, Chips } from "../parts/fields";
import { createDraft, sumsOf, type Draft, type Payable } from "../paying/draft";
import { CashFields, TipFields } from "../paying/draft-fields";
import { describeAction } from "../paying/pay-form";
import { nameMethod } from "../words";

interface SalePayFormProps {
  bar: string;
  totalMinor: number;
  currency: string;
  onPay(payment: Omit<SalePayment, "amount_minor">): void;
}

/** The payment form for a sale with a tip or a custom cash amount. */
export function SalePayForm({ bar, totalMinor, currency, onPay }: SalePayFormProps) {
  const terms = useTerms(bar).data;
  const [draft, setDraft] = useState(createDraft("cash"));
  const tab: Payable = { currency, total_minor: totalMinor, balance_minor: totalMinor, status: "open", lines: [] };
  const sums = sumsOf(tab, draft, terms?.cash_step_minor ?? 1);
  const onChange = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const method = draft.method === "card" ? "card" : "cash";
  const mutate = () => onPay({ method, tip_minor: sums.tipMinor, tendered_minor: sums.tenderedMinor });
  return (
    <BookingForm
      booking={{ mutate, isPending: false, error: null }}
      action={describeAction(method, sums.totalMinor, currency)}
      isReady={sums.isReady && terms !== undefined}
    >
      <Chips
        label={t`Payment methods`}
        value={draft.method}
        options={(["cash", "card"] as const).map((one) => [one, nameMethod(one)])}
        onChange={(chosen) => onChange({ method: chosen })}
      />
      <TipFields {...{ tab, draft, sums, onChange }} percents={terms?.tip_percents ?? []} />
      {method === "cash" && <CashFields {...{ tab, draft, sums, onChange }} />}
    </BookingForm>
  );
}
