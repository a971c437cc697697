import { t } from "@lingui/core/macro";
import { useNavigate } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { ProviderButton } from "~/components/staff/provider-button";
import { StaffPage } from "~/components/staff/staff-page";
import { Notice } from "~/components/states";
import { AuditView } from "~/features/bars/staff/audit-view";
import { JoinView } from "~/features/bars/staff/join-view";
import { useBarName } from "~/lib/bar";
import { invitationCode, useIsInvitationClosed } from "~/lib/policies";
import { useAccount } from "~/lib/session";

export { StaffView } from "~/features/bars/staff/staff-view";

export function AuditRoute({ bar }: { bar: string }) {
  return (
    <StaffPage title={t`Activity log`}>
      <AuditView bar={bar} />
    </StaffPage>
  );
}

/** The page that a staff invitation link opens. */
export function JoinRoute({ bar }: { bar: string }) {
  const navigate = useNavigate();
  const code = invitationCode(bar);
  const name = useBarName(bar);
  const account = useAccount();
  const search = { next: `/join/${bar}` };
  const isClosed = useIsInvitationClosed(code === "" ? undefined : { code, bar });
  return (
    <Page title={name === undefined ? t`Join the staff` : t`Join ${name}`} width="narrow">
      <div className="stack">
        {!isClosed && (
          <p>{t`You’ve been invited to join this bar’s staff. You’ll be able to manage orders and stock.`}</p>
        )}
        {isClosed ? (
          <Notice tone="warn">{t`This invitation has been used, was revoked or has expired. Ask for a new one.`}</Notice>
        ) : account === null || account.role === "guest" ? (
          <>
            <ButtonLink look="primary" large to="/register" search={search}>{t`Create an account`}</ButtonLink>
            <ButtonLink large to="/sign-in" search={search}>{t`Sign in`}</ButtonLink>
            <ProviderButton purpose="sign-in" next={search.next} />
          </>
        ) : (
          <JoinView bar={bar} code={code} onDone={() => void navigate({ to: "/work/$bar", params: { bar } })} />
        )}
      </div>
    </Page>
  );
}
