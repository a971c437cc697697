import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { SubstitutionAnswer } from "~/client/types.gen";
import type { OrderNames } from "~/lib/order-names";

/** Describes substitutions, as in "Vodka instead of Gin", with a count if they apply to fewer than `quantity` drinks.
 * Without `names`, the ingredients stay untranslated. */
export function describeSubstitutions(
  substitutions: readonly SubstitutionAnswer[] | undefined,
  quantity: number,
  names?: OrderNames,
): string {
  const translate = (own: string) => names?.ingredient(own).text ?? own;
  return joinNames(
    (substitutions ?? []).map(({ name: used, instead_of: usual, servings }) => {
      const [name, missing] = [translate(used), translate(usual)];
      return servings < quantity ? t`${servings} × ${name} instead of ${missing}` : t`${name} instead of ${missing}`;
    }),
  );
}
