import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { EmptyBar } from "~/features/bar-setup/empty-bar";
import { UncountedStock } from "~/features/bar-setup/uncounted-stock";
import { useHasDrinks } from "~/features/drinks/api";
import { DrinksView } from "~/features/drinks/drinks-view";
import { usePartyMode } from "~/lib/bar";
import { useIsOwner } from "~/lib/session";

const route = getRouteApi("/work/$bar");

export function DrinksRoute() {
  const { bar } = route.useParams();
  const isOwner = useIsOwner(bar);
  const hasDrinks = useHasDrinks(bar) === true; // An empty bar has its own three ways to go on.
  return (
    <Page title={t`Drinks`} width="middle" actions={isOwner && hasDrinks && <Actions bar={bar} />}>
      {isOwner && <UncountedStock bar={bar} />}
      <DrinksView bar={bar} isOwner={isOwner} empty={<EmptyBar bar={bar} isOwner={isOwner} />} />
    </Page>
  );
}

function Actions({ bar }: { bar: string }) {
  const isParty = usePartyMode(bar);
  return (
    <div className="cluster">
      <ButtonLink look="primary" to="/work/$bar/drinks/new" params={{ bar }}>
        {t`New drink`}
      </ButtonLink>
      <ButtonLink to="/work/$bar/classics" params={{ bar }}>
        {t`What can I make?`}
      </ButtonLink>
      <ButtonLink to="/work/$bar/drinks/order" params={{ bar }}>
        {t`Arrange menu`}
      </ButtonLink>
      {!isParty && (
        <ButtonLink to="/work/$bar/drinks/prices" params={{ bar }}>
          {t`Happy hour and pricing`}
        </ButtonLink>
      )}
      <ButtonLink to="/work/$bar/menu" params={{ bar }}>
        {t`Import or export`}
      </ButtonLink>
    </div>
  );
}
