import { t } from "@lingui/core/macro";
import type { QuoteAnswer, QuoteLineAnswer, ShortageAnswer } from "~/client/types.gen";
import { isOffered } from "~/lib/choices";
import type { Label } from "~/lib/label";
import { ApiProblem } from "~/lib/problem";
import type { CartLine } from "./cart";
import type { OfferedDrink } from "./ways-out";

/** Returns a line's allergen label. The quote reflects options and substitutes; until it loads, the menu is used. */
export function labelOf(line: CartLine, drink: OfferedDrink | undefined, quoted: QuoteLineAnswer | undefined): Label {
  if (quoted !== undefined) return quoted;
  return drink !== undefined && line.choices === undefined ? drink : { allergens: drink?.allergens ?? [] };
}

/** Names the ingredients that are short: those of a refusal for lack of stock, or else those of the quote. */
export function shortagesOf(error: unknown, quote?: QuoteAnswer): string[] {
  const isRefused = error instanceof ApiProblem && error.code === "insufficient_stock";
  const refused = isRefused ? (error.body.shortages as ShortageAnswer[] | undefined) : undefined;
  return (refused?.length ? refused : (quote?.shortages ?? [])).map(({ name }) => name);
}

/** Returns the ingredients that may be short for a line. Only the quote knows what options and substitutes take. */
function ingredientsAtStake(
  line: CartLine,
  drink: OfferedDrink | undefined,
  quoted: QuoteLineAnswer | undefined,
): readonly string[] {
  const short = quoted?.short_ingredients ?? [];
  return short.length > 0 || line.choices !== undefined ? short : (drink?.ingredients ?? []);
}

/** Returns the line with its short ingredients, and whether it cannot be ordered as it is. */
export function checkLine(
  line: CartLine,
  drink: OfferedDrink | undefined,
  quoted: QuoteLineAnswer | undefined,
  shortages: readonly string[],
) {
  const short = ingredientsAtStake(line, drink, quoted).filter((name) => shortages.includes(name));
  const isInTrouble = short.length > 0 || drink?.available !== true || !isOffered(drink, line.choices);
  return { line, drink, quoted, short, isInTrouble };
}

/** Returns the message that is shown while it is unknown whether the order arrived. */
export function describeRetry(totalMinor: number): string {
  const retrying =
    totalMinor > 0
      ? t`Connection lost. We’re retrying, and you won’t be charged twice.`
      : t`Connection lost. We’re retrying, and your order won’t be placed twice.`;
  return `${retrying} ${t`Please don’t order it again at the bar.`}`;
}
