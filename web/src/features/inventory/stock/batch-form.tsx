import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { BatchRecipeAnswer } from "~/client/types.gen";
import { Field } from "~/components/field";
import { FieldRow, Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { Pill } from "~/components/states";
import { showToast } from "~/components/toasts";
import { fieldError } from "~/lib/field-error";
import { formatMoney } from "~/lib/money";
import { formatQuantity, type Quantity } from "~/lib/quantity";
import { useCurrency, useIngredients, type Ingredient } from "./api";
import { useMakeBatch } from "./restocking-api";
import { amountInput, readAmount } from "./typed-amount";

interface BatchFormProps {
  bar: string;
  ingredient: Ingredient;
  recipe: BatchRecipeAnswer;
  onDone(): void;
}

/** Describes a component's shortage, or returns an empty string if there is enough. */
function describeShortage(component: Ingredient | undefined, neededBase: number): string {
  if (component?.tracking !== "exact") return component?.is_out === true ? t`Out` : "";
  const available = formatQuantity(component.stock.available);
  return component.stock.available.base < neededBase ? t`Only ${available} available` : "";
}

/** Shows a batch recipe scaled to the chosen size, and records the batch. */
export function BatchForm({ bar, ingredient, recipe, onDone }: BatchFormProps) {
  const [batches, setBatches] = useState("1");
  const [made, setMade] = useState("");
  const all = useIngredients(bar).data;
  const currency = useCurrency(bar);
  const make = useMakeBatch(bar, ingredient);
  const times = Number(readAmount(batches)) || 0;
  const scaled = ({ amount, unit }: Quantity) => formatQuantity({ amount: String(Number(amount) * times), unit });
  const { unit } = recipe.makes;

  const submit = () => {
    const amount = readAmount(made);
    make.mutate(
      { batches: readAmount(batches), ...(amount !== "" && { made: { amount, unit } }) },
      {
        onSuccess: (movement) => {
          const quantity = formatQuantity(movement);
          showToast(t`${ingredient.name}: ${quantity} added to stock.`);
          onDone();
        },
      },
    );
  };

  const cost =
    recipe.cost_minor === null || currency === undefined
      ? null
      : formatMoney(Math.round(recipe.cost_minor * times), currency);
  return (
    <Form submit={t`Make batch`} status={make} onSubmit={submit}>
      <FieldRow>
        <Field
          label={t`Number of batches`}
          {...amountInput()}
          required
          value={batches}
          error={fieldError(make.error, "/batches")}
          onChange={(event) => setBatches(event.currentTarget.value)}
        />
        <Field
          label={t`Actual yield (${unit})`}
          {...amountInput(unit)}
          placeholder={String(Number((Number(recipe.makes.amount) * times).toFixed(2)))}
          value={made}
          error={fieldError(make.error, "/made/amount")}
          onChange={(event) => setMade(event.currentTarget.value)}
        />
      </FieldRow>
      <List>
        {recipe.lines.map(({ ingredient_id: id, name, quantity }) => {
          const lack = describeShortage(
            all?.find((one) => one.id === id),
            Math.round(quantity.base * times),
          );
          return (
            <ListRow key={id} title={name} badge={lack && <Pill tone="bad">{lack}</Pill>} end={scaled(quantity)} />
          );
        })}
      </List>
      <Hint>
        {cost === null ? t`To see the cost, enter a price for every ingredient, even if it’s 0.` : t`Cost: ${cost}`}
      </Hint>
    </Form>
  );
}
