import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { Field, Select } from "~/components/field";
import type { ApiProblem } from "~/lib/problem";
import type { Ingredient } from "./api";
import styles from "./restocking.module.css";
import { amountInput } from "./typed-amount";

const COMMON_UNITS: Readonly<Record<string, readonly string[]>> = {
  ul: ["ml", "cl", "l", "oz"],
  mg: ["g", "kg"],
  mpc: ["piece"],
};

interface AmountFieldsProps {
  ingredient: Ingredient;
  label: string;
  amount: string;
  unit: string;
  isRequired: boolean;
  /** Of the object in the request that holds the two. */
  pointer: string;
  problem: ApiProblem | undefined;
  onChange(change: { amount?: string; unit?: string }): void;
  children?: ReactNode;
}

/** An amount in any unit that the ingredient converts to. */
export function AmountFields(props: AmountFieldsProps) {
  const { ingredient, label, amount, unit, isRequired, pointer, problem, onChange, children } = props;
  const units = new Set([
    ingredient.pack?.unit ?? ingredient.unit,
    ingredient.unit,
    ...ingredient.conversions.map((conversion) => conversion.unit),
    ...(COMMON_UNITS[ingredient.stock.on_hand.base_unit] ?? []),
    unit,
  ]);
  const error = ["amount", "unit", "ingredient_id"].map((field) => problem?.messageAt(`${pointer}/${field}`));
  return (
    <div className={styles.fields}>
      <Field
        label={label}
        {...amountInput(unit)}
        required={isRequired}
        placeholder={isRequired ? undefined : t`Optional`}
        value={amount}
        error={error.find(Boolean)}
        onChange={(event) => onChange({ amount: event.currentTarget.value })}
      />
      <Select
        label={t`Unit`}
        value={unit}
        options={[...units].map((one) => [one, one])}
        onChange={(chosen) => onChange({ unit: chosen })}
      />
      {children}
    </div>
  );
}

/** One ingredient of a delivery or a recipe. */
export function IngredientLine({ name, onRemove, children }: { name: string; onRemove(): void; children: ReactNode }) {
  return (
    <div role="group" aria-label={name} className={styles.line}>
      <div className={styles.spread}>
        <strong>{name}</strong>
        <Button look="quiet" aria-label={t`Remove ${name}`} onClick={onRemove}>
          {t`Remove`}
        </Button>
      </div>
      {children}
    </div>
  );
}

export function AddIngredient({ choices, onAdd }: { choices: Ingredient[]; onAdd(ingredient: Ingredient): void }) {
  if (choices.length === 0) return null;
  return (
    <Select
      label={t`Add ingredient`}
      value=""
      options={[["", t`Choose an ingredient`], ...choices.map(({ id, name }) => [id, name] as const)]}
      onChange={(id) => choices.filter((one) => one.id === id).forEach(onAdd)}
    />
  );
}
