import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { Suspense } from "react";
import { RequireSession } from "~/app/require-session";
import { Glass } from "~/components/glass";
import { Main, Page } from "~/components/page";
import { HistoryView } from "~/features/orders/ordering/history-view";
import { TrackingView } from "~/features/orders/ordering/tracking-view";
import { VisitEnded } from "~/features/orders/ordering/visit-ended";
import { OwnTabLink } from "~/features/billing/tabs/ordering-hints";
import { withCatalogues } from "~/lib/language";
import { lazyOptional } from "~/lib/lazy-optional";
import { useSeenMenu } from "~/lib/seen-menu";

const route = getRouteApi("/orders/$orderId");
const NOTHING: readonly string[] = [];

// The offers need another catalogue. They are optional, so they render nothing if loading fails.
const PushOffer = lazyOptional(
  async () => (await withCatalogues(() => import("~/features/notifications/push/push-offer"))()).PushOffer,
);
const FirstOrderOffer = lazyOptional(
  async () => (await withCatalogues(() => import("~/features/accounts/account/account-offer"))()).FirstOrderOffer,
);

export function OrdersRoute() {
  return (
    <RequireSession signedOut={<VisitEnded />}>
      {() => (
        <Page title={t`Your orders`} width="narrow">
          <HistoryView TabLink={OwnTabLink} />
        </Page>
      )}
    </RequireSession>
  );
}

interface OrderedGlassProps {
  barId: string;
  productId: string;
  name: string;
  level: number;
}

function OrderedGlass({ barId, productId, name, level }: OrderedGlassProps) {
  const drink = useSeenMenu(barId)
    ?.sections.flatMap(({ products }) => products)
    .find(({ id }) => id === productId);
  const ingredients = drink?.kinds ?? drink?.ingredients ?? NOTHING;
  return <Glass name={name} ingredients={ingredients} sizePx={176} level={level} isEmpty={level === 0} />;
}

export function OrderRoute() {
  const { orderId } = route.useParams();
  return (
    <RequireSession signedOut={<VisitEnded />}>
      {({ id, role }) => (
        <Main width="narrow">
          <TrackingView orderId={orderId} Drawing={OrderedGlass} TabLink={OwnTabLink} />
          <Suspense>
            <PushOffer />
          </Suspense>
          <Suspense>{role === "guest" && <FirstOrderOffer accountId={id} orderId={orderId} />}</Suspense>
        </Main>
      )}
    </RequireSession>
  );
}
