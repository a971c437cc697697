import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button, ButtonLink } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { useIsOwner } from "~/lib/session";
import { AboutForm } from "./about-form";
import { useChangeIngredient, type Ingredient } from "./api";
import { BatchForm } from "./batch-form";
import { BatchRecipeForm, EarlierStock } from "./batch-recipe-form";
import { ContentsForm } from "./contents-form";
import { MovementForm } from "./movement-form";
import { PackForm } from "./pack-form";
import styles from "./stock.module.css";
import { ThresholdForm } from "./threshold-form";

interface IngredientDialogProps {
  bar: string;
  ingredient: Ingredient;
  onClose(): void;
}

export function IngredientDialog({ bar, ingredient, onClose }: IngredientDialogProps) {
  const [opened] = useState(ingredient); // The list goes on following what others do; the forms do not.
  const isCounted = ingredient.tracking === "exact";
  const isOwner = useIsOwner(bar);
  const [isEditingRecipe, setIsEditingRecipe] = useState(false);
  const recipe = ingredient.batch_recipe;
  const editRecipe = isOwner && (
    <Button look="quiet" onClick={() => setIsEditingRecipe(true)}>
      {recipe ? t`Edit batch recipe` : t`Add batch recipe`}
    </Button>
  );
  if (isEditingRecipe) {
    return (
      <Dialog title={ingredient.name} onClose={onClose}>
        <BatchRecipeForm bar={bar} ingredient={ingredient} onDone={onClose} />
      </Dialog>
    );
  }
  return (
    <Dialog title={ingredient.name} onClose={onClose}>
      <div className={styles.forms}>
        {recipe && (
          <>
            <BatchForm bar={bar} ingredient={ingredient} recipe={recipe} onDone={onClose} />
            <EarlierStock bar={bar} ingredient={ingredient} />
            {editRecipe}
            <hr className={styles.rule} />
          </>
        )}
        {isCounted ? (
          <MovementForm bar={bar} ingredient={ingredient} onDone={onClose} />
        ) : (
          <PresenceSwitch bar={bar} ingredient={ingredient} onDone={onClose} />
        )}
        <ButtonLink look="quiet" to="/work/$bar/stock/$ingredientId" params={{ bar, ingredientId: ingredient.id }}>
          {t`Stock history`}
        </ButtonLink>
        {!recipe && editRecipe}
        {isCounted && (
          <>
            <hr className={styles.rule} />
            <ThresholdForm bar={bar} opened={opened} onDone={onClose} />
          </>
        )}
        <hr className={styles.rule} />
        <ContentsForm bar={bar} opened={opened} onDone={onClose} />
        <hr className={styles.rule} />
        <PackForm bar={bar} opened={opened} onDone={onClose} />
        <hr className={styles.rule} />
        {/* What is counted from now on has to be counted: the sheet stays for that. */}
        <AboutForm
          bar={bar}
          opened={opened}
          onDone={({ tracking }) => (tracking === "exact" && !isCounted ? undefined : onClose())}
        />
      </div>
    </Dialog>
  );
}

function PresenceSwitch({ bar, ingredient, onDone }: { bar: string; ingredient: Ingredient; onDone(): void }) {
  const change = useChangeIngredient(bar);
  const toggle = () =>
    change.mutate(
      { ingredient, is_out: !ingredient.is_out },
      {
        onSuccess: () => {
          showToast(
            ingredient.is_out ? t`${ingredient.name} is back in stock.` : t`${ingredient.name} is out of stock.`,
          );
          onDone();
        },
      },
    );
  return (
    <div className={styles.form}>
      <p>{t`This ingredient isn’t tracked. While it’s out of stock, drinks that need it can’t be ordered.`}</p>
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
      <Button look="primary" large wide disabled={change.isPending} onClick={toggle}>
        {ingredient.is_out ? t`Mark in stock` : t`Mark out of stock`}
      </Button>
    </div>
  );
}
