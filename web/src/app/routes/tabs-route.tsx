import { t } from "@lingui/core/macro";
import { getRouteApi, useParams } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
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

const route = getRouteApi("/work/$bar");

function useHasNoBooks(bar: string): boolean {
  const open = useOpenTabs(bar).data;
  return useCharges(bar) === false && open?.length === 0;
}

export function TabsRoute() {
  const { bar } = route.useParams();
  const { tabId } = useParams({ strict: false });
  useLiveBooks(bar, "staff");
  if (useHasNoBooks(bar) && tabId === undefined)
    return <NoCharges bar={bar} title={t({ message: "Tabs", context: "what guests owe" })} />;
  return <TabsView key={bar} bar={bar} tabId={tabId} />;
}

export function TillRoute() {
  const { bar } = route.useParams();
  useLiveBooks(bar, "staff");
  if (useHasNoBooks(bar)) return <NoCharges bar={bar} title={t`Till`} />;
  return <TillView key={bar} bar={bar} />;
}

export function TabSettingsRoute() {
  const { bar } = route.useParams();
  const query = useBar(bar);
  return (
    <StaffPage title={t`Tabs and till`}>
      <OwnersOnly bar={bar}>
        <Loaded query={query} label={t`Loading`}>
          {({ currency }) => <TabSettingsView key={bar} bar={bar} currency={currency} />}
        </Loaded>
      </OwnersOnly>
    </StaffPage>
  );
}
