import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { SubstitutionAnswer } from "~/client/types.gen";
import type { OrderNames } from "~/lib/order-names";

/** "Vodka instead of Gin", with the number of drinks where it is not all of `quantity`. Without `names`, by the
 * bar's own. */
export function describeSubstitutions(
  substitutions: readonly SubstitutionAnswer[] | undefined,
  quantity: number,
  names?: OrderNames,
): string {
  const say = (own: string) => names?.ingredient(own).text ?? own;
  return joinNames(
    (substitutions ?? []).map(({ name: used, instead_of: usual, servings }) => {
      const [name, missing] = [say(used), say(usual)];
      return servings < quantity ? t`${servings} × ${name} instead of ${missing}` : t`${name} instead of ${missing}`;
    }),
  );
}
