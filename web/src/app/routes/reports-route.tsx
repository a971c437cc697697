import { t } from "@lingui/core/macro";
import { StaffPage } from "~/components/staff/staff-page";
import { ReportsView } from "~/features/sales/reports/reports-view";

export function ReportsRoute({ bar }: { bar: string }) {
  return (
    <StaffPage title={t`Reports`}>
      <ReportsView bar={bar} />
    </StaffPage>
  );
}
