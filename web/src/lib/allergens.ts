import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { ProfileUpdate } from "~/client/types.gen";

export type Allergen = NonNullable<ProfileUpdate["allergens"]>[number];

/** The allergens that bars must declare, in display order. */
export const ALLERGENS: readonly Allergen[] = [
  "celery",
  "crustaceans",
  "eggs",
  "fish",
  "gluten",
  "lupin",
  "milk",
  "molluscs",
  "mustard",
  "nuts",
  "peanuts",
  "sesame",
  "soybeans",
  "sulphites",
];

export function nameAllergen(allergen: string): string {
  const names: Record<Allergen, string> = {
    celery: t`celery`,
    crustaceans: t`crustaceans`,
    eggs: t`eggs`,
    fish: t`fish`,
    gluten: t`gluten`,
    lupin: t`lupin`,
    milk: t`milk`,
    molluscs: t`molluscs`,
    mustard: t`mustard`,
    nuts: t`nuts`,
    peanuts: t`peanuts`,
    sesame: t`sesame`,
    soybeans: t`soybeans`,
    sulphites: t`sulphites`,
  };
  return (names as Record<string, string>)[allergen] ?? allergen;
}

/** Lists the drink's allergens that the user avoids, as "Contains eggs, milk". Empty if there are none. */
export function describeAllergens(contained: readonly string[], avoided: readonly string[]): string {
  const found = contained.filter((allergen) => avoided.includes(allergen));
  if (found.length === 0) return "";
  const names = joinNames(found.map(nameAllergen));
  return t`Contains ${names}`;
}

/** Returns the warning for a user with these allergies. It is empty only if the drink is declared free of them. */
export function allergyWarning(
  drink: { allergens: readonly string[]; allergens_incomplete?: boolean },
  avoided: readonly string[],
): string {
  const isUnknown = avoided.length > 0 && drink.allergens_incomplete !== false;
  return describeAllergens(drink.allergens, avoided) || (isUnknown ? t`Allergens not declared` : "");
}
