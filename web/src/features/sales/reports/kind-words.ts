import { plural, t } from "@lingui/core/macro";
import { useIsHome } from "~/lib/bar-kind";

const venueWords = () => ({
  isHome: false,
  sold: t`Drinks sold`,
  unsold: t`Not sold`,
  listUnsold: (unsold: string) => t`Not sold: ${unsold}`,
  nothing: t`No sales in this period`,
  byDay: t`Sales by day`,
  byDrink: t`Sales by drink`,
  bySection: t`Sales by section`,
  byHour: t`Sales by hour`,
  byDayAndHour: t`Drinks sold by day and hour`,
  best: t`Best sellers`,
  nameBest: (name: string, count: number, all: string) => t`Top seller: ${name}, ${count} of ${all}`,
  cost: t`Cost of goods`,
  variance: t`Variance`,
  explainVariance: t`“Used” is based on your recipes. “Variance” is the difference found by stocktakes. A negative variance means stock is missing.`,
  notCounted: t`No stocktakes in this period`,
  nothingMissing: t`Stocktakes found no shortages`,
  describeMissing: (missing: number, cost: string) =>
    plural(missing, {
      one: `# ingredient is short, ${cost} in total`,
      other: `# ingredients are short, ${cost} in total`,
    }),
  opening: t`Opening`,
  received: t`Received`,
  closing: t`Closing`,
});

export type KindWords = ReturnType<typeof venueWords>;

const homeWords = (): KindWords => ({
  isHome: true,
  sold: t`Drinks served`,
  unsold: t`Not served`,
  listUnsold: (unsold) => t`Not served: ${unsold}`,
  nothing: t`No drinks in this period`,
  byDay: t`Drinks by day`,
  byDrink: t`Drinks by name`,
  bySection: t`Drinks by section`,
  byHour: t`Drinks by hour`,
  byDayAndHour: t`Drinks by day and hour`,
  best: t`Most popular`,
  nameBest: (name, count, all) => t`Most popular: ${name}, ${count} of ${all}`,
  cost: t`Cost of ingredients`,
  variance: t`Difference`,
  explainVariance: t`“Used” is based on your recipes. “Difference” is how much more or less you found when you counted.`,
  notCounted: t`You counted nothing in this period`,
  nothingMissing: t`Nothing was missing when you counted`,
  describeMissing: (missing) =>
    plural(missing, {
      one: "You found less than expected of # ingredient",
      other: "You found less than expected of # ingredients",
    }),
  opening: t`At the start`,
  received: t`Bought`,
  closing: t`At the end`,
});

/** Returns the report texts that differ between a home bar and a venue. */
export function useKindWords(bar: string): KindWords {
  return useIsHome(bar) ? homeWords() : venueWords();
}
