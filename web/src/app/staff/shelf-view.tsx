import { t } from "@lingui/core/macro";
import { lazy, Suspense } from "react";
import type { ShelfAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Segments } from "~/components/staff/filter-bar";
import { FormFooter } from "~/components/staff/form";
import { Loaded } from "~/components/staff/section";
import { useIsOwner } from "~/lib/session";
import { useDescribeAddition } from "~/lib/shelf-additions";
import { isOnShelf, useLastStockLevels, useStockLevels, type Level } from "~/lib/stock-levels";
import { usePageState } from "~/lib/use-page-state";
import stockStyles from "~/features/inventory/stock/stock.module.css";
import { ToCheck } from "~/features/shelf/bottles/to-check/to-check";
import { AddDrinks, unlistedOf } from "~/features/book/recipes/add-drinks";
import { useShelf } from "~/features/shelf/bottles/api";
import { Bottles } from "~/features/shelf/bottles/bottles";
import { bottleOf, type Kind } from "~/features/inventory/stock/kinds/groups";
import type { PourSheet } from "~/features/book/recipes/book-sheet";
import { useSentDrafts } from "~/features/book/recipes/note-drafts";
import styles from "~/features/shelf/bottles/shelf.module.css";
import { useAdditions } from "~/features/shelf/bottles/use-additions";

const ShelfKinds = lazy(() => import("~/features/shelf/bottles/shelf-kinds"));
const Purchases = lazy(() => import("~/features/book/recipes/purchases"));
const RecipeBook = lazy(() => import("~/features/book/recipes/recipe-book"));

type Tab = "bottles" | "add" | "recipes" | "purchases";

interface ShelfViewProps {
  bar: string;
  PourSheet: PourSheet;
  onOpen(ingredientId: string): void;
  /** Called once all new classics are on the menu. */
  onDone(): void;
}

/** The bar's bottles and its recipe book. Owners also add bottles, and put the classics that they make on the menu. */
export function ShelfView(props: ShelfViewProps) {
  const isOwner = useIsOwner(props.bar);
  const library = useShelf(props.bar);
  useSentDrafts();
  const label = t`Loading menu and stock`;
  return (
    <Loaded query={useLastStockLevels(props.bar)} label={label}>
      {(levels) =>
        isOwner ? (
          <Loaded query={library} label={label}>
            {(shelf) => <Tabs {...props} levels={levels.filter(isOnShelf)} shelf={shelf} />}
          </Loaded>
        ) : (
          <Tabs {...props} levels={levels.filter(isOnShelf)} shelf={null} />
        )
      }
    </Loaded>
  );
}

/** Refetches the levels after each order. The other tabs do not show them. */
function FollowLevels({ bar }: { bar: string }) {
  useStockLevels(bar);
  return null;
}

function Tabs({
  bar,
  levels,
  shelf,
  PourSheet,
  onOpen,
  onDone,
}: ShelfViewProps & { levels: Level[]; shelf: ShelfAnswer | null }) {
  const startsAdding = shelf !== null && (levels.length === 0 || location.hash === "#add");
  const [tab, setTab] = usePageState<Tab>("shelf tab", startsAdding ? "add" : "bottles");
  const kinds = shelf?.kinds ?? [];
  const additions = useAdditions(bar);
  const { last, undo, pending } = additions;
  const describe = useDescribeAddition(bar);
  const choose = (kind: Kind, ownName?: string, barcode?: string) => {
    if (ownName !== undefined) return additions.add({ kind: kind.id, name: ownName }, barcode);
    const shown = bottleOf(kind, kinds, levels);
    additions.add({ kind: kind.id, ingredient_id: shown?.ingredient_id ?? null }, barcode);
  };
  const tabs: [Tab, string][] = [
    ["bottles", t`Bottles`],
    ["add", t`Add`],
    ["recipes", t`Recipes`],
    ["purchases", t`One away`],
  ];
  const isForAdding = (which: Tab) => which === "add" || which === "purchases";
  return (
    <>
      <div className={styles.tabs}>
        <Segments
          label={t`Show`}
          value={tab}
          onChange={setTab}
          options={tabs.filter(([which]) => shelf !== null || !isForAdding(which))}
        />
      </div>
      <ToCheck bar={bar} isOnlyIfHidden={tab !== "bottles"} />
      {(tab === "bottles" || tab === "add") && <FollowLevels bar={bar} />}
      {tab === "bottles" && <Bottles bar={bar} levels={levels} kinds={kinds} onOpen={onOpen} />}
      <Suspense>
        {tab === "add" && <ShelfKinds {...{ bar, kinds, levels, additions }} onChoose={choose} />}
        {tab === "recipes" && <RecipeBook {...{ bar, shelf, PourSheet, onDone }} />}
        {shelf !== null && tab === "purchases" && <Purchases {...{ bar, shelf, additions }} onChoose={choose} />}
      </Suspense>
      {shelf !== null && isForAdding(tab) && (
        <FormFooter isPinned>
          {/* A toast would cover the next bottle to tap. */}
          <div className={styles.result}>
            <div className={stockStyles.saved}>
              <span role="status">{last ? describe(last) : t`Tap what you have. Each counts as one full bottle.`}</span>
              {last !== undefined && (
                <Button
                  look="quiet"
                  disabled={undo.isPending || pending.length > 0}
                  onClick={() => undo.mutate(last)}
                >{t`Undo`}</Button>
              )}
            </div>
          </div>
          <AddDrinks
            bar={bar}
            classics={unlistedOf(shelf)}
            isDisabled={pending.length > 0 || undo.isPending}
            onDone={onDone}
          />
        </FormFooter>
      )}
    </>
  );
}
