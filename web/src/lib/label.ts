import { t } from "@lingui/core/macro";
import type { LabelAnswer } from "~/client/types.gen";
import { describeAllergens, nameAllergen } from "~/lib/allergens";
import { localized } from "~/lib/formats";
import { joinNames } from "~/lib/lists";

/** What a node says is in a drink. An older node, or a menu kept from one, says less: that is undeclared. */
export type Label = Partial<Omit<LabelAnswer, "allergens">> & { allergens: readonly string[] };

/** "Contains eggs. May contain nuts", "No allergens" or "Allergens not declared": never empty. */
export function describeLabel(label: Label = { allergens: [] }): string {
  const { allergens, may_contain: possible = [] } = label;
  const isDeclared = label.allergens_incomplete === false;
  if (allergens.length === 0) return isDeclared ? t`No allergens` : t`Allergens not declared`;
  const certain = allergens.filter((one) => !possible.includes(one));
  const names = joinNames(possible.map(nameAllergen));
  return [
    describeAllergens(certain, certain),
    possible.length > 0 && t`May contain ${names}`,
    !isDeclared && t`Other allergens not declared`,
  ]
    .filter(Boolean)
    .join(" · ");
}

const strength = localized((locale) => new Intl.NumberFormat(locale, { style: "percent", maximumFractionDigits: 1 }));

/** Empty if it is not known. */
export function describeAlcohol(abvPermille: number | null = null): string {
  if (abvPermille === null) return "";
  if (abvPermille === 0) return t`Alcohol-free`;
  const percent = strength().format(abvPermille / 1000);
  return t`${percent} ABV`;
}

/** Allergens and alcohol in one line. */
export function describeContents(label: Label | undefined): string {
  return [describeLabel(label), describeAlcohol(label?.abv_permille)].filter(Boolean).join(" · ");
}
