import { t } from "@lingui/core/macro";
import { StaffPage } from "~/components/staff/staff-page";
import { AlertsView } from "~/features/inventory/alerts/alerts-view";
import { NoticeLine } from "~/components/staff/notice-line";
import { ClusterLine } from "~/features/cluster/status/cluster-line";
import { useIsOwner } from "~/lib/session";

export function AlertsRoute({ bar }: { bar: string }) {
  const isOwner = useIsOwner(bar);
  return (
    <StaffPage title={t`Alerts`}>
      <NoticeLine>{isOwner && <ClusterLine />}</NoticeLine>
      <AlertsView bar={bar} />
    </StaffPage>
  );
}
