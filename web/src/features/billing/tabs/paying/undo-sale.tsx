import { t } from "@lingui/core/macro";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { getUndoRefunds, undoSale } from "~/client/sdk.gen";
import type { ReceiptAnswer, SaleAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Loaded } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { useBooking, useTab, type Tab } from "../api";
import { BookingForm, Check, TextField } from "../parts/fields";
import { LargeFigure } from "../parts/figures";
import { joinParts, nameMethod } from "../words";

interface UndoSaleProps {
  bar: string;
  orderId: string;
  /** The sale's payment, if it has one. */
  receipt: ReceiptAnswer | null;
  onUndone(sale: SaleAnswer): void;
}

/** The owner's button that reverses a mistaken sale: money, stock and sales figures. */
export function UndoSale(props: UndoSaleProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setIsOpen(true)}>{t`Undo sale`}</Button>
      {isOpen && (
        <Dialog title={t`Undo sale`} onClose={() => setIsOpen(false)}>
          <UndoForm {...props} />
        </Dialog>
      )}
    </>
  );
}

/** Shows `UndoSale` if the receipt is for a single register sale that has not been undone. */
export function UndoSaleOfReceipt(props: Omit<UndoSaleProps, "orderId"> & { receipt: ReceiptAnswer }) {
  const { data: tab } = useTab(props.bar, props.receipt.tab_id);
  const orderId = tab && saleOf(tab, props.receipt);
  return orderId ? <UndoSale {...props} orderId={orderId} /> : null;
}

function saleOf({ lines, guest_names }: Tab, { items }: ReceiptAnswer): string | null {
  const [orderId = null, ...others] = new Set(items.flatMap((item) => item.lines.map((n) => lines[n - 1]?.order_id)));
  const isUndone = lines.some((line) => line.kind === "called_off" && line.order_id === orderId);
  return guest_names.length > 0 || others.length > 0 || isUndone ? null : orderId;
}

function UndoForm({ bar, orderId, receipt, onUndone }: UndoSaleProps) {
  const [reason, setReason] = useState(t`Rung up by mistake`);
  const [isWasted, setIsWasted] = useState(false);
  const [isInCash, setIsInCash] = useState(false);
  const body = { reason, is_wasted: isWasted, in_cash: isInCash };
  const booking = useBooking(bar, (headers) => undoSale({ path: { bar, order_id: orderId }, headers, body }), onUndone);
  const refunds = useQuery({
    queryKey: ["undo-refunds", orderId, isInCash],
    queryFn: () => unwrap(getUndoRefunds({ path: { bar, order_id: orderId }, query: { in_cash: isInCash } })),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  return (
    <BookingForm booking={booking} action={t`Undo sale`}>
      <Loaded query={refunds} label={t`Loading`}>
        {({ items }) =>
          items.length === 0 ? (
            <Notice tone="plain">{t`There is nothing to hand back.`}</Notice>
          ) : (
            items.map(({ method, total_minor, currency }) => (
              <LargeFigure
                key={method}
                label={joinParts(t`Hand back`, nameMethod(method))}
                minor={total_minor}
                currency={currency}
              />
            ))
          )
        }
      </Loaded>
      <p>{t`This cancels the order, refunds any payment and returns the ingredients to stock.`}</p>
      <TextField label={t`Reason`} required value={reason} onChange={setReason} />
      <Check label={t`Already poured: record the ingredients as waste`} value={isWasted} onChange={setIsWasted} />
      {receipt !== null && (
        <>
          {receipt.method !== "cash" && <Check label={t`Refund in cash`} value={isInCash} onChange={setIsInCash} />}
          <Notice tone="plain">
            {isInCash || receipt.method === "cash"
              ? t`Take the money from the cash drawer. The till will expect that much less.`
              : t`This only records the refund. Return the money yourself using the original payment method: cash, card terminal, bank or Stripe.`}
          </Notice>
        </>
      )}
    </BookingForm>
  );
}
