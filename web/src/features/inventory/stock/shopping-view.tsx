import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { BatchDueAnswer, PurchaseAnswer } from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { FilterBar, Segments } from "~/components/staff/filter-bar";
import { List, ListRow } from "~/components/staff/list";
import { Hint, Loaded, Section } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Table } from "~/components/staff/table";
import { EmptyState } from "~/components/states";
import { useIsHome } from "~/lib/bar-kind";
import { formatMoney } from "~/lib/money";
import { useIsOwner } from "~/lib/session";
import { useNow } from "~/lib/time";
import { useStockLink } from "./stock-link";
import { useChangeIngredient, useIngredients } from "./api";
import { useIce } from "./ice";
import { IngredientDialog } from "./ingredient-dialog";
import { ShareList } from "./share-list";
import { useTicks } from "./shopping-ticks";
import { describeKnown, describeLasting, isEnoughKnown, nameToBuy } from "./shopping-words";
import { useForecast, useShoppingList } from "./stocktake-api";

const REASONS = { out: () => t`Out`, low: () => t`Low`, runs_out: () => t`Running out` } as const;

/** What to buy, in the packs that it is sold in. A host's ticks go on the shelf, and all others become a delivery. */
export function ShoppingPage({ bar, onShowParty }: { bar: string; onShowParty?: (() => void) | undefined }) {
  const [days, setDays] = useState("7");
  const [isSharing, setIsSharing] = useState(false);
  const list = useShoppingList(bar, Number(days));
  const [isHome, isOwner] = [useIsHome(bar), useIsOwner(bar)];
  const ticks = useTicks(bar, list.data?.items ?? [], isHome && isOwner);
  const { items, lines, isDelivery } = ticks;
  const ice = useIce(bar, list.data?.needs_ice && items.length > 0 ? t`as needed` : null);
  const spans = [3, 7, 14].map(
    (count) => [String(count), plural(count, { one: "Next # day", other: "Next # days" })] as const,
  );
  return (
    <StaffPage
      title={t`Shopping list`}
      back={useStockLink(bar)}
      primary={ticks.button}
      menu={[
        onShowParty && { label: t`View party`, onAction: onShowParty },
        { label: t`Share list`, isDisabled: lines.length === 0, onAction: () => setIsSharing(true) },
        { label: t`Import a delivery`, link: { to: "/work/$bar/import/$kind", params: { bar, kind: "delivery" } } },
      ]}
    >
      <Loaded query={list} label={t`Loading shopping list`}>
        {(found) => (
          <>
            {isEnoughKnown(found) && (
              <FilterBar>
                <Segments label={t`Buy for`} value={days} options={spans} onChange={setDays} />
              </FilterBar>
            )}
            <Hint data-testid="shopping-known">{describeKnown(found)}</Hint>
            {items.length > 0 && !isDelivery && <Hint>{t`Tick an item to put it on the shelf.`}</Hint>}
            {items.length > 0 && <Purchases bar={bar} currency={found.currency} ticks={ticks} />}
            {ice.row}
            {found.to_make.length > 0 && <ToMake bar={bar} due={found.to_make} />}
            {items.length === 0 && found.to_make.length === 0 && (
              <EmptyState
                title={isEnoughKnown(found) ? t`Nothing to buy` : t`Nothing is low or out of stock`}
                action={<ButtonLink to="/work/$bar/stocktake" params={{ bar }}>{t`Count stock`}</ButtonLink>}
              >
                <p>{t`This is based on recorded stock levels. Do a stocktake to check them.`}</p>
              </EmptyState>
            )}
          </>
        )}
      </Loaded>
      {isSharing && <ShareList lines={[...lines, ...ice.lines]} onClose={() => setIsSharing(false)} />}
    </StaffPage>
  );
}

type Ticks = ReturnType<typeof useTicks<PurchaseAnswer>>;

function Purchases({ bar, currency, ticks }: { bar: string; currency: string; ticks: Ticks }) {
  const hours = new Map(useForecast(bar).data?.items.map((item) => [item.ingredient_id, item.hours_to_empty]));
  const now = useNow(60_000);
  const hasCosts = ticks.items.some((item) => item.cost_minor !== null);
  const [ingredients = [], change] = [useIngredients(bar).data, useChangeIngredient(bar)];
  const showReason = (item: PurchaseAnswer) => {
    const ids = new Set([item.ingredient_id, ...item.restocked_ids]);
    const chosen = ingredients.filter(({ id, assumed, is_out }) => assumed && is_out && ids.has(id));
    // An untracked name that is not out would count as in stock.
    const remove = () =>
      Promise.all(chosen.map((ingredient) => change.mutateAsync({ ingredient, tracking: "exact", is_out: false })));
    return chosen.length > 0 ? (
      <Button
        look="quiet"
        aria-label={t`Remove ${{ name: nameToBuy(item) }}`}
        disabled={change.isPending}
        onClick={() => void remove().catch(showFailure)}
      >{t`Remove`}</Button>
    ) : (
      <>
        {REASONS[item.reason]()}
        <Hint>{describeLasting(hours.get(item.ingredient_id), now)}</Hint>
      </>
    );
  };
  return (
    <Table
      caption={t`Shopping list`}
      rows={ticks.items}
      keyOf={({ ingredient_id }) => ingredient_id}
      dataOf={() => ({ "data-testid": "purchase" })}
      columns={[
        { label: t`Buy`, value: (item) => nameToBuy(item), show: ticks.show, ...(hasCosts && { total: t`Total` }) },
        { label: t`Reason`, show: (item) => !ticks.bought.includes(item) && showReason(item) },
        hasCosts && {
          label: t`Cost`,
          value: ({ cost_minor }) => cost_minor,
          show: ({ cost_minor: minor }) => (minor === null ? "–" : formatMoney(minor, currency)),
          total: formatMoney(
            ticks.items.reduce((sum, item) => sum + (item.cost_minor ?? 0), 0),
            currency,
          ),
          isNumeric: true,
        },
      ]}
    />
  );
}

export function ToMake({ bar, due }: { bar: string; due: BatchDueAnswer[] }) {
  const [openId, setOpenId] = useState("");
  const open = useIngredients(bar).data?.find(({ id }) => id === openId);
  return (
    <Section title={t`Batches to make`}>
      <List>
        {due.map(({ ingredient_id: id, name, batches }) => (
          <ListRow
            key={id}
            title={name}
            detail={plural(batches, { one: "# batch", other: "# batches" })}
            end={
              <Button aria-label={t`Open recipe for ${name}`} aria-haspopup="dialog" onClick={() => setOpenId(id)}>
                {t`Open recipe`}
              </Button>
            }
          />
        ))}
      </List>
      {open && <IngredientDialog bar={bar} ingredient={open} firstStep="batch" onClose={() => setOpenId("")} />}
    </Section>
  );
}
