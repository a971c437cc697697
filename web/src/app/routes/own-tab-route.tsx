import { t } from "@lingui/core/macro";
import { getRouteApi, Link } from "@tanstack/react-router";
import { RequireSession } from "~/app/require-session";
import { Page } from "~/components/page";
import { GuestView } from "~/features/billing/tabs/guest-view";
import { VisitEnded } from "~/features/orders/ordering/visit-ended";
import { useBar } from "~/lib/bar";
import { useBarLook } from "~/lib/bar-look";

const ownTabRoute = getRouteApi("/bars/$bar/tab");

export function OwnTabRoute() {
  const { bar } = ownTabRoute.useParams();
  const place = useBar(bar).data;
  useBarLook(place);
  return (
    <RequireSession signedOut={<VisitEnded />}>
      {() => (
        <Page
          title={t`Your tab`}
          width="narrow"
          eyebrow={
            place && (
              <Link to="/bars/$bar" params={{ bar }}>
                {place.name}
              </Link>
            )
          }
        >
          <GuestView bar={bar} />
        </Page>
      )}
    </RequireSession>
  );
}
