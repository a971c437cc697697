import { t } from "@lingui/core/macro";
import type { QuoteLineAnswer } from "~/client/types.gen";
import type { Label } from "~/lib/label";
import type { CartLine } from "./cart";
import type { OfferedDrink } from "./ways-out";

/** Returns a line's allergen label. The quote reflects options and substitutes; until it loads, the menu is used. */
export function labelOf(line: CartLine, drink: OfferedDrink | undefined, quoted: QuoteLineAnswer | undefined): Label {
  if (quoted !== undefined) return quoted;
  return drink !== undefined && line.choices === undefined ? drink : { allergens: drink?.allergens ?? [] };
}

/** Returns the ingredients that may be short for a line: from the menu, or from the quote if it has options. */
export function ingredientsAtStake(
  line: CartLine,
  drink: OfferedDrink | undefined,
  quoted: QuoteLineAnswer | undefined,
  shortages: readonly { name: string }[],
): readonly string[] {
  if (line.choices === undefined) return drink?.ingredients ?? [];
  return (quoted?.servings_left ?? line.quantity) < line.quantity ? shortages.map(({ name }) => name) : [];
}

/** Returns the message that is shown while it is unknown whether the order arrived. */
export function describeRetry(totalMinor: number): string {
  return totalMinor > 0
    ? t`Connection lost. We’re retrying, and you won’t be charged twice.`
    : t`Connection lost. We’re retrying, and your order won’t be placed twice.`;
}
