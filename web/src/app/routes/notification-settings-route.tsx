import { t } from "@lingui/core/macro";
import { AtOwnBar } from "~/app/staff/at-own-bar";
import { StaffPage } from "~/components/staff/staff-page";
import { DestinationsView } from "~/features/notifications/destinations/destinations-view";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";

tellProblemsInOwnWords();

export function NotificationSettingsRoute() {
  return (
    <AtOwnBar to="/work/$bar/notifications">
      <NotificationSettingsPage />
    </AtOwnBar>
  );
}

export function NotificationSettingsPage() {
  return (
    <StaffPage title={t`Notification settings`}>
      <DestinationsView />
    </StaffPage>
  );
}
