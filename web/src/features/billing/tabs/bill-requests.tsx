import { plural, t } from "@lingui/core/macro";
import { dismissBillRequest, requestBill } from "~/client/sdk.gen";
import { Button, ButtonLink } from "~/components/button";
import { Icon } from "~/components/icon";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { formatRelative, useNow } from "~/lib/time";
import { useBooking, useOpenTabs, type Tab } from "./api";
import styles from "./tabs.module.css";
import { findTabs, numberTab, whoseTab } from "./words";

/** The most bill requests that the board shows by name. More would push the tickets down. */
const NAMED_MAX = 2;

/** The guest's button that requests the bill, or the confirmation once it is requested. */
export function AskForBill({ bar, tab }: { bar: string; tab: Tab }) {
  const ask = useBooking(bar, () => requestBill({ path: { bar, tab_id: tab.id } }));
  if (tab.bill_requested_at) return <Notice tone="good">{t`The bar knows that you’d like to pay.`}</Notice>;
  return (
    <>
      <Button large wide disabled={ask.isPending} onClick={() => ask.mutate()}>{t`Ask for the bill`}</Button>
      {ask.isError && <Notice tone="bad">{describeError(ask.error)}</Notice>}
    </>
  );
}

/** Tells staff that a tab's guest requested the bill at the time `at`. */
export function BillRequest({ bar, tabId, at }: { bar: string; tabId: string; at: string }) {
  const dismiss = useBooking(bar, () => dismissBillRequest({ path: { bar, tab_id: tabId } }));
  const when = formatRelative(at, useNow(60_000));
  return (
    <Notice tone={dismiss.isError ? "bad" : "warn"}>
      <div className={styles.row}>
        <span>{dismiss.isError ? describeError(dismiss.error) : t`A guest asked for the bill ${when}.`}</span>
        <Button disabled={dismiss.isPending} onClick={() => dismiss.mutate()}>{t`Dismiss request`}</Button>
      </div>
    </Notice>
  );
}

/** The board's links to the tabs whose guests want to pay. */
export function BillRequestLinks({ bar }: { bar: string }) {
  const asking = findTabs(useOpenTabs(bar).data?.filter((tab) => tab.bill_requested_at) ?? [], "");
  if (asking.length > NAMED_MAX)
    return (
      <ButtonLink to="/work/$bar/tabs" params={{ bar }}>
        <Icon name="receipt" />
        {plural(asking.length, { one: "# bill requested", other: "# bills requested" })}
      </ButtonLink>
    );
  return asking.map((tab) => {
    const name = whoseTab(tab) || numberTab(tab.number);
    return (
      <ButtonLink key={tab.id} to="/work/$bar/tabs/$tabId" params={{ bar, tabId: tab.id }}>
        <Icon name="receipt" />
        {t`Bill requested: ${name}`}
      </ButtonLink>
    );
  });
}
