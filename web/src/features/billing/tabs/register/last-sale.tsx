import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { SaleAnswer } from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { useIsOwner } from "~/lib/session";
import { LargeFigure } from "../parts/figures";
import { ReceiptDialog } from "../paying/receipt-dialog";
import { UndoSale } from "../paying/undo-sale";
import { joinParts, nameMethod, nameTab } from "../words";
import styles from "./register.module.css";

interface LastSaleProps {
  bar: string;
  sale: SaleAnswer;
  onUndone(sale: SaleAnswer): void;
}

/** Shows the last sale and its change due, until the next drink is tapped. */
export function LastSale({ bar, sale, onUndone }: LastSaleProps) {
  const { receipt, tab, order_number: number } = sale;
  const [showsReceipt, setShowsReceipt] = useState(false);
  const isOwner = useIsOwner(bar);
  const isUndone = sale.order_status === "cancelled";
  const progress = sale.order_status === "completed" ? t`Order ${number} served` : t`Order ${number} is on the board`;
  return (
    <div className={styles.last} data-testid="last-sale">
      <p>{isUndone ? t`Order ${number} undone` : progress}</p>
      {receipt !== null && (
        <>
          <LargeFigure
            label={
              receipt.change_minor
                ? t`Change due`
                : joinParts(isUndone ? t`Refunded` : t`Paid`, nameMethod(receipt.method))
            }
            minor={receipt.change_minor || Math.abs(receipt.total_minor)}
            currency={receipt.currency}
          />
          <Button onClick={() => setShowsReceipt(true)}>{t`Receipt`}</Button>
          {showsReceipt && (
            <ReceiptDialog bar={bar} id={receipt.id} onUndone={onUndone} onClose={() => setShowsReceipt(false)} />
          )}
        </>
      )}
      {receipt === null && tab !== null && (
        <>
          <LargeFigure label={nameTab(tab)} minor={tab.balance_minor} currency={tab.currency} />
          <ButtonLink to="/work/$bar/tabs/$tabId" params={{ bar, tabId: tab.id }}>{t`View tab`}</ButtonLink>
        </>
      )}
      {isOwner && !isUndone && <UndoSale bar={bar} orderId={sale.order_id} receipt={receipt} onUndone={onUndone} />}
    </div>
  );
}
