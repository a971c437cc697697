import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { ProductPatch } from "~/client/types.gen";
import { ALLERGENS, nameAllergen } from "~/lib/allergens";
import { changesOf } from "~/lib/save-change";
import type { Product } from "./api";

/** What guests are told of a drink, as it stands in the form. */
export interface Details {
  /** In per cent. */
  abv: string;
  allergens: readonly string[];
}

export function detailsOf({ abv_permille: permille, allergens }: Product): Details {
  return { abv: permille === null ? "" : String(permille / 10), allergens };
}

function toRequest({ abv, allergens }: Details) {
  const percent = abv.trim().replace(",", ".");
  return {
    abv_permille: percent === "" ? null : Math.round(Number(percent) * 10),
    allergens: ALLERGENS.filter((allergen) => allergens.includes(allergen)),
  } satisfies ProductPatch;
}

/** What was changed in the form since it showed `product`. */
export function changedDetails(product: Product, typed: Details): ProductPatch {
  return changesOf(toRequest(detailsOf(product)), toRequest(typed));
}

/** "Allergens: nuts": what the drink says in each of these fields of the API. */
export function describeDetails(product: Product, fields: readonly string[]): string[] {
  const { abv, allergens } = detailsOf(product);
  const texts = new Map([
    ["abv_permille", t`ABV: ${abv === "" ? t`not set` : `${abv} %`}`],
    ["allergens", t`Allergens: ${joinNames(allergens.map(nameAllergen)) || t`none`}`],
  ]);
  return fields.flatMap((field) => texts.get(field) ?? []);
}
