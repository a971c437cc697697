import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { StaffPage } from "~/components/staff/staff-page";
import { TranslationsView } from "~/features/bars/settings/translations-view";
import { DetailsForm } from "~/features/bars/settings/details-form";
import { RulesView } from "~/features/bars/settings/rules-view";
import { LookView } from "~/features/bars/settings/look-view";
import { SettingsView } from "~/features/bars/settings/settings-view";

const route = getRouteApi("/work/$bar");

export function SettingsRoute() {
  const { bar } = route.useParams();
  return (
    <StaffPage title={t`Bar settings`}>
      <OwnersOnly bar={bar}>
        <DetailsForm key={bar} bar={bar} />
        <LookView bar={bar} />
        <SettingsView bar={bar} />
        <RulesView bar={bar} />
      </OwnersOnly>
    </StaffPage>
  );
}

export function TranslationsRoute() {
  const { bar } = route.useParams();
  return (
    <StaffPage
      title={t`Translations`}
      back={{ label: t`Go to settings`, link: { to: "/work/$bar/settings", params: { bar } } }}
    >
      <OwnersOnly bar={bar}>
        <TranslationsView bar={bar} />
      </OwnersOnly>
    </StaffPage>
  );
}
