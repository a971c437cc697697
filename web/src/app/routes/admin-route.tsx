import { t } from "@lingui/core/macro";
import { useNavigate } from "@tanstack/react-router";
import { RequireSession } from "~/app/require-session";
import { Page } from "~/components/page";
import { Redirect } from "~/components/redirect";
import { StaffPage } from "~/components/staff/staff-page";
import { AdminView } from "~/features/admin/administration/admin-view";
import { LastRestore } from "~/features/admin/administration/last-restore";
import { BackupLocation } from "~/features/admin/administration/backup-location";
import { InvitationView } from "~/features/admin/administration/invitation-view";
import { CreateBarForm } from "~/features/bars/setup/create-bar-form";
import { BackupStatus } from "~/features/cluster/status/backup-status";
import { MailSettings } from "~/features/notifications/destinations/mail-settings";
import { ServiceSettings } from "~/features/notifications/destinations/service-settings";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";
import { invitationCode } from "~/lib/policies";
import { useAccount } from "~/lib/session";

tellProblemsInOwnWords();

export function AdminRoute() {
  return (
    <RequireSession>
      {() => (
        <StaffPage title={t`Administration`}>
          <AdminView>
            <LastRestore />
            <BackupStatus>
              <BackupLocation />
            </BackupStatus>
            <MailSettings />
            <ServiceSettings />
          </AdminView>
        </StaffPage>
      )}
    </RequireSession>
  );
}

/** The page that an administrator's invitation link opens. */
export function InvitationRoute() {
  const code = invitationCode();
  const navigate = useNavigate();
  const account = useAccount();
  if (account === null || account.role === "guest") return <Redirect to="/register" search={{ next: "/invitation" }} />;
  return (
    <Page title={t`You’re invited`} width="narrow">
      <InvitationView code={code}>
        <CreateBarForm onDone={(bar) => void navigate({ to: "/work/$bar/setup", params: { bar } })} />
      </InvitationView>
    </Page>
  );
}
