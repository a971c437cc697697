import { t } from "@lingui/core/macro";
import { Glass } from "~/components/glass";
import { Table, type Sorting } from "~/components/staff/table";
import { usePartyMode } from "~/lib/bar";
import { formatLocale } from "~/lib/language";
import { formatMoney } from "~/lib/money";
import { useIsLeftOut } from "~/lib/party-plan";
import { mayChangeDrink } from "~/lib/permissions";
import type { ListedDrink } from "./api";
import { DrinkActions, DrinkNotes, DrinkTick } from "./drink-parts";
import styles from "./drinks.module.css";
import { useRecipeSummary } from "./editor-api";
import { MenuSwitch, PriceInput } from "./row-controls";
import type { SelectionState } from "./use-selection";

const PICTURE_PX = 36;
const margin = ({ report }: ListedDrink) => report?.margin_minor ?? null;
const price = (one: ListedDrink) => (one.needs_price ? null : one.price_minor);

interface DrinksTableProps {
  bar: string;
  products: readonly ListedDrink[];
  isOwner: boolean;
  selection: SelectionState;
  sorting: Sorting | null;
  onSort(sorting: Sorting): void;
}

export function DrinksTable({ bar, products, isOwner, selection, sorting, onSort }: DrinksTableProps) {
  const isSelecting = selection.ids !== null;
  const isEditable = isOwner && !isSelecting;
  const isPriceEditable = mayChangeDrink("price", isOwner) && !isSelecting;
  const isStatusEditable = mayChangeDrink("status", isOwner) && !isSelecting;
  const isParty = usePartyMode(bar);
  const isLeftOut = useIsLeftOut(bar);
  const summarise = useRecipeSummary(bar);
  const currency = products[0]?.currency ?? "";
  const money = (minor: number | null) => minor !== null && formatMoney(minor, currency);
  const perSize = (name: string, minor: number | null) =>
    minor !== null && (
      <span key={name} className={styles.perSize}>
        <small>{name}</small> {money(minor)}
      </span>
    );
  const Name = isSelecting ? "label" : "span";
  const showName = (one: ListedDrink) => (
    <Name className={styles.drink}>
      {isSelecting && <DrinkTick product={one} selection={selection} />}
      {one.image ? (
        <img src={one.image.small} width={PICTURE_PX} height={PICTURE_PX} loading="lazy" alt="" />
      ) : (
        <Glass name={one.name} ingredients={summarise(one).kinds} sizePx={PICTURE_PX} />
      )}
      <span>
        {one.name} <DrinkNotes bar={bar} product={one} isLeftOut={isLeftOut(one)} />
      </span>
    </Name>
  );
  const showPrice = (one: ListedDrink) => {
    // The field would move every size, so they are edited in the drink's form.
    if (one.sizes) return !one.needs_price && one.sizes.options.map((size) => perSize(size.name, size.price_minor));
    return isPriceEditable ? <PriceInput bar={bar} product={one} /> : money(price(one));
  };
  const showMargin = (one: ListedDrink) =>
    one.report?.sizes?.map((size) => perSize(size.name, size.margin_minor)) ?? money(margin(one));
  const showSwitch = (one: ListedDrink) =>
    one.status !== "archived" && <MenuSwitch bar={bar} product={one} isLeftOut={isLeftOut(one)} />;
  const showActions = (one: ListedDrink) => <DrinkActions bar={bar} product={one} isOwner={isOwner} />;
  return (
    <Table
      data-work
      caption={t`Drinks`}
      rows={products}
      initialSorting={sorting}
      onSort={onSort}
      keyOf={({ id }) => id}
      targetOf={({ id, name }) =>
        isEditable && {
          label: t`Edit ${name}`,
          link: { to: "/work/$bar/drinks/$productId", params: { bar, productId: id } },
        }
      }
      dataOf={({ report }) => ({ "data-testid": "bar-drink", "data-makeable": report?.makeable })}
      columns={[
        { label: t`Drink`, value: ({ name }) => name, show: showName },
        { label: t`Section`, value: ({ section }) => section, isOptional: true },
        {
          label: t`Drinks left`,
          value: ({ servings_left: left }) => left,
          show: ({ servings_left: left }) => left?.toLocaleString(formatLocale()),
          isNumeric: true,
          isOptional: !isParty,
        },
        !isParty && {
          label: t`Margin`,
          value: margin,
          show: showMargin,
          isNumeric: true,
          isOptional: true,
        },
        !isParty && {
          label: isPriceEditable ? t`Price (${currency})` : t`Price`,
          value: price,
          show: showPrice,
          isNumeric: true,
        },
        isStatusEditable && { label: t`On menu`, show: showSwitch, isNumeric: true },
        !isSelecting && { label: t`More actions`, show: showActions, isControl: true },
      ]}
    />
  );
}
