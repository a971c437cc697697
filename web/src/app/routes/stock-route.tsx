import { t } from "@lingui/core/macro";
import { useLocation, useNavigate } from "@tanstack/react-router";
import { Redirect } from "~/components/redirect";
import { Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { MovementsView } from "~/features/inventory/stock/movements-view";
import { PartyPage } from "~/features/book/recipes/party-view";
import { PastView } from "~/features/inventory/stock/past-view";
import { ShoppingPage } from "~/features/inventory/stock/shopping-view";
import { StockPage } from "~/features/inventory/stock/stock-view";
import { StocktakeView } from "~/features/inventory/stock/stocktake-view";
import { ToCheck } from "~/features/shelf/bottles/to-check/to-check";
import { MenuCardButton } from "~/features/bars/tables/menu-card";
import { useIsHome } from "~/lib/bar-kind";
import { isPlanned, PARTY_LIST_HASH, usePartyPlan } from "~/lib/party-plan";
import { useStockLink } from "~/features/inventory/stock/stock-link";

/** A home bar keeps its stock on the shelf, so every link to Stock leads there. */
export function StockRoute({ bar }: { bar: string }) {
  if (useIsHome(bar)) return <Redirect to="/work/$bar/classics" params={{ bar }} />;
  return <StockPage bar={bar} notice={<ToCheck bar={bar} />} />;
}

export function MovementsRoute({ bar, ingredientId }: { bar: string; ingredientId: string }) {
  return (
    <StaffPage title={t`Stock history`} back={useStockLink(bar)}>
      <MovementsView bar={bar} ingredientId={ingredientId} />
    </StaffPage>
  );
}

export function StocktakeRoute({ bar }: { bar: string }) {
  const link = { to: "/work/$bar/import/$kind", params: { bar, kind: "stocktake" } } as const;
  return (
    <StaffPage title={t`Stocktake`} back={useStockLink(bar)} menu={[{ label: t`Import a stocktake`, link }]}>
      <StocktakeView bar={bar} />
    </StaffPage>
  );
}

/** Shows what to buy now, or the party's list if the address asks for it. */
export function ShoppingRoute({ bar }: { bar: string }) {
  const query = usePartyPlan(bar);
  const wantsParty = useLocation({ select: ({ hash }) => hash === PARTY_LIST_HASH });
  const navigate = useNavigate();
  const show = (hash: string) => void navigate({ to: "/work/$bar/shopping", params: { bar }, hash });
  const back = useStockLink(bar);
  const plan = query.data;
  if (!wantsParty)
    return <ShoppingPage bar={bar} onShowParty={isPlanned(plan) ? () => show(PARTY_LIST_HASH) : undefined} />;
  // The plan decides which page this is, so the title must not name one before the plan has loaded.
  if (plan === undefined)
    return (
      <StaffPage title={query.isError ? t`Shopping list` : t`Loading`} back={back}>
        <Loaded query={query} label={t`Loading shopping list`}>
          {() => null}
        </Loaded>
      </StaffPage>
    );
  if (!isPlanned(plan)) return <ShoppingPage bar={bar} />;
  const card = <MenuCardButton bar={bar} productIds={plan.product_ids} />;
  const notice = <ToCheck bar={bar} isOnlyIfHidden />;
  return <PartyPage {...{ bar, plan, card, notice }} onShowRestocking={() => show("")} />;
}

export function PastStockRoute({ bar }: { bar: string }) {
  return (
    <StaffPage title={t`Stock by date`} back={useStockLink(bar)}>
      <PastView bar={bar} />
    </StaffPage>
  );
}
