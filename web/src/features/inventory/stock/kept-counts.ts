import { readStored, writeStored } from "~/lib/storage";
import type { Ingredient } from "./api";
import type { Stocktake } from "./stocktake-api";

/** Full packs and tenths of the open one, or an amount where nobody said in what it is bought. */
export type Seen = { full: number; tenths: number } | { amount: string; unit: string };

/** What this person saw of one ingredient, kept on the device until the bar has it. */
export interface KeptCount {
  seen: Seen;
  /** On hand by the books at that moment, in base units. */
  books: number;
  /** When the ingredient had been counted before that, or null. */
  countedAt: string | null;
  /** `typed` is still being set, `said` waits for the bar, `sent` may have reached it. */
  state: "typed" | "said" | "sent";
}

export type KeptCounts = Readonly<Record<string, KeptCount>>;

const storedAs = (bar: string) => `stocktake.${bar}`; // One a bar: counts of an older one are of no use.

export function readKeptCounts(bar: string, stocktakeId: string): KeptCounts {
  const kept = readStored(storedAs(bar), (value) => value as { id?: unknown; counts?: KeptCounts } | null);
  return kept?.id === stocktakeId ? (kept.counts ?? {}) : {};
}

/** How many counts of this person never arrived, once nobody counts any more: a colleague was done earlier. */
export function countLeftBehind(bar: string): number {
  const kept = readStored(storedAs(bar), (value) => value as { counts?: KeptCounts } | null);
  return Object.values(kept?.counts ?? {}).filter(({ state }) => state !== "typed").length;
}

export function writeKeptCounts(bar: string, stocktakeId: string, counts: KeptCounts): void {
  writeStored(storedAs(bar), Object.keys(counts).length === 0 ? null : { id: stocktakeId, counts });
}

export type Line = Stocktake["lines"][number];

function says(line: Line, seen: Seen): boolean {
  return "full" in seen
    ? line.full === seen.full && line.tenths === seen.tenths
    : Number(line.counted.amount) === Number(seen.amount);
}

/**
 * What to do with a count that was sent without an answer, now that the bar can be asked.
 *
 * `look`: drinks were made or somebody counted since, so that the number is no longer what stands there.
 */
export function judgeLateCount(
  { seen, books, countedAt }: KeptCount,
  line: Line | undefined,
  onHand: number,
): "arrived" | "send" | "look" {
  if (line !== undefined && line.at !== countedAt) return says(line, seen) ? "arrived" : "look";
  return onHand === books ? "send" : "look";
}

/** What the books say, in the words of somebody at the shelf. */
export function booksOf({ pack, unit, stock }: Ingredient): Seen {
  if (pack === null) return { amount: stock.on_hand.amount, unit };
  const least = stock.on_hand.base > 0 ? 1 : 0; // A count of zero means empty, and would write off a rest.
  const tenths = Math.max(least, Math.floor((stock.on_hand.base * 10) / pack.holds.base));
  return { full: Math.min(PACKS_MAX, Math.floor(tenths / 10)), tenths: tenths % 10 };
}

export const PACKS_MAX = 10_000; // The bar refuses more.

/** The next one that nobody has counted, after `id` and then from the top; undefined: all are. */
export function nextUncounted(
  shelf: readonly Ingredient[],
  id: string | undefined,
  isCounted: (id: string) => boolean,
): Ingredient | undefined {
  const at = shelf.findIndex((ingredient) => ingredient.id === id) + 1;
  return [...shelf.slice(at), ...shelf.slice(0, at)].find((other) => other.id !== id && !isCounted(other.id));
}
