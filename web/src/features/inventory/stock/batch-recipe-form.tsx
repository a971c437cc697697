import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { BatchRecipeRequest } from "~/client/types.gen";
import { ConfirmButton } from "~/components/confirm-button";
import { Check, Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { joinNames } from "~/lib/lists";
import { useIngredients, type Ingredient } from "./api";
import { AddIngredient, AmountFields, IngredientLine } from "./ingredient-lines";
import { useSaveBatchRecipe } from "./restocking-api";
import { readAmount } from "./typed-amount";

const LINES_MAX = 20; // This matches the API's limit.

/** Edits a house-made ingredient's recipe. Only owners can, because the recipe determines its allergens. */
export function BatchRecipeForm({ bar, ingredient, onDone }: { bar: string; ingredient: Ingredient; onDone(): void }) {
  const [opened] = useState(ingredient); // Its version detects a concurrent edit on saving.
  const recipe = opened.batch_recipe;
  const all = useIngredients(bar).data ?? [];
  const [makes, setMakes] = useState({ amount: recipe?.makes.amount ?? "", unit: recipe?.makes.unit ?? opened.unit });
  const [lines, setLines] = useState(() =>
    (recipe?.lines ?? []).map(({ ingredient_id, quantity: { amount, unit } }) => ({ ingredient_id, amount, unit })),
  );
  const [appliesToStock, setAppliesToStock] = useState(false);
  const save = useSaveBatchRecipe(bar, opened);
  const hasStock = ingredient.tracking === "exact" ? ingredient.stock.on_hand.base > 0 : !ingredient.is_out;
  const edit = (next: typeof lines) => {
    save.reset(); // Its errors name lines by their position.
    setLines(next);
  };

  const send = (body: BatchRecipeRequest | null) =>
    save.mutate(body, {
      onSuccess: (saved) => {
        showToast(t`${saved.name}: saved.`);
        onDone();
      },
    });
  const submit = () => {
    send({
      makes: { ...makes, amount: readAmount(makes.amount) },
      lines: lines.map((line) => ({ ...line, amount: readAmount(line.amount) })),
      applies_to_stock: appliesToStock,
    });
  };

  const remove = recipe !== null && (
    <ConfirmButton
      label={t`Remove recipe`}
      question={t`Remove this recipe?`}
      answer={t`Remove recipe`}
      disabled={save.isPending}
      onConfirm={() => send(null)}
    >
      {t`The ingredient and its stock stay. You’ll need to declare its allergens and ABV yourself.`}
    </ConfirmButton>
  );
  return (
    <Form submit={t`Save recipe`} status={save} isDisabled={lines.length === 0} actions={remove} onSubmit={submit}>
      <AmountFields
        ingredient={opened}
        label={t`One batch makes`}
        {...makes}
        isRequired
        pointer="/makes"
        error={save.error}
        onChange={(changed) => setMakes({ ...makes, ...changed })}
      />
      {lines.map((line, at) => {
        const component = all.find(({ id }) => id === line.ingredient_id);
        if (component === undefined) return null;
        return (
          <IngredientLine key={component.id} name={component.name} onRemove={() => edit(lines.toSpliced(at, 1))}>
            <AmountFields
              ingredient={component}
              label={t`Quantity`}
              amount={line.amount}
              unit={line.unit}
              isRequired
              pointer={`/lines/${at}`}
              error={save.error}
              onChange={(changed) => edit(lines.with(at, { ...line, ...changed }))}
            />
          </IngredientLine>
        );
      })}
      {lines.length < LINES_MAX && (
        <AddIngredient
          choices={all.filter(({ id }) => id !== opened.id && !lines.some((line) => line.ingredient_id === id))}
          onAdd={({ id, unit }) => edit([...lines, { ingredient_id: id, amount: "", unit }])}
        />
      )}
      {(hasStock || recipe !== null) && (
        <Check checked={appliesToStock} onChange={() => setAppliesToStock(!appliesToStock)}>
          {t`All stock on hand was made with this recipe`}
          <Hint>
            {t`Otherwise, the allergens and ABV of the stock on hand still apply until it’s used up and you make a new batch.`}
          </Hint>
        </Check>
      )}
    </Form>
  );
}

/** Explains that stock made with an earlier recipe can add allergens to the label. */
export function EarlierStock({ bar, ingredient }: { bar: string; ingredient: Ingredient }) {
  const earlier = ingredient.batch_recipe?.earlier_ingredient_ids ?? [];
  const others = (useIngredients(bar).data ?? []).filter(({ id }) => id !== ingredient.id && earlier.includes(id));
  const names = joinNames(others.map(({ name }) => name));
  return (
    <>
      {others.length > 0 && <Notice tone="warn">{t`Earlier batches may still contain ${names}.`}</Notice>}
      {earlier.includes(ingredient.id) && (
        <Notice tone="warn">{t`Some stock is older than this recipe and needs its own allergen declaration.`}</Notice>
      )}
    </>
  );
}
