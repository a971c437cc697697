import { t } from "@lingui/core/macro";
import { Hint } from "~/components/staff/section";
import { Table } from "~/components/staff/table";
import { Pill } from "~/components/states";
import { formatLocale } from "~/lib/language";
import { formatQuantity } from "~/lib/quantity";
import { describeShortfall, useStockLevels } from "~/lib/stock-levels";
import { type Ingredient } from "./api";
import { describeIngredient, formatPacks, LEVEL_WORDS, levelOf, levelRatio } from "./level";
import styles from "./stock.module.css";

const URGENCY = { out: 0, low: 1, to_buy: 2, missing: 3, unchecked: 4, fine: 5, uncounted: 6 };
const isTracked = ({ tracking }: Ingredient) => tracking === "exact";

interface StockTableProps {
  bar: string;
  /** Sorted by name. */
  ingredients: readonly Ingredient[];
  onOpen(ingredient: Ingredient): void;
}

/** The ingredients, with those that are out or low first. */
export function StockTable({ bar, ingredients, onOpen }: StockTableProps) {
  const levels = new Map(useStockLevels(bar).data?.map((level) => [level.ingredient_id, level]));
  const drinksLeft = ({ id }: Ingredient) => levels.get(id)?.drinks_left ?? null;
  return (
    <Table
      data-work
      caption={t`Ingredients`}
      rows={ingredients.toSorted((left, right) => URGENCY[levelOf(left)] - URGENCY[levelOf(right)])}
      keyOf={({ id }) => id}
      targetOf={(one) => ({ label: t`Edit ${one.name}`, onAction: () => onOpen(one) })}
      dataOf={(one) => ({ "data-testid": "ingredient", "data-ingredient-id": one.id, "data-level": levelOf(one) })}
      columns={[
        { label: t`Ingredient`, value: ({ name }) => name, show: showName },
        { label: t`Allergens`, show: showContents, isOptional: true },
        {
          label: t`Level`,
          value: (one) => (isTracked(one) ? levelRatio(one) : null),
          show: showGauge,
          isOptional: true,
        },
        {
          label: t({ message: "Available", context: "stock" }),
          value: (one) => (isTracked(one) ? one.stock.available.base : null),
          show: showAvailable,
          isNumeric: true,
        },
        {
          label: t`Drinks left`,
          value: drinksLeft,
          show: (one) => drinksLeft(one)?.toLocaleString(formatLocale()),
          isNumeric: true,
        },
      ]}
    />
  );
}

function showName(one: Ingredient) {
  const level = levelOf(one);
  const tone = level === "out" ? "bad" : "warn";
  return (
    <>
      {one.name} {URGENCY[level] < URGENCY.fine && <Pill tone={tone}>{LEVEL_WORDS[level]()}</Pill>}
      {one.stock.shortfall.base > 0 && <Hint>{describeShortfall(one.stock)}</Hint>}
    </>
  );
}

function showContents(one: Ingredient) {
  return <Hint>{[one.batch_recipe && t`House-made`, describeIngredient(one)].filter(Boolean).join(" · ")}</Hint>;
}

function showGauge(one: Ingredient) {
  return (
    isTracked(one) && (
      <svg
        className={styles.gauge}
        viewBox="0 0 1 1"
        preserveAspectRatio="none"
        role="img"
        aria-label={LEVEL_WORDS[levelOf(one)]()}
      >
        <rect width={levelRatio(one)} height="1" />
      </svg>
    )
  );
}

function showAvailable(one: Ingredient) {
  if (!isTracked(one)) return <Hint>{LEVEL_WORDS.uncounted()}</Hint>;
  return (
    <>
      <span data-testid="available">{formatQuantity(one.stock.available)}</span>
      <Hint>{formatPacks(one)}</Hint>
    </>
  );
}
