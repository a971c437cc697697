import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { StaffPage } from "~/components/staff/staff-page";
import { ReportsView } from "~/features/sales/reports/reports-view";

const route = getRouteApi("/work/$bar");

export function ReportsRoute() {
  const { bar } = route.useParams();
  return (
    <StaffPage title={t`Reports`}>
      <OwnersOnly bar={bar}>
        <ReportsView bar={bar} />
      </OwnersOnly>
    </StaffPage>
  );
}
