import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { ProductPatch } from "~/client/types.gen";
import { ALLERGENS, nameAllergen } from "~/lib/allergens";
import { changesOf } from "~/lib/save-change";
import type { Product } from "./api";

/** What guests are told of a drink, as it stands in the form. */
export interface Details {
  glass: string;
  method: string;
  /** In per cent. */
  abv: string;
  /** Separated by commas. */
  tags: string;
  allergens: readonly string[];
}

export function detailsOf({ glass, method, abv_permille: permille, tags, allergens }: Product): Details {
  return { glass, method, abv: permille === null ? "" : String(permille / 10), tags: tags.join(", "), allergens };
}

function toRequest({ glass, method, abv, tags, allergens }: Details) {
  const percent = abv.trim().replace(",", ".");
  return {
    glass: glass.trim(),
    method: method.trim(),
    abv_permille: percent === "" ? null : Math.round(Number(percent) * 10),
    tags: tags
      .split(/[,，、]/)
      .map((tag) => tag.trim())
      .filter(Boolean),
    allergens: ALLERGENS.filter((allergen) => allergens.includes(allergen)),
  } satisfies ProductPatch;
}

/** What was changed in the form since it showed `product`. */
export function changedDetails(product: Product, typed: Details): ProductPatch {
  return changesOf(toRequest(detailsOf(product)), toRequest(typed));
}

/** "Allergens: nuts": what the drink says in each of these fields of the API. */
export function describeDetails(product: Product, fields: readonly string[]): string[] {
  const { glass, method, abv, tags, allergens } = detailsOf(product);
  const texts = new Map([
    ["glass", t`Glass: ${glass || t`none`}`],
    ["method", t`Method: ${method || t`not set`}`],
    ["abv_permille", t`ABV: ${abv === "" ? t`not set` : `${abv} %`}`],
    ["tags", t`Tags: ${tags || t`none`}`],
    ["allergens", t`Allergens: ${joinNames(allergens.map(nameAllergen)) || t`none`}`],
  ]);
  return fields.flatMap((field) => texts.get(field) ?? []);
}
