import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { WebhooksView } from "~/features/webhooks/webhooks-view";

const route = getRouteApi("/work/$bar");

export function WebhooksRoute() {
  const { bar } = route.useParams();
  return (
    <Page
      title={t`Webhooks`}
      width="middle"
      actions={
        <ButtonLink to="/work/$bar/staff" params={{ bar }}>
          {t`Back to staff`}
        </ButtonLink>
      }
    >
      <OwnersOnly bar={bar}>
        <WebhooksView bar={bar} />
      </OwnersOnly>
    </Page>
  );
}
