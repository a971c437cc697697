import { t } from "@lingui/core/macro";
import { RequireSession } from "~/app/require-session";
import { StaffPage } from "~/components/staff/staff-page";
import { DestinationsView } from "~/features/notifications/destinations/destinations-view";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";

tellProblemsInOwnWords();

export function NotificationSettingsRoute() {
  return (
    <RequireSession>
      {() => (
        <StaffPage title={t`Notification settings`}>
          <DestinationsView />
        </StaffPage>
      )}
    </RequireSession>
  );
}
