import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { Notice } from "~/components/states";
import { joinNames } from "~/lib/lists";
import type { Moved, Product } from "./api";

/** Tells staff if guests do not see the drink in its alcohol-free section, and why. */
export function MovedNotice({ bar, product, moved }: { bar: string; product: Product; moved: readonly Moved[] }) {
  const reason = moved.find(({ product_id: id }) => id === product.id);
  if (reason === undefined) return null;
  return (
    <Notice tone="accent">
      <p data-testid="moved-drink">
        <strong>{describeMove(product, reason)}</strong> {describeReason(reason)}
      </p>
      {!reason.has_alcohol && reason.unknown_strength.length > 0 && (
        <ButtonLink look="quiet" to="/work/$bar/stock" params={{ bar }}>{t`View stock`}</ButtonLink>
      )}
    </Notice>
  );
}

export function describeMove({ name, section }: Product, { shown_under: heading }: Moved): string {
  return t`Guests see ${name} under “${heading}”, not “${section}”.`;
}

export function describeReason(reason: Moved): string {
  const [alcoholic, unknown] = [joinNames(reason.with_alcohol), joinNames(reason.unknown_strength)];
  if (alcoholic !== "") return t`It can contain alcohol: ${alcoholic}. Change its section, recipe or modifiers.`;
  if (reason.has_alcohol) return t`Its ABV is above 0%. Change its section or its ABV.`;
  if (unknown !== "")
    return t`The ABV is missing for ${unknown}. Enter it on each ingredient: 0 if there is no alcohol.`;
  return t`It has no recipe and no ABV. If it has no alcohol, enter 0 under “Photo, ABV and allergens”.`;
}
