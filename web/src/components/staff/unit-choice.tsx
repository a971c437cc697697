import { t } from "@lingui/core/macro";
import { chooseRecipeUnit } from "~/lib/recipe-unit";
import { RECIPE_UNITS, type RecipeUnit } from "~/lib/recipe-words";
import { Segments } from "./filter-bar";

const OPTIONS = RECIPE_UNITS.map((unit) => [unit, unit] as const);

/** Sets the unit of every recipe and ticket on this device. */
export function UnitChoice({ unit }: { unit: RecipeUnit }) {
  return <Segments label={t`Unit`} value={unit} options={OPTIONS} onChange={chooseRecipeUnit} />;
}
