import { t } from "@lingui/core/macro";
import { useState } from "react";
import { listMyTabs } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Hint, Loaded, Section } from "~/components/staff/section";
import { EmptyState, Notice, Pill } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { formatDay } from "~/lib/time";
import { sumOf } from "./amounts";
import { useLiveBooks, usePages, useTerms, type Tab, type Terms } from "./api";
import { billOf, priceOf, unpaidLines } from "./bill";
import { AskForBill } from "./bill-requests";
import { BookingForm } from "./parts/fields";
import { Figures } from "./parts/figures";
import { Paged } from "./parts/paged";
import { TransferCode, usePaymentLink } from "./paying/codes";
import { createDraft, sumsOf, type Draft } from "./paying/draft";
import { PartFields, TipFields } from "./paying/draft-fields";
import { Payments, ReceiptDialog } from "./paying/receipt-dialog";
import { joinParts, numberTab } from "./words";

interface OwnTabProps {
  bar: string;
  tab: Tab;
  terms: Terms;
}

type Way = "link" | "transfer";

const nameWay = (way: Way) => (way === "link" ? t`Pay online` : t`Pay by bank transfer`);

/** Shows a guest's tabs at one bar, newest first, with live updates. */
export function GuestView({ bar }: { bar: string }) {
  useLiveBooks(bar, "guest");
  const tabs = usePages(bar, "mine", (options) => listMyTabs(options));
  const query = useTerms(bar);
  if (tabs.data?.length === 0)
    return (
      <EmptyState title={t`Nothing here yet.`}>
        <p>{query.data?.is_on === false ? t`This bar doesn’t use tabs.` : t`A tab opens with the first order.`}</p>
      </EmptyState>
    );
  return (
    <Loaded query={query} label={t`Loading`}>
      {(terms) => (
        <div className="stack">
          <Paged query={tabs}>
            {(all) =>
              all
                .filter(({ status, payments }) => status !== "merged" || payments.length > 0)
                .filter((tab) => !tab.is_partial || tab.total_minor !== 0)
                .map((tab) => <OwnTab key={tab.id} {...{ bar, tab, terms }} />)
            }
          </Paged>
        </div>
      )}
    </Loaded>
  );
}

function OwnTab({ bar, tab, terms }: OwnTabProps) {
  const [way, setWay] = useState<Way | null>(null);
  const [receiptId, setReceiptId] = useState<string | null>(null);
  const mineMinor = sumOf(unpaidLines(tab), (line) => (line.is_mine ? priceOf(line) : 0));
  const amount = formatMoney(mineMinor, tab.currency);
  const { number } = tab;
  return (
    <Section
      title={numberTab(number)}
      hint={joinParts(tab.table_name, formatDay(tab.opened_at))}
      action={tab.status === "settled" && <Pill tone="good">{t`Settled`}</Pill>}
      data-testid="bill"
    >
      <Figures blocks={billOf(tab, { isForGuest: true })} currency={tab.currency} />
      {tab.is_partial && <Hint>{t`These drinks were moved to someone else’s tab.`}</Hint>}
      {tab.balance_minor > 0 && !tab.is_partial && (
        <>
          {mineMinor > 0 && mineMinor < tab.balance_minor && <p>{t`Your own orders come to ${amount}.`}</p>}
          {terms.provider !== null && (
            <Button look="primary" large wide onClick={() => setWay("link")}>
              {nameWay("link")}
            </Button>
          )}
          {terms.transfer_scheme !== null && (
            <Button large wide onClick={() => setWay("transfer")}>
              {nameWay("transfer")}
            </Button>
          )}
          <AskForBill bar={bar} tab={tab} />
          <Hint>{t`To pay at the bar, ask for tab ${number}.`}</Hint>
          {way !== null && (
            <Dialog title={nameWay(way)} onClose={() => setWay(null)}>
              <GuestPayment {...{ bar, tab, terms, way }} />
            </Dialog>
          )}
        </>
      )}
      <Payments tab={tab} onOpen={setReceiptId} />
      {receiptId !== null && <ReceiptDialog bar={bar} id={receiptId} onClose={() => setReceiptId(null)} />}
    </Section>
  );
}

function GuestPayment({ bar, tab, terms, way }: OwnTabProps & { way: Way }) {
  const [draft, setDraft] = useState(createDraft(way));
  const sums = sumsOf(tab, draft, 1);
  const link = usePaymentLink(bar, tab, sums, ({ url }) => location.assign(url));
  const props = { tab, draft, sums, onChange: (change: Partial<Draft>) => setDraft({ ...draft, ...change }) };
  const fields = (
    <>
      <PartFields {...props} />
      <TipFields {...props} percents={terms.tip_percents} />
    </>
  );
  const amount = formatMoney(sums.totalMinor, tab.currency);
  if (way === "link")
    return (
      <BookingForm booking={link} action={t`Pay ${amount} with Stripe`} isReady={sums.isReady}>
        {fields}
      </BookingForm>
    );
  return (
    <div className="stack">
      {fields}
      {sums.isReady && <TransferCode bar={bar} tab={tab} totalMinor={sums.totalMinor} />}
      <Notice tone="plain">{t`Scan or copy this into your banking app, then let the bar know you’ve paid.`}</Notice>
    </div>
  );
}
