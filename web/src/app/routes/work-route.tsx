import { t } from "@lingui/core/macro";
import { Outlet } from "@tanstack/react-router";
import { useEffect } from "react";
import { OwnersOnly } from "~/app/owners-only";
import { RequireSession } from "~/app/require-session";
import { Announcer } from "~/app/staff/announcer";
import { StaffNavigation } from "~/app/staff/navigation";
import { RegisterChoices } from "~/app/staff/register-choices";
import { OwnBarShell } from "~/app/staff/own-bar-shell";
import { UnsentWork, UnsentWorkLine } from "~/app/staff/unsent-work";
import { Page } from "~/components/page";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { Button, ButtonLink } from "~/components/button";
import { useSignOut } from "~/features/accounts/account/api";
import { BarSwitch } from "~/features/bars/own-bars/bar-switch";
import { LowStockStrip } from "~/features/inventory/alerts/low-stock-strip";
import { BoardView } from "~/features/orders/board/board-view";
import type { AddUndoStep } from "~/features/orders/board/use-moves";
import { ClockLine } from "~/features/cluster/status/clock-line";
import { ClusterLine } from "~/features/cluster/status/cluster-line";
import { IdleLock } from "~/features/bars/staff/idle-lock";
import { BillRequestLinks } from "~/features/billing/tabs/bill-requests";
import { RefundLink } from "~/features/billing/tabs/refund-link";
import { PourButton } from "~/features/billing/tabs/register/pour";
import { useBar } from "~/lib/bar";
import { useBarTimezone } from "~/lib/bar-timezone";
import { useCharges } from "~/lib/charging";
import { rememberWorkBar } from "~/lib/last-work-bar";
import { useIsOwner, useProfile } from "~/lib/session";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";

export { OwnBarShell };

tellProblemsInOwnWords();

/** The layout of all staff pages of a bar. It admits only that bar's staff. */
export function WorkBarLayout({ bar }: { bar: string }) {
  return <RequireSession only="merchant">{() => <StaffOnly bar={bar} />}</RequireSession>;
}

function StaffOnly({ bar }: { bar: string }) {
  const profile = useProfile();
  const place = useBar(bar);
  useBarTimezone(place.data);
  const isStaff = profile.data?.bars.some(({ id, slug }) => bar === slug || bar === id) === true;
  useEffect(() => {
    if (isStaff) rememberWorkBar(bar);
  }, [bar, isStaff]);
  // Pages wait for the bar's time zone, except during an outage.
  if (profile.isPending || (place.isLoading && place.failureCount === 0 && place.errorUpdateCount === 0))
    return (
      <Page title={t`My bar`}>
        <Skeleton rows={4} label={t`Loading your bar`} />
      </Page>
    );
  if (profile.data === undefined)
    return (
      <Page title={t`My bar`}>
        <ErrorState error={profile.error} onRetry={() => void profile.refetch()} />
      </Page>
    );
  const { bars, is_pin_session } = profile.data;
  if (isStaff) {
    const pages = (
      <>
        {bars.length > 1 && <BarSwitch bar={bar} bars={bars} />}
        <Announcer bar={bar} />
        <StaffNavigation bar={bar} />
        <UnsentWorkLine bar={bar} />
        {/* The key keeps unsaved input from following a switch to another bar. */}
        <OwnersOnly key={bar} bar={bar}>
          <Outlet />
        </OwnersOnly>
      </>
    );
    if (!is_pin_session) return pages;
    return (
      <IdleLock bar={bar} signOut={<SignOut />}>
        {pages}
      </IdleLock>
    );
  }
  return (
    <Page title={t`No access`}>
      <EmptyState
        title={t`You don’t work at this bar`}
        action={
          <ButtonLink look="primary" to="/work">
            {t`Go to my bar`}
          </ButtonLink>
        }
      >
        <p>{t`Only this bar’s staff can see its orders and stock.`}</p>
      </EmptyState>
    </Page>
  );
}

function SignOut() {
  const signOut = useSignOut();
  return <Button look="quiet" wide disabled={signOut.isPending} onClick={() => signOut.mutate()}>{t`Sign out`}</Button>;
}

export function BoardRoute({ bar }: { bar: string }) {
  const isOwner = useIsOwner(bar);
  // The section links and Pour depend on this. If they came later, they would move a ticket under a finger.
  if (useCharges(bar) === undefined)
    return (
      <Page title={t`Orders`}>
        <Skeleton rows={4} label={t`Loading board`} />
      </Page>
    );
  const pour = (addUndoStep: AddUndoStep) => (
    <PourButton bar={bar} addUndoStep={addUndoStep} Choices={RegisterChoices} />
  );
  const notices = (
    <>
      <UnsentWork bar={bar} />
      <BillRequestLinks bar={bar} />
      <RefundLink bar={bar} />
      <LowStockStrip bar={bar} />
      <ClockLine />
      {isOwner && <ClusterLine />}
    </>
  );
  return <BoardView bar={bar} pour={pour} notices={notices} />;
}

export { HistoryRoute } from "./history-route";
export { WorkRoute } from "./own-bars-route";
