import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { Field, Select } from "~/components/field";
import { FieldRow } from "~/components/staff/form";
import { Section } from "~/components/staff/section";
import { fieldError } from "~/lib/field-error";
import type { Ingredient } from "./api";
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
  /** The JSON pointer to the request object that holds the amount and the unit. */
  pointer: string;
  error: unknown;
  onChange(change: { amount?: string; unit?: string }): void;
  children?: ReactNode;
}

/** An amount in any unit that the ingredient converts to. */
export function AmountFields(props: AmountFieldsProps) {
  const { ingredient, label, amount, unit, isRequired, pointer, error, onChange, children } = props;
  const units = new Set([
    ingredient.pack?.unit ?? ingredient.unit,
    ingredient.unit,
    ...ingredient.conversions.map((conversion) => conversion.unit),
    ...(COMMON_UNITS[ingredient.stock.on_hand.base_unit] ?? []),
    unit,
  ]);
  const messages = ["amount", "unit", "ingredient_id"].map((field) => fieldError(error, `${pointer}/${field}`));
  return (
    <FieldRow>
      <Field
        label={label}
        {...amountInput(unit)}
        required={isRequired}
        placeholder={isRequired ? undefined : t`Optional`}
        value={amount}
        error={messages.find(Boolean)}
        onChange={(event) => onChange({ amount: event.currentTarget.value })}
      />
      <Select
        label={t`Unit`}
        value={unit}
        options={[...units].map((one) => [one, one])}
        onChange={(chosen) => onChange({ unit: chosen })}
      />
      {children}
    </FieldRow>
  );
}

/** One ingredient of a delivery or a recipe. */
export function IngredientLine({ name, onRemove, children }: { name: string; onRemove(): void; children: ReactNode }) {
  return (
    <Section
      title={name}
      role="group"
      action={
        <Button look="quiet" aria-label={t`Remove ${name}`} onClick={onRemove}>
          {t`Remove`}
        </Button>
      }
    >
      {children}
    </Section>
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
