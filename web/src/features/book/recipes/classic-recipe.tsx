import { t } from "@lingui/core/macro";
import { useIsFetching } from "@tanstack/react-query";
import { useState, type ReactNode } from "react";
import type { ClassicAnswer } from "~/client/types.gen";
import { BuyMissing } from "~/components/staff/buy-missing";
import { RecipeCard } from "~/components/staff/recipe-card";
import { Hint, Loaded } from "~/components/staff/section";
import { describeAllergens } from "~/lib/allergens";
import { describeAlcohol } from "~/lib/label";
import { wordLine, type RecipeUnit } from "~/lib/recipe-words";
import { describeAllergenSource } from "~/features/shelf/bottles/to-check/bottle-question";
import { AddDrinks } from "./add-drinks";
import { useClassicRecipe } from "~/features/shelf/bottles/api";
import { describeStandIn } from "./book-entries";
import { MissingCountsAs } from "~/features/inventory/stock/links/missing-counts-as";

interface ClassicRecipeProps {
  bar: string;
  classic: ClassicAnswer;
  unit: RecipeUnit;
  children: ReactNode;
}

/** The library's recipe for a classic that is not on the menu. */
export function ClassicRecipe({ bar, classic, unit, children }: ClassicRecipeProps) {
  const [count, setCount] = useState(1);
  // A drink that has just joined the menu can be listed on the shelf before the book has it.
  const isSettled = useIsFetching({ queryKey: ["stock", bar, "book"] }) === 0;
  const { typical_allergens: allergens, typical_abv_permille: abv } = classic;
  // Warnings only: the library never says that a drink is free of anything.
  const typical = [describeAlcohol(abv, false, true), describeAllergens(allergens, allergens)]
    .filter(Boolean)
    .join(" · ");
  return (
    <Loaded query={useClassicRecipe(bar, classic.id)} label={t`Loading recipe`}>
      {(recipe) =>
        recipe !== null && (
          <RecipeCard
            drink={{ ...recipe, name: classic.name }}
            ingredients={recipe.lines.map(({ kind }) => kind)}
            lines={recipe.lines.map((line) => {
              const { amount, name } = wordLine(line, count, unit);
              const isMissing = classic.missing.includes(line.kind);
              return {
                amount,
                name: line.stand_in === undefined ? name : describeStandIn(line.stand_in, name),
                detail: line.optional ? t`if available` : "",
                isMissing,
                action: isMissing && <MissingCountsAs bar={bar} asked={{ id: line.kind, name: line.name }} />,
              };
            })}
            unit={unit}
            count={count}
            onCount={setCount}
            action={
              classic.missing.length > 0 ? (
                <BuyMissing bar={bar} items={classic.missing.map((kind) => ({ kind }))} />
              ) : (
                !classic.listed && <AddDrinks bar={bar} classics={[classic]} />
              )
            }
          >
            {classic.listed && isSettled && <p>{t`This drink is archived. Restore it under Menu.`}</p>}
            <p>{recipe.description}</p>
            <p>
              {typical} <Hint>{describeAllergenSource()}</Hint>
            </p>
            {children}
          </RecipeCard>
        )
      }
    </Loaded>
  );
}
