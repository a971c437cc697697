import { t } from "@lingui/core/macro";
import { useNavigate } from "@tanstack/react-router";
import { Redirect } from "~/components/redirect";
import { Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { TranslationsView } from "~/features/bars/settings/translations-view";
import { DetailsForm } from "~/features/bars/settings/details-form";
import { RulesView } from "~/features/bars/settings/rules-view";
import { LookView } from "~/features/bars/settings/look-view";
import { SettingsView } from "~/features/bars/settings/settings-view";
import { setChecklistOpen } from "~/features/bars/setup/checklist";
import { ChecklistView } from "~/features/bars/setup/checklist-view";
import { useBar } from "~/lib/bar";
import { useIsOwner } from "~/lib/session";

export function SettingsRoute({ bar }: { bar: string }) {
  const place = useBar(bar).data;
  const navigate = useNavigate();
  const checklist = useIsOwner(bar) &&
    place?.kind === "venue" && {
      label: t`Setup checklist`,
      onAction: () => {
        setChecklistOpen(place.id, true);
        void navigate({ to: "/work/$bar/setup", params: { bar } });
      },
    };
  return (
    <StaffPage title={t`Bar settings`} menu={[checklist]}>
      <DetailsForm bar={bar} />
      <LookView bar={bar} />
      <SettingsView bar={bar} />
      <RulesView bar={bar} />
    </StaffPage>
  );
}

/** The first page of a new bar: a venue's checklist, or a home bar's shelf. */
export function SetupRoute({ bar }: { bar: string }) {
  const place = useBar(bar);
  if (place.data?.kind === "home") return <Redirect to="/work/$bar/classics" params={{ bar }} />;
  return (
    <StaffPage title={t`Setup checklist`}>
      <Loaded query={place} label={t`Loading`}>
        {({ id }) => <ChecklistView bar={bar} barId={id} />}
      </Loaded>
    </StaffPage>
  );
}

export function TranslationsRoute({ bar }: { bar: string }) {
  return (
    <StaffPage
      title={t`Translations`}
      back={{ label: t`Go to settings`, link: { to: "/work/$bar/settings", params: { bar } } }}
    >
      <TranslationsView bar={bar} />
    </StaffPage>
  );
}
