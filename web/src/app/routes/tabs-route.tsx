import { t } from "@lingui/core/macro";
import { NoCharges } from "~/app/staff/no-charges";
import { Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { useLiveBooks, useOpenTabs } from "~/features/billing/tabs/api";
import { TabSettingsView } from "~/features/billing/tabs/settings/settings-view";
import { TabsView } from "~/features/billing/tabs/tabs-view";
import { TillView } from "~/features/billing/tabs/till/till-view";
import { useBar } from "~/lib/bar";
import { useCharges } from "~/lib/charging";

export { RegisterRoute } from "./register-route";

function useHasNoBooks(bar: string): boolean {
  const open = useOpenTabs(bar).data;
  return useCharges(bar) === false && open?.length === 0;
}

export function TabsRoute({ bar, tabId }: { bar: string; tabId?: string }) {
  useLiveBooks(bar, "staff");
  if (useHasNoBooks(bar) && tabId === undefined)
    return <NoCharges bar={bar} title={t({ message: "Tabs", context: "what guests owe" })} />;
  return <TabsView bar={bar} tabId={tabId} />;
}

export function TillRoute({ bar }: { bar: string }) {
  useLiveBooks(bar, "staff");
  if (useHasNoBooks(bar)) return <NoCharges bar={bar} title={t`Till`} />;
  return <TillView bar={bar} />;
}

export function TabSettingsRoute({ bar }: { bar: string }) {
  const query = useBar(bar);
  return (
    <StaffPage title={t`Tabs and till`}>
      <Loaded query={query} label={t`Loading`}>
        {({ currency }) => <TabSettingsView bar={bar} currency={currency} />}
      </Loaded>
    </StaffPage>
  );
}
