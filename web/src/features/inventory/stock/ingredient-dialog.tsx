import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button, ButtonLink } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { ActionMenu } from "~/components/staff/actions";
import { Corrections } from "~/components/staff/corrections";
import { Form } from "~/components/staff/form";
import { Loaded } from "~/components/staff/section";
import { useBar } from "~/lib/bar";
import { formatQuantity } from "~/lib/quantity";
import { describeShortfall, useStockLevels } from "~/lib/stock-levels";
import { useIsOwner } from "~/lib/session";
import { useCreateIngredient, type Ingredient } from "./api";
import { BatchForm } from "./batch-form";
import { BatchRecipeForm, EarlierStock } from "./batch-recipe-form";
import type { About } from "./ingredient-details";
import { AboutFields } from "./ingredient-fields";
import { IngredientForm } from "./ingredient-form";
import { LEVEL_WORDS, levelOf } from "./level";
import { MergeForm, RemoveForm } from "./merge-forms";
import { BottleCountsAs } from "./links/bottle-counts-as";
import { PouringOrder } from "./links/pouring-order";

type Step = "edit" | "batch" | "recipe" | "merge" | "remove" | "kind";

interface IngredientDialogProps {
  bar: string;
  ingredient: Ingredient;
  firstStep?: Step;
  onClose(): void;
}

export function IngredientDialog({ bar, ingredient, firstStep = "edit", onClose }: IngredientDialogProps) {
  const [step, setStep] = useState(firstStep);
  const isOwner = useIsOwner(bar);
  const place = useBar(bar);
  const { id, name, batch_recipe: recipe } = ingredient;
  const level = useStockLevels(bar).data?.find(({ ingredient_id }) => ingredient_id === id);
  const props = { bar, ingredient, onDone: onClose };
  return (
    <Dialog title={name} onClose={onClose}>
      {step === "recipe" ? (
        <BatchRecipeForm {...props} />
      ) : step === "kind" ? (
        <div className="stack">
          <h3>{t`Counts as`}</h3>
          <BottleCountsAs bar={bar} ingredient={ingredient} />
          <PouringOrder bar={bar} ingredient={ingredient} />
        </div>
      ) : step === "merge" ? (
        <MergeForm {...props} onCancel={() => setStep("edit")} />
      ) : step === "remove" ? (
        <RemoveForm {...props} onCancel={() => setStep("edit")} />
      ) : step === "batch" && recipe ? (
        <BatchForm {...props} recipe={recipe} />
      ) : (
        <div className="stack">
          <p className="number">
            {ingredient.assumed ? LEVEL_WORDS[levelOf(ingredient)]() : describeStock(ingredient)}
          </p>
          {level?.tracked && level.pack?.count === 1 && <Corrections bar={bar} level={level} onDone={onClose} />}
          <div className="cluster">
            {recipe && <Button onClick={() => setStep("batch")}>{t`Make batch`}</Button>}
            <ButtonLink to="/work/$bar/stock/$ingredientId" params={{ bar, ingredientId: id }}>
              {t`Stock history`}
            </ButtonLink>
            {isOwner && <Button onClick={() => setStep("kind")}>{t`Counts as`}</Button>}
            {isOwner && (
              <Button look="quiet" onClick={() => setStep("recipe")}>
                {recipe ? t`Edit batch recipe` : t`Add batch recipe`}
              </Button>
            )}
            <ActionMenu
              actions={[
                isOwner && { label: t`Merge into another ingredient`, onAction: () => setStep("merge") },
                isOwner && { label: t`Remove ingredient`, isDanger: true, onAction: () => setStep("remove") },
              ]}
            />
          </div>
          <EarlierStock bar={bar} ingredient={ingredient} />
          <Loaded query={place} label={t`Loading stock`}>
            {({ currency }) => <IngredientForm {...props} currency={currency} isOwner={isOwner} />}
          </Loaded>
        </div>
      )}
    </Dialog>
  );
}

function describeStock({ tracking, stock }: Ingredient): string {
  if (tracking !== "exact")
    return t`This ingredient isn’t tracked. While it’s out of stock, drinks that need it can’t be ordered.`;
  const [there, promised] = [formatQuantity(stock.on_hand), formatQuantity(stock.reserved)];
  if (stock.shortfall.base > 0) return [t`${there} on hand`, describeShortfall(stock)].join(" · ");
  return stock.reserved.base > 0 ? t`${there} on hand, ${promised} reserved` : t`${there} on hand`;
}

interface NewIngredientProps {
  bar: string;
  onAdded(id: string): void;
  onClose(): void;
}

export function NewIngredientDialog({ bar, onAdded, onClose }: NewIngredientProps) {
  const [typed, setTyped] = useState<About>({ name: "", unit: "ml", tracking: "exact" });
  const create = useCreateIngredient(bar);
  const onSuccess = ({ id }: Ingredient) => {
    onClose();
    onAdded(id);
  };
  return (
    <Dialog title={t`New ingredient`} onClose={onClose}>
      <Form
        submit={t`Add ingredient`}
        status={create}
        onSubmit={() => create.mutate({ ...typed, name: typed.name.trim() }, { onSuccess })}
      >
        <AboutFields typed={typed} error={create.error} onChange={(edits) => setTyped({ ...typed, ...edits })} />
      </Form>
    </Dialog>
  );
}
