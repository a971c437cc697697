import { t } from "@lingui/core/macro";
import type { QuoteLineAnswer } from "~/client/types.gen";
import type { Label } from "~/lib/label";
import type { CartLine } from "./cart";
import type { OfferedDrink } from "./ways-out";

/** The quote knows a line's options and substitutes. Until it is here, the menu speaks for a drink as it comes. */
export function labelOf(line: CartLine, drink: OfferedDrink | undefined, quoted: QuoteLineAnswer | undefined): Label {
  if (quoted !== undefined) return quoted;
  return drink !== undefined && line.choices === undefined ? drink : { allergens: drink?.allergens ?? [] };
}

/** The menu says what is in a drink as it comes. Of one that was changed, the quote tells whether it lacks anything. */
export function ingredientsAtStake(
  line: CartLine,
  drink: OfferedDrink | undefined,
  quoted: QuoteLineAnswer | undefined,
  shortages: readonly { name: string }[],
): readonly string[] {
  if (line.choices === undefined) return drink?.ingredients ?? [];
  return (quoted?.servings_left ?? line.quantity) < line.quantity ? shortages.map(({ name }) => name) : [];
}

/** While it is unknown whether the order arrived. */
export function describeRetry(totalMinor: number): string {
  return totalMinor > 0
    ? t`Connection lost. We’re retrying, and you won’t be charged twice.`
    : t`Connection lost. We’re retrying, and your order won’t be placed twice.`;
}
