import { t } from "@lingui/core/macro";
import { Glass } from "~/components/glass";
import { ActionMenu } from "~/components/staff/actions";
import { Hint } from "~/components/staff/section";
import { Table, type Sorting } from "~/components/staff/table";
import { Pill } from "~/components/states";
import { showToast } from "~/components/toasts";
import { usePartyMode } from "~/lib/bar";
import { formatLocale } from "~/lib/language";
import { joinNames } from "~/lib/lists";
import { formatMoney } from "~/lib/money";
import { usePartyPlan } from "~/lib/party-plan";
import { mayChangeDrink } from "~/lib/permissions";
import { describeError } from "~/lib/problem";
import { useChangeDrink, type Product, type Report } from "./api";
import styles from "./drinks.module.css";
import { useIngredientNames, useKindNames } from "./editor-api";
import { MenuSwitch, PriceInput } from "./row-controls";
import { KIND_PREFIX } from "./typed";
import type { SelectionState } from "./use-selection";

const PICTURE_PX = 36;
const price = (one: Product) => (one.needs_price ? null : one.price_minor);
const onError = (error: unknown) => showToast(describeError(error), { isBad: true });

interface DrinksTableProps {
  bar: string;
  products: readonly Product[];
  report: Report;
  isOwner: boolean;
  selection: SelectionState;
  sorting: Sorting | null;
  onSort(sorting: Sorting): void;
}

export function DrinksTable({ bar, products, report, isOwner, selection, sorting, onSort }: DrinksTableProps) {
  const isSelecting = selection.ids !== null;
  const isEditable = isOwner && !isSelecting;
  const isPriceEditable = mayChangeDrink("price", isOwner) && !isSelecting;
  const isStatusEditable = mayChangeDrink("status", isOwner) && !isSelecting;
  const isParty = usePartyMode(bar);
  const party = usePartyPlan(bar).data;
  const names = useIngredientNames(bar);
  const reports = new Map(report.products.map((one) => [one.product_id, one]));
  const margin = ({ id }: Product) => reports.get(id)?.margin_minor ?? null;
  const money = (minor: number | null) => minor !== null && formatMoney(minor, report.currency);
  const isLeftOut = ({ id }: Product) => party?.is_menu_on === true && !party.product_ids.includes(id);
  const showName = (one: Product) => (
    <DrinkName
      bar={bar}
      product={one}
      selection={selection}
      isLeftOut={isLeftOut(one)}
      report={reports.get(one.id)}
      ingredients={one.recipe.flatMap(({ ingredient_id: id }) => names?.get(id) ?? [])}
    />
  );
  const { currency } = report;
  const showPrice = (one: Product) => (isPriceEditable ? <PriceInput bar={bar} product={one} /> : money(price(one)));
  const showSwitch = (one: Product) =>
    one.status !== "archived" && <MenuSwitch bar={bar} product={one} isLeftOut={isLeftOut(one)} />;
  const showActions = (one: Product) => <DrinkActions bar={bar} product={one} isOwner={isOwner} />;
  return (
    <Table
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
      dataOf={({ id }) => ({ "data-testid": "bar-drink", "data-makeable": reports.get(id)?.makeable })}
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
          show: (one) => money(margin(one)),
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

interface DrinkNameProps {
  bar: string;
  product: Product;
  report: Report["products"][number] | undefined;
  ingredients: string[];
  isLeftOut: boolean;
  selection: SelectionState;
}

function DrinkName({ bar, product, report, ingredients, isLeftOut, selection }: DrinkNameProps) {
  const { id, name, image, status, choice_groups: groups = [] } = product;
  const untracked = joinNames((product.unfinished_lines ?? []).map(({ ingredient }) => ingredient));
  const Wrapper = selection.ids ? "label" : "span";
  return (
    <Wrapper className={styles.drink}>
      {selection.ids && (
        <input
          type="checkbox"
          className={styles.tick}
          data-row-target
          aria-label={name}
          checked={selection.ids.has(id)}
          onChange={(event) => selection.set([id], event.currentTarget.checked)}
        />
      )}
      {image ? (
        <img src={image.small} width={PICTURE_PX} height={PICTURE_PX} loading="lazy" alt="" />
      ) : (
        <Glass name={name} ingredients={ingredients} sizePx={PICTURE_PX} />
      )}
      <span>
        {name} {status === "hidden" && <Pill tone="plain">{t`Hidden`}</Pill>}{" "}
        {product.unfinished_lines && <Pill tone="warn">{t`Recipe to finish`}</Pill>}{" "}
        {product.eighty_sixed && <Pill tone="bad">{t`Sold out`}</Pill>}
        {product.needs_price && <Hint>{t`Hidden from guests until you set a price.`}</Hint>}
        {untracked !== "" && <Hint>{t`Not tracked: ${untracked}`}</Hint>}
        {isLeftOut && <Hint>{t`Not at this party`}</Hint>}
        {groups.length > 0 && <Hint>{joinNames(groups)}</Hint>}
        {!!report?.missing.length && <Missing bar={bar} product={product} report={report} />}
      </span>
    </Wrapper>
  );
}

function DrinkActions({ bar, product, isOwner }: { bar: string; product: Product; isOwner: boolean }) {
  const change = useChangeDrink(bar);
  const { id, name, eighty_sixed: isOff, status } = product;
  const params = { bar, productId: id };
  const isArchived = status === "archived";
  return (
    <ActionMenu
      name={name}
      actions={[
        mayChangeDrink("eighty_sixed", isOwner) &&
          !isArchived &&
          !product.needs_price && {
            label: isOff ? t`Mark available` : t`Mark sold out`,
            isDisabled: change.isPending,
            onAction: () => change.mutate({ product, change: { eighty_sixed: !isOff } }, { onError }),
          },
        mayChangeDrink("status", isOwner) &&
          isArchived && {
            label: t`Restore`,
            isDisabled: change.isPending,
            onAction: () => change.mutate({ product, change: { status: "active" } }, { onError }),
          },
        isOwner && { label: t`Edit`, link: { to: "/work/$bar/drinks/$productId", params } },
        isOwner && { label: t`Modifiers`, link: { to: "/work/$bar/drinks/$productId/choices", params } },
      ]}
    />
  );
}

/** Names what the drink lacks: the kind, if any brand of it will do. */
function Missing({ bar, product, report }: { bar: string; product: Product; report: Report["products"][number] }) {
  const { missing, stand_ins: standIns } = report;
  const kinds = useKindNames(bar, ({ name }) => name).data;
  const instead = new Map(standIns.map((one) => [one.missing.ingredient_id, one.instead.name]));
  const names = missing.map(({ ingredient_id: id, name: bottle }) => {
    const kind = product.recipe.find((line) => (line.next_ingredient_id ?? line.ingredient_id) === id)?.kind ?? "";
    const name = kinds?.get(KIND_PREFIX + kind) ?? bottle;
    const other = instead.get(id);
    return other === undefined ? name : t`${name} (or ${other})`;
  });
  return <Hint>{t`Out of ${joinNames(names)}`}</Hint>;
}
