import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { checkPaymentLink, createPaymentLink, getTabTransfer } from "~/client/sdk.gen";
import type { PaymentLinkAnswer } from "~/client/types.gen";
import { CopyButton } from "~/components/copy-button";
import { Loaded } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useIsOnline } from "~/lib/connection";
import { book, read, useBooking, type Tab } from "../api";
import { Figures, LargeFigure, textRows } from "../parts/figures";
import styles from "../tabs.module.css";
import type { Sums } from "./draft";

const CHECK_MS = 4_000; // The guest is waiting at the counter, but each check calls the provider.
const QUICK_CHECKS = 30; // After these two minutes, each interval is 10% longer than the last.
const CHECK_MS_MAX = 60_000;

function Code({ bar, path }: { bar: string; path: string }) {
  return (
    <img className={styles.code} src={`/api/v1/bars/${encodeURIComponent(bar)}/${path}`} alt={t`Payment QR code`} />
  );
}

/** Shows bank transfer details as a QR code, and as text for a guest whose banking app is on the same phone. */
export function TransferCode({ bar, tab, totalMinor }: { bar: string; tab: Tab; totalMinor: number }) {
  const transfer = useQuery({
    queryKey: ["transfer", tab.id, totalMinor],
    queryFn: () =>
      read(bar, ({ headers }) =>
        getTabTransfer({ path: { bar, tab_id: tab.id }, headers, query: { amount_minor: totalMinor } }),
      ),
  });
  if (!useIsOnline()) return null;
  return (
    <Loaded query={transfer} label={t`Loading`}>
      {({ payee, account, reference, scheme, payload }) => (
        <>
          <Code bar={bar} path={`tabs/${tab.id}/transfer/qr?amount_minor=${totalMinor}`} />
          <Figures
            currency={tab.currency}
            blocks={[{ rows: [{ label: payee, minor: totalMinor, isSum: true }, ...textRows(account, reference)] }]}
          />
          {scheme === "upi" && (
            <div className={styles.chips}>
              <a href={payload}>{t`Open a UPI app`}</a>
            </div>
          )}
        </>
      )}
    </Loaded>
  );
}

export function usePaymentLink(bar: string, tab: Tab, sums: Sums, onMade?: (link: PaymentLinkAnswer) => void) {
  const body = { amount_minor: sums.amountMinor, tip_minor: sums.tipMinor };
  return useBooking(bar, (headers) => createPaymentLink({ path: { bar, tab_id: tab.id }, headers, body }), onMade);
}

/** Shows a payment link as a QR code, and polls until it is paid. */
export function LinkCode({ bar, link, currency }: { bar: string; link: PaymentLinkAnswer; currency: string }) {
  const { data = link } = useQuery({
    queryKey: ["payment-link", link.id],
    queryFn: () => book(bar, checkPaymentLink({ path: { bar, link_id: link.id } })),
    refetchInterval: ({ state }) =>
      (state.data ?? link).status === "pending" &&
      Math.min(
        CHECK_MS * 1.1 ** Math.max(0, state.dataUpdateCount + state.errorUpdateCount - QUICK_CHECKS),
        CHECK_MS_MAX,
      ),
  });
  const isPaid = data.receipt_id !== null;
  if (!isPaid && data.status !== "pending")
    return <Notice tone="bad">{t`This link has expired. No payment was made.`}</Notice>;
  return (
    <div className="stack">
      <LargeFigure
        label={isPaid ? t`Paid` : t`Amount due`}
        minor={link.amount_minor + link.tip_minor}
        currency={currency}
      />
      {isPaid ? (
        <Notice tone="good">{t`Payment recorded.`}</Notice>
      ) : (
        <>
          <Code bar={bar} path={`payment-links/${link.id}/qr`} />
          <p>{t`Ask the guest to scan and pay. The payment is recorded automatically, even if you close this.`}</p>
          <CopyButton text={link.url} label={t`Copy link`} done={t`Link copied.`} />
        </>
      )}
    </div>
  );
}
