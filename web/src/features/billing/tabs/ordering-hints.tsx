import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { useCurrentBar } from "~/lib/bar-look";
import { joinNames } from "~/lib/lists";
import { formatMoney } from "~/lib/money";
import { useSeenMenu } from "~/lib/seen-menu";
import { useProfile } from "~/lib/session";
import { useOpenTabs, useTerms } from "./api";
import styles from "./tabs.module.css";

/** Returns the bar's slug if the signed-in account works there. */
function useWorkplace(bar: string): string | undefined {
  return useProfile().data?.bars.find(({ id, slug }) => bar === id || bar === slug)?.slug;
}

/** Notes in the cart that tax or deposits will be added, and tells staff whose tab the order goes on. */
export function CartHints({ bar, currency }: { bar: string; currency: string }) {
  const terms = useTerms(bar).data;
  const workplace = useWorkplace(bar);
  const isParty = useCurrentBar()?.party_mode === true;
  if (!terms?.is_on) return null;
  const deposits = joinNames(terms.deposits.map((one) => `${one.name} ${formatMoney(one.price_minor, currency)}`));
  return (
    <div className={styles.lead}>
      {!isParty && !terms.prices_include_tax && terms.tax_classes.length > 0 && (
        <p>{t`Tax is added to these prices on your tab.`}</p>
      )}
      {deposits !== "" && <p>{t`Some drinks come with a deposit: ${deposits}.`}</p>}
      {workplace !== undefined && <HeldTab bar={workplace} />}
    </div>
  );
}

function HeldTab({ bar }: { bar: string }) {
  const tab = useOpenTabs(bar).data?.find((one) => one.takes_my_orders);
  if (tab === undefined) return null;
  const { number } = tab;
  return (
    <ButtonLink wide to="/work/$bar/tabs/$tabId" params={{ bar, tabId: tab.id }}>
      {[t`Ordering on tab ${number}`, tab.table_name, tab.name].filter(Boolean).join(" · ")}
    </ButtonLink>
  );
}

/** Links from an order to the user's tab, if the bar uses tabs. */
export function OwnTabLink({ barId }: { barId: string }) {
  const workplace = useWorkplace(barId);
  const bar = useSeenMenu(barId)?.bar.slug ?? barId;
  if (!useTerms(bar).data?.is_on) return null;
  return (
    <div className={styles.lead}>
      {workplace === undefined ? <GuestTabLink bar={bar} /> : <HeldTab bar={workplace} />}
    </div>
  );
}

function GuestTabLink({ bar }: { bar: string }) {
  return <ButtonLink wide to="/bars/$bar/tab" params={{ bar }}>{t`Your tab`}</ButtonLink>;
}
