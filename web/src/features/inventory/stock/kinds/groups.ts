import { t } from "@lingui/core/macro";
import type { ShelfKindAnswer } from "~/client/types.gen";
import type { Level } from "~/lib/stock-levels";

export const SEARCH_LENGTH_MAX = 100; // This matches the API's limit.

export type Kind = ShelfKindAnswer;
export type Group = Kind["group"];

export function nameGroups(): [Group, string][] {
  return [
    ["spirits", t`Spirits`],
    ["liqueurs", t`Liqueurs and bitters`],
    ["wine", t`Wine and beer`],
    ["mixers", t`Mixers and juices`],
    ["syrups", t`Syrups and purées`],
    ["kitchen", t`From the kitchen`],
    ["garnishes", t`Garnishes`],
  ];
}

/** The bar's ingredient for a kind, preferably one in stock. Lime juice leads to the limes that it comes from. */
export function bottleOf(kind: Kind, kinds: readonly Kind[], levels: readonly Level[]): Level | undefined {
  const source = kind.tracked ? kinds.find(({ gives }) => gives.includes(kind.id)) : undefined;
  return (
    levels.find(({ name }) => kind.ingredients.includes(name)) ??
    levels.find((level) => level.library_kind === kind.id && !level.is_replaced) ??
    levels.find((level) => level.library_kind === kind.id) ??
    levels.find((level) => level.library_kind === source?.id)
  );
}
