import type { ProductPatch } from "~/client/types.gen";
import { ALLERGENS } from "~/lib/allergens";
import { changesOf } from "~/lib/save-change";
import type { Product } from "./api";

/** The state of the form for a drink's photo credit, alcohol content and allergens. */
export interface Details {
  photoCredit: string;
  /** The alcohol by volume, in percent. */
  abv: string;
  allergens: readonly string[];
  /** Whether to send the allergens even if they are unchanged, which completes a partial list. */
  isConfirmed?: boolean | undefined;
}

export function detailsOf({
  abv_permille: permille = null,
  allergens = [],
  photo_credit: photoCredit = "",
}: Partial<Product> = {}): Details {
  return { photoCredit, abv: permille === null ? "" : String(permille / 10), allergens };
}

function toRequest({ photoCredit, abv, allergens }: Details) {
  const percent = abv.trim().replace(",", ".");
  return {
    photo_credit: photoCredit.trim(),
    abv_permille: percent === "" ? null : Math.round(Number(percent) * 10),
    allergens: ALLERGENS.filter((allergen) => allergens.includes(allergen)),
  } satisfies ProductPatch;
}

/** Returns the fields that were edited since the form was filled with `start`. */
export function changedDetails(start: Details, typed: Details): Partial<ReturnType<typeof toRequest>> {
  const wanted = toRequest(typed);
  const changed = changesOf(toRequest(start), wanted);
  return typed.isConfirmed === true ? { ...changed, allergens: wanted.allergens } : changed;
}
