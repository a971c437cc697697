import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { List, ListRow } from "~/components/staff/list";
import { ErrorState, Skeleton } from "~/components/states";
import { formatClock, formatDay, formatDayAndClock } from "~/lib/time";
import type { Product } from "./api";
import { describeRecipe } from "./drink-words";
import { useRecipes } from "./editor-api";
import type { Names } from "./typed";

interface RecipeHistoryProps {
  bar: string;
  product: Product;
  names: Names;
  /** Copies the recipe into the form without saving it. */
  onTake(recipe: Product["recipe"]): void;
}

/** Lists a drink's earlier recipes and their authors. */
export function RecipeHistory({ bar, product, names, onTake }: RecipeHistoryProps) {
  const [isOpen, setIsOpen] = useState(false);
  const recipes = useRecipes(bar, product.id, isOpen);
  const earlier = recipes.data?.filter(({ recipe_version: version }) => version !== product.recipe_version);
  return (
    <div>
      <Button look="quiet" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {t`Recipe history`}
      </Button>
      {isOpen && recipes.isPending && <Skeleton rows={2} label={t`Loading recipe history`} />}
      {isOpen && recipes.isError && <ErrorState error={recipes.error} onRetry={() => void recipes.refetch()} />}
      {isOpen && (
        <List>
          {earlier?.map(({ recipe_version: version, recipe, actor_name: name, at }) => (
            <ListRow
              key={version}
              data-testid="earlier-recipe"
              title={describeRecipe(recipe, names)}
              detail={formatDayAndClock(at) + (name && t` by ${name}`)}
              end={
                <Button
                  aria-label={t`Use recipe from ${formatDay(at)}, ${formatClock(at)}`}
                  onClick={() => onTake(recipe)}
                >
                  {t`Use recipe`}
                </Button>
              }
            />
          ))}
        </List>
      )}
    </div>
  );
}
