import { t } from "@lingui/core/macro";
import type { ProductReportAnswer } from "~/client/types.gen";
import { ActionMenu } from "~/components/staff/actions";
import { showFailure } from "~/components/staff/failure-toast";
import { Hint } from "~/components/staff/section";
import { Pill } from "~/components/states";
import { useKinds } from "~/lib/kinds";
import { joinNames } from "~/lib/lists";
import { mayChangeDrink } from "~/lib/permissions";
import { describeServingHours } from "~/lib/serving-hours";
import { useChangeDrink, type ListedDrink, type Product } from "./api";
import styles from "./drinks.module.css";
import { describeMove, describeReason } from "./moved-drinks";
import type { SelectionState } from "./use-selection";

/** The parts of a drink's row that a venue's table and a home bar's list share. */

export function DrinkTick({ product: { id, name }, selection }: { product: Product; selection: SelectionState }) {
  return (
    <input
      type="checkbox"
      className={styles.tick}
      data-row-target
      aria-label={name}
      checked={selection.ids?.has(id) === true}
      onChange={(event) => selection.set([id], event.currentTarget.checked)}
    />
  );
}

export function DrinkNotes({ bar, product, isLeftOut }: { bar: string; product: ListedDrink; isLeftOut: boolean }) {
  const { status, sizes, report, moved } = product;
  const groups = product.choice_groups?.filter((name) => name !== sizes?.name) ?? [];
  const untracked = joinNames((product.unfinished_lines ?? []).map(({ ingredient }) => ingredient));
  return (
    <>
      {status === "hidden" && <Pill tone="plain">{t`Hidden`}</Pill>}{" "}
      {product.unfinished_lines && <Pill tone="warn">{t`Recipe to finish`}</Pill>}{" "}
      {product.eighty_sixed && <Pill tone="bad">{t`Sold out`}</Pill>}
      {product.needs_price && <Hint>{t`Hidden from guests until you set a price.`}</Hint>}
      {untracked !== "" && <Hint>{t`Not tracked: ${untracked}`}</Hint>}
      {product.hours.length > 0 && <Hint>{describeServingHours(product.hours)}</Hint>}
      {moved && (
        <Hint>
          {describeMove(product, moved)} {describeReason(moved)}
        </Hint>
      )}
      {isLeftOut && <Hint>{t`Not at this party`}</Hint>}
      {groups.length > 0 && <Hint>{joinNames(groups)}</Hint>}
      {!!report?.missing.length && <Missing bar={bar} product={product} report={report} />}
    </>
  );
}

export function DrinkActions({ bar, product, isOwner }: { bar: string; product: Product; isOwner: boolean }) {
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
            onAction: () => change.mutate({ product, change: { eighty_sixed: !isOff } }, { onError: showFailure }),
          },
        mayChangeDrink("status", isOwner) &&
          isArchived && {
            label: t`Restore`,
            isDisabled: change.isPending,
            onAction: () => change.mutate({ product, change: { status: "active" } }, { onError: showFailure }),
          },
        isOwner && { label: t`Edit`, link: { to: "/work/$bar/drinks/$productId", params } },
        isOwner && { label: t`Modifiers`, link: { to: "/work/$bar/drinks/$productId/choices", params } },
      ]}
    />
  );
}

/** Names what the drink lacks: the kind, if any brand of it will do. */
function Missing({ bar, product, report }: { bar: string; product: Product; report: ProductReportAnswer }) {
  const { missing, stand_ins: substitutes } = report;
  const kinds = useKinds(bar).data?.kinds.filter(({ bottles }) => bottles.length > 0);
  const instead = new Map(substitutes.map((one) => [one.missing.ingredient_id, one.instead.name]));
  const names = missing.map(({ ingredient_id: id, name: bottle }) => {
    const kind = product.recipe.find((line) => (line.next_ingredient_id ?? line.ingredient_id) === id)?.kind ?? "";
    const name = kinds?.find((known) => known.id === kind)?.name ?? bottle;
    const other = instead.get(id);
    return other === undefined ? name : t`${name} (or ${other})`;
  });
  return (
    <Hint>
      <strong>{t`Out of ${joinNames(names)}`}</strong>
    </Hint>
  );
}
