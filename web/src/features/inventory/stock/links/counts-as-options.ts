import type { KindAnswer } from "~/client/types.gen";
import { fold, foldedWords, matchesSearch } from "~/lib/fold";
import type { Level } from "~/lib/stock-levels";
import type { MissingLine, Named } from "./counts-as-api";

export interface Option extends Named {
  /** The name's stock level, if drinks lack it. */
  lacked?: Level;
}

/** Returns what a recipe asks for when it lacks this ingredient. A brand is asked for by its own name. */
export function askedBy(level: Level, kinds: readonly KindAnswer[]): Named {
  const kind = kinds.find(({ id, name }) => [id, name].some((text) => fold(text) === fold(level.name)));
  return { id: kind?.id ?? level.name, name: kind?.name ?? level.name };
}

/** Lists the names that a bottle can count as. Without a search, these are the names that drinks lack, the most used
 * first. A search also finds kinds, and ends with the search text as a new name. */
export function nameOptions(
  kinds: readonly KindAnswer[],
  levels: readonly Level[],
  baseUnit: string | undefined,
  search: string,
): { known: Option[]; newName: string } {
  const fits = (unit: string) => baseUnit === undefined || unit === baseUnit;
  const lacking = levels
    .filter((level) => (level.assumed || level.state === "out") && !level.is_replaced && level.drink_count > 0)
    .filter((level) => fits(level.available.base_unit))
    .toSorted((a, b) => b.drink_count - a.drink_count)
    .map((level): Option => Object.assign(askedBy(level, kinds), { lacked: level }));
  const typed = search.trim();
  if (typed === "") return { known: lacking, newName: "" };

  const sought = fold(typed);
  const isTyped = ({ id, name }: Named) => fold(name) === sought || fold(id) === sought;
  const rank = (option: Option) => (isTyped(option) ? 0 : fold(option.name).startsWith(sought) ? 1 : 2);
  const others = kinds.filter((kind) => fits(kind.base_unit) && !lacking.some(({ id }) => id === kind.id));
  const known = [...lacking, ...others]
    .filter(({ id, name }) => matchesSearch(`${name} ${id}`, typed))
    .toSorted((a, b) => rank(a) - rank(b));
  return { known, newName: known.some(isTyped) ? "" : typed };
}

/**
 * Lists the bottles in stock that could be poured for a name. They are ordered by:
 *
 * 1. whether their kind is of the same family, as one vermouth is to another;
 * 2. whether they are in the same group, such as the liqueurs;
 * 3. whether they share a word with the name;
 * 4. how near their kind is in the catalogue, which lists similar kinds together.
 */
export function bottleOptions(asked: MissingLine, kinds: readonly KindAnswer[], levels: readonly Level[]): Level[] {
  const lacked = levels.find(({ ingredient_id: id }) => id === asked.ingredientId);
  const places = new Map(kinds.map(({ id }, place) => [id, place]));
  const place = places.get(asked.id) ?? places.get(lacked?.library_kind ?? "") ?? -1;
  const kind = kinds[place];
  const baseUnit = kind?.base_unit ?? lacked?.available.base_unit;
  const words = foldedWords(`${asked.id} ${asked.name}`);
  const rank = (level: Level) => {
    const own = places.get(level.library_kind ?? "") ?? -1;
    const likenesses = [
      kind?.family !== undefined && kinds[own]?.family === kind.family,
      level.group === (kind?.group ?? null),
      foldedWords(`${level.name} ${level.library_kind ?? ""}`).some((word) => words.includes(word)),
    ];
    return [...likenesses.map((isLike) => (isLike ? 0 : 1)), Math.abs(own - place)];
  };
  return levels
    .filter((level) => !level.assumed && level.state !== "out" && level !== lacked)
    .filter((level) => baseUnit === undefined || level.available.base_unit === baseUnit)
    .map((level) => ({ level, rank: rank(level) }))
    .toSorted((a, b) => a.rank.map((value, at) => value - (b.rank[at] ?? 0)).find(Boolean) ?? 0)
    .map(({ level }) => level);
}
