import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { MovementsView } from "~/features/stock/movements-view";
import { PastView } from "~/features/stock/past-view";
import { ShoppingView } from "~/features/stock/shopping-view";
import { StockView } from "~/features/stock/stock-view";
import { StocktakeView } from "~/features/stock/stocktake-view";

const route = getRouteApi("/work/$bar");
const movementsRoute = getRouteApi("/work/$bar/stock/$ingredientId");

export function StockRoute() {
  const { bar } = route.useParams();
  const params = { bar };
  const actions = (
    <nav aria-label={t`Stock`} className="cluster">
      <ButtonLink to="/work/$bar/stocktake" params={params}>
        {t`Stocktake`}
      </ButtonLink>
      <ButtonLink to="/work/$bar/shopping" params={params}>
        {t`Shopping list`}
      </ButtonLink>
      <ButtonLink to="/work/$bar/past-stock" params={params}>
        {t`Stock by date`}
      </ButtonLink>
    </nav>
  );
  return (
    <Page title={t`Stock`} width="middle" actions={actions}>
      <StockView bar={bar} />
    </Page>
  );
}

export function MovementsRoute() {
  const { bar, ingredientId } = movementsRoute.useParams();
  return (
    <Page title={t`Stock history`} width="middle" actions={<ToStock bar={bar} />}>
      <MovementsView bar={bar} ingredientId={ingredientId} />
    </Page>
  );
}

export function StocktakeRoute() {
  const { bar } = route.useParams();
  return (
    <Page title={t`Stocktake`} width="middle" actions={<WithImport bar={bar} kind="stocktake" />}>
      <StocktakeView bar={bar} />
    </Page>
  );
}

export function ShoppingRoute() {
  const { bar } = route.useParams();
  return (
    <Page title={t`Shopping list`} width="middle" actions={<WithImport bar={bar} kind="delivery" />}>
      <ShoppingView bar={bar} />
    </Page>
  );
}

export function PastStockRoute() {
  const { bar } = route.useParams();
  return (
    <Page title={t`Stock by date`} width="middle" actions={<ToStock bar={bar} />}>
      <PastView bar={bar} />
    </Page>
  );
}

function WithImport({ bar, kind }: { bar: string; kind: "stocktake" | "delivery" }) {
  return (
    <div className="cluster">
      <ButtonLink to="/work/$bar/import/$kind" params={{ bar, kind }}>
        {kind === "stocktake" ? t`Import a stocktake` : t`Import a delivery`}
      </ButtonLink>
      <ToStock bar={bar} />
    </div>
  );
}

function ToStock({ bar }: { bar: string }) {
  return (
    <ButtonLink to="/work/$bar/stock" params={{ bar }}>
      {t`Back to stock`}
    </ButtonLink>
  );
}
