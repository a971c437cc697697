import { t } from "@lingui/core/macro";
import { useState } from "react";
import { BothNames } from "~/components/both-names";
import { Button } from "~/components/button";
import { Chip, Chips } from "~/components/chips";
import { Dialog } from "~/components/dialog";
import styles from "~/components/staff/recipe-card.module.css";
import { Hint, Loaded } from "~/components/staff/section";
import { UnitChoice } from "~/components/staff/unit-choice";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { showFailure } from "~/components/staff/failure-toast";
import { describeChoices, withChoices } from "~/lib/choices";
import type { OrderNames } from "~/lib/order-names";
import { describeContents } from "~/lib/label";
import { mayChangeDrink } from "~/lib/permissions";
import { useRecipeUnit } from "~/lib/recipe-unit";
import { useIsOwner } from "~/lib/session";
import { describeSubstitutions } from "~/lib/substitutions";
import type { Order } from "./api";
import { useRecipes, useSellOut, type Product, type Recipes } from "~/lib/recipes";
import { scaledRecipe, unfinishedLines, withNotes } from "~/lib/scaled-recipe";

export type RecipeLine = Pick<
  Order["lines"][number],
  "product_id" | "name" | "quantity" | "note" | "substitutions" | "choices" | "recipe" | "label"
> & {
  /** The line sums several orders, whose substitutes, and therefore allergens, may differ. */
  isTotal?: boolean;
};

export interface OpenRecipe {
  /** The lines of the order or batch. */
  lines: readonly RecipeLine[];
  /** The index of the line that is shown first. */
  first: number;
}

interface RecipeDialogProps extends OpenRecipe {
  bar: string;
  names: OrderNames;
  onClose(): void;
}

/** Shows a drink's recipe, scaled to the ordered quantity, with buttons for the order's other drinks. */
export function RecipeDialog({ bar, names, lines, first, onClose }: RecipeDialogProps) {
  const [shown, setShown] = useState(first);
  const recipes = useRecipes(bar);
  const line = lines[shown];
  if (line === undefined) return null;
  const { quantity, note, substitutions } = line;
  const { text: name, own } = names.drink(line.product_id, line.name);
  const notes = [describeChoices(line.choices, names), note, describeSubstitutions(substitutions, quantity, names)];
  const nameLine = (other: RecipeLine) =>
    `${other.quantity} × ${withChoices(names.drink(other.product_id, other.name).text, other.choices, names)}`;
  const show = (loaded: Recipes) => {
    const product = loaded.products.get(line.product_id);
    if (product === undefined) return <Notice tone="warn">{t`This drink is no longer on the menu.`}</Notice>;
    const recipe = withNotes(line.recipe ?? product.recipe, product.recipe);
    return (
      <>
        <Recipe product={{ ...product, recipe }} quantity={quantity} recipes={loaded} names={names} />
        <SellOut bar={bar} product={product} name={name} />
      </>
    );
  };
  return (
    <Dialog title={t`${quantity} × ${name}`} onClose={onClose}>
      <div className="stack" data-testid="recipe">
        {own !== null && <p lang={own.lang}>{own.text}</p>}
        {lines.length > 1 && (
          <Chips legend={t`Drinks in this order`}>
            {lines.map((other, index) => (
              <Chip
                key={index}
                type="radio"
                name="line"
                label={nameLine(other)}
                checked={index === shown}
                onChange={() => setShown(index)}
              />
            ))}
          </Chips>
        )}
        {notes.filter(Boolean).map((text) => (
          <Notice key={text} tone="warn">
            {text}
          </Notice>
        ))}
        {line.isTotal !== true && <p>{describeContents(line.label)}</p>}
        <Loaded query={recipes} label={t`Loading recipe`}>
          {show}
        </Loaded>
      </div>
    </Dialog>
  );
}

interface RecipeProps {
  product: Product;
  quantity: number;
  recipes: Recipes;
  names: OrderNames;
}

function Recipe({ product, quantity, recipes, names }: RecipeProps) {
  const unit = useRecipeUnit(recipes);
  const say = (name: string) => names.ingredient(name).text;
  const { glass, garnish, method } = product;
  const lines = [
    ...scaledRecipe(product.recipe, quantity, recipes.names, unit, say),
    ...unfinishedLines(product, quantity),
  ];
  return (
    <>
      <ul className={styles.lines}>
        {lines.map(({ id, amount, name, detail }, index) => (
          <li key={`${id} ${index}`}>
            <strong className="number">{amount}</strong>
            <span>
              <BothNames name={names.ingredient(name)} />
              {detail !== "" && <Hint>{detail}</Hint>}
            </span>
          </li>
        ))}
      </ul>
      {lines.length === 0 && <p>{t`This drink has no recipe yet.`}</p>}
      {glass !== "" && <p>{t`Glass: ${glass}`}</p>}
      {garnish && <p>{t`Garnish: ${garnish}`}</p>}
      {method !== "" && <p className={styles.method}>{method}</p>}
      {lines.length > 0 && <UnitChoice unit={unit} />}
    </>
  );
}

function SellOut({ bar, product, name }: { bar: string; product: Product; name: string }) {
  const sellOut = useSellOut(bar);
  if (!mayChangeDrink("eighty_sixed", useIsOwner(bar))) return null;
  const { eighty_sixed: isSoldOut } = product;
  const set = (becomesSoldOut: boolean) =>
    sellOut.mutate(
      { product, isSoldOut: becomesSoldOut },
      {
        onSuccess: () => showToast(becomesSoldOut ? t`${name} is marked sold out.` : t`${name} is available again.`),
        onError: showFailure,
      },
    );
  return (
    <Button
      large
      wide
      disabled={sellOut.isPending}
      look={isSoldOut ? "primary" : "secondary"}
      onClick={() => set(!isSoldOut)}
    >
      {isSoldOut ? t`Mark available` : t`Mark sold out`}
    </Button>
  );
}
