import type { IngredientAnswer, ShelfAnswer, ThresholdOfferAnswer, UncheckedMentionsAnswer } from "~/client/types.gen";
import { isOnShelf, type Level } from "~/lib/stock-levels";
import { keyOfLink, type LinkQuestion } from "../links/api";
import { labelsOf, type Unchecked } from "./labels-api";

/** A liquid whose name does not settle what it is. */
export interface StrengthQuestion {
  id: string;
  name: string;
  /** The kind that the name may mean, with its usual ABV. Null if the kind is unknown. */
  usual: { kind: string; abvPermille: number; isEstimate: boolean } | null;
}

/** Everything that an owner has yet to answer about the menu and the stock. */
export interface Questions {
  /** Tracked ingredients, if none of them has stock. That leaves all their drinks sold out. */
  uncounted: IngredientAnswer[];
  /** Untracked bottles that have a usual size. */
  untracked: Level[];
  labels: Unchecked[];
  /** Drinks whose method or garnish names alcohol or an allergen that their lines lack. */
  mentions: UncheckedMentionsAnswer[];
  strengths: StrengthQuestion[];
  /** Ingredients that only recipes name: not checked, or to buy although a bottle may be meant. */
  names: Level[];
  repairs: LinkQuestion[];
  /** Alert levels from before they followed the pours. They share one row. */
  alertLevels: readonly ThresholdOfferAnswer[];
}

export interface Sources {
  shelf: ShelfAnswer;
  levels: readonly Level[];
  ingredients: readonly IngredientAnswer[];
  links: readonly LinkQuestion[];
  dismissed: readonly unknown[];
  alertLevels?: readonly ThresholdOfferAnswer[] | undefined;
}

export function findQuestions(sources: Sources): Questions {
  const { shelf, levels, links, dismissed } = sources;
  const linkedIds = new Set(links.filter(({ type }) => type === "use").map((link) => link.ingredient_id));
  return {
    uncounted: findUncounted(sources),
    untracked: levels.filter((level) => isTrackable(level) && !dismissed.includes(level.ingredient_id)),
    labels: labelsOf(shelf),
    mentions: shelf.unchecked_mentions ?? [],
    strengths: findStrengths(sources),
    names: levels.filter(
      (level) => level.assumed && isOnShelf(level) && (level.state !== "out" || linkedIds.has(level.ingredient_id)),
    ),
    repairs: links.filter((link) => link.type !== "use" && !dismissed.includes(keyOfLink(link))),
    alertLevels: sources.alertLevels ?? [],
  };
}

/** Returns the number of rows in the list. Uncounted stock, untracked bottles and fresh produce take one each. */
export function countQuestions({
  uncounted,
  untracked,
  labels,
  mentions,
  strengths,
  names,
  repairs,
  alertLevels,
}: Questions): number {
  const labelled = labels.filter((item) => item.has_label);
  const shared = [uncounted.length, untracked.length, labels.length - labelled.length, alertLevels.length].filter(
    Boolean,
  );
  return shared.length + labelled.length + mentions.length + strengths.length + names.length + repairs.length;
}

function isTrackable({ tracked, is_kept: isKept, assumed, state, shelf_kind: kind }: Level): boolean {
  return !tracked && !isKept && !assumed && state === "ok" && kind !== null;
}

function findUncounted({ ingredients, levels }: Sources): IngredientAnswer[] {
  const tracked = ingredients.filter(({ tracking }) => tracking === "exact");
  // The levels follow every delivery, but do not show stock that open orders have reserved.
  const hasStock =
    levels.some((level) => level.tracked && level.available.base > 0) ||
    tracked.some(({ stock }) => stock.on_hand.base > 0);
  return hasStock ? [] : tracked;
}

/** Food is not asked: it is weighed or counted, or has no label. */
function findStrengths({ shelf, levels, ingredients }: Sources): StrengthQuestion[] {
  const uncertain = shelf.questions.map(({ ingredient_id: id, name, kind, typical_abv_permille: abvPermille }) => ({
    id,
    name,
    usual: {
      kind: shelf.kinds.find((known) => known.id === kind)?.name ?? kind,
      abvPermille,
      isEstimate: shelf.stores_estimates === true,
    },
  }));
  const skippedIds = new Set([
    ...uncertain.map(({ id }) => id),
    ...shelf.unchecked.filter((item) => !item.has_label).map((item) => item.ingredient_id),
    ...ingredients.filter((item) => item.abv_permille !== null || item.batch_recipe).map(({ id }) => id),
  ]);
  const unknown = levels
    .filter((level) => level.kind === null && level.library_kind === null && level.available.base_unit === "ul")
    .filter((level) => !level.assumed && level.state !== "out" && !skippedIds.has(level.ingredient_id))
    .map(({ ingredient_id: id, name }) => ({ id, name, usual: null }));
  return [...uncertain, ...unknown];
}
