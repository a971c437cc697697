import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { NewSale, SalePayment } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Notice } from "~/components/states";
import { useIsOnline } from "~/lib/connection";
import { isFinalRefusal } from "~/lib/failure";
import { formatMoney } from "~/lib/money";
import { describeError } from "~/lib/problem";
import { likelyNotes } from "../amounts";
import { Check } from "../parts/fields";
import { useSaleQuote } from "./api";
import { NeedsConnection } from "./needs-connection";
import styles from "./register.module.css";
import { SalePayForm } from "./sale-pay-form";
import { TabPicker } from "./tab-picker";
import { changeTicket, type Ticket } from "./ticket";

/** Shows the total and the buttons that complete the sale. Their positions do not depend on the ticket. */
export function Tender({ bar, ticket, currency }: { bar: string; ticket: Ticket; currency: string }) {
  const { lines, isServed, tab } = ticket;
  const { data, error } = useSaleQuote(bar, ticket);
  const [dialog, setDialog] = useState<"tab" | "tip" | null>(null);
  const quote = isFinalRefusal(error) ? undefined : data;
  const isOnline = useIsOnline();
  const needsConnection = !isOnline && ticket.sent === undefined;
  const canSell = quote !== undefined && isOnline;
  // The focus can wait on these buttons while the total loads, which `disabled` would prevent.
  const ending = (end: () => void) => ({ "aria-disabled": !canSell, onClick: canSell ? end : undefined });
  const firstEnding = { "data-ends-sale": true, "aria-keyshortcuts": "Control+Enter" };
  const close = () => setDialog(null);
  const ring = (how: Partial<NewSale>) => {
    close();
    changeTicket(bar, { sent: { lines, is_served: isServed, ...how } });
  };
  const pay = (how: Omit<SalePayment, "amount_minor">) =>
    quote && ring({ payment: { ...how, amount_minor: quote.total_minor } });
  const money = (minor: number) => formatMoney(minor, currency);
  const problem = ticket.refusal ?? (isOnline && error && !quote && describeError(error));
  return (
    <div className={styles.tender}>
      {problem && <Notice tone="bad">{problem}</Notice>}
      {needsConnection && <NeedsConnection />}
      <div className={styles.total}>
        <Check
          label={t`Send to board`}
          value={!isServed}
          onChange={(isQueued) => changeTicket(bar, { isServed: !isQueued })}
        />
        <p data-testid="ticket-total" hidden={!isOnline && !quote}>
          {t`Total`}{" "}
          <strong className="number">{quote ? money(quote.total_minor) : lines.length === 0 ? money(0) : "–"}</strong>
          {quote && quote.cash_minor !== quote.total_minor && <small>{`${t`Cash`} ${money(quote.cash_minor)}`}</small>}
        </p>
      </div>
      {tab === undefined ? (
        <>
          <div className={styles.notes} role="group" aria-label={t`Cash tendered`}>
            {likelyNotes(quote?.cash_minor ?? 0).map((minor) => (
              <Button key={minor} disabled={!canSell} onClick={() => pay({ method: "cash", tendered_minor: minor })}>
                {money(minor)}
              </Button>
            ))}
            <Button
              disabled={!canSell || !quote.total_minor}
              aria-haspopup="dialog"
              onClick={() => setDialog("tip")}
            >{t`Tip / other`}</Button>
          </div>
          <div className={styles.methods}>
            <Button look="primary" large {...firstEnding} {...ending(() => pay({ method: "cash" }))}>{t`Cash`}</Button>
            <Button look="primary" large {...ending(() => pay({ method: "card" }))}>{t`Card`}</Button>
            <Button look="primary" large disabled={!isOnline} aria-haspopup="dialog" onClick={() => setDialog("tab")}>
              {t({ message: "Tab", context: "what a guest owes" })}
            </Button>
          </div>
        </>
      ) : (
        <div className={styles.methods}>
          <Button large onClick={() => changeTicket(bar, { tab: undefined })}>{t`Go back`}</Button>
          <Button
            look="primary"
            large
            {...firstEnding}
            {...ending(() => ring({ tab_id: tab.id }))}
          >{t`Add to tab`}</Button>
        </div>
      )}
      {dialog === "tab" && (
        <Dialog title={t`Add to tab`} onClose={close}>
          <TabPicker bar={bar} isEmpty={lines.length === 0} onRing={ring} onClose={close} />
        </Dialog>
      )}
      {dialog === "tip" && quote && (
        <Dialog title={`${t`Total`} ${money(quote.total_minor)}`} onClose={close}>
          <SalePayForm bar={bar} totalMinor={quote.total_minor} currency={currency} onPay={pay} />
        </Dialog>
      )}
    </div>
  );
}
