import { t } from "@lingui/core/macro";
import { useNavigate } from "@tanstack/react-router";
import { lazy, Suspense, useState } from "react";
import { StaffPage } from "~/components/staff/staff-page";
import { useIsHome } from "~/lib/bar-kind";
import { useIsOwner } from "~/lib/session";
import { useIsMenuEmpty } from "~/features/shelf/bottles/api";
import { LabelChecks } from "~/features/shelf/bottles/to-check/to-check";
import type { PourSheet } from "~/features/book/recipes/book-sheet";
import { ShelfView } from "./shelf-view";

const BottleSheet = lazy(() => import("~/features/shelf/bottles/bottle-sheet"));
const BottleDrinks = lazy(() => import("~/features/book/recipes/bottle-drinks"));
const NewIngredient = lazy(async () => ({
  default: (await import("~/features/inventory/stock/ingredient-dialog")).NewIngredientDialog,
}));

/** The shelf. A home bar has no Stock page, so the menu here leads to everything that Stock offers a venue. */
export function ShelfPage(props: { bar: string; PourSheet: PourSheet }) {
  const { bar } = props;
  const [isOwner, isHome, isEmpty] = [useIsOwner(bar), useIsHome(bar), useIsMenuEmpty(bar)];
  const [openId, setOpenId] = useState<string | null>(null);
  const [isAdding, setIsAdding] = useState(false);
  const navigate = useNavigate();
  const params = { bar };
  const onDone = () => void navigate({ to: isEmpty ? "/work/$bar/share" : "/work/$bar/drinks", params });
  return (
    <StaffPage
      title={t`Shelf`}
      menu={[
        isOwner && isEmpty && { label: t`Create a drink`, link: { to: "/work/$bar/drinks/new", params } },
        isOwner && isEmpty && { label: t`Import a menu`, link: { to: "/work/$bar/menu", params } },
        { label: t`Shopping list`, link: { to: "/work/$bar/shopping", params } },
        // Owners have the Add tab, which also finds what the bar already has.
        !isOwner && { label: t`New ingredient`, onAction: () => setIsAdding(true) },
        { label: t`Stocktake`, link: { to: "/work/$bar/stocktake", params } },
        { label: t`Stock by date`, link: { to: "/work/$bar/past-stock", params } },
        { label: t`Alerts`, link: { to: "/work/$bar/alerts", params } },
        !isHome && { label: t`View stock`, link: { to: "/work/$bar/stock", params } },
      ]}
    >
      <LabelChecks bar={bar}>
        <ShelfView {...props} onOpen={setOpenId} onDone={onDone} />
        <Suspense>
          {isAdding && <NewIngredient bar={bar} onAdded={setOpenId} onClose={() => setIsAdding(false)} />}
          {openId !== null && (
            <BottleSheet key={openId} bar={bar} ingredientId={openId} onClose={() => setOpenId(null)}>
              <BottleDrinks {...props} ingredientId={openId} />
            </BottleSheet>
          )}
        </Suspense>
      </LabelChecks>
    </StaffPage>
  );
}
