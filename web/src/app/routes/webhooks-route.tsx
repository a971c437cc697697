import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { StaffPage } from "~/components/staff/staff-page";
import { WebhooksView } from "~/features/notifications/webhooks/webhooks-view";
import { useIsOwner } from "~/lib/session";

const route = getRouteApi("/work/$bar");

export function WebhooksRoute() {
  const { bar } = route.useParams();
  if (useIsOwner(bar)) return <WebhooksView bar={bar} />;
  return (
    <StaffPage title={t`Webhooks`}>
      <OwnersOnly bar={bar}>{null}</OwnersOnly>
    </StaffPage>
  );
}
