import type { ShelfKindAnswer, ShelfRequest } from "~/client/types.gen";

export type Kind = ShelfKindAnswer;

/** What the host has changed on the shelf and not saved yet, by the id of the kind. */
export interface Draft {
  ticks: Readonly<Record<string, boolean>>;
  /** The kind of each barcode that the bar does not know yet. */
  scanned: Readonly<Record<string, string>>;
  /** Those whose allergens were compared with the label. */
  checked: readonly string[];
  /** The number of bottles or fruit, where it is not the usual one. */
  levels: Readonly<Record<string, string>>;
  /** The bottle's own name, where the host searched for one and then ticked its kind. */
  names: Readonly<Record<string, string>>;
}

export const NO_DRAFT: Draft = { ticks: {}, scanned: {}, checked: [], levels: {}, names: {} };

export function isTicked(draft: Draft, kind: Kind): boolean {
  return draft.ticks[kind.id] ?? kind.in_stock;
}

/** Limes bring their juice along, and take it away again. A tracked kind follows its quantity instead. */
export function tick(draft: Draft, kinds: readonly Kind[], ids: readonly string[], isThere: boolean): Draft {
  const wanted = new Set(
    kinds.flatMap(({ id, gives, tracked }) => (ids.includes(id) && !tracked ? [id, ...gives] : [])),
  );
  const ticks = { ...draft.ticks };
  for (const { id, tracked, in_stock: wasThere } of kinds) {
    if (!wanted.has(id) || tracked) continue;
    if (isThere === wasThere) delete ticks[id];
    else ticks[id] = isThere;
  }
  return { ...draft, ticks };
}

/** In a stable order, so that the same ticks are the same query. */
export function idsOf({ ticks }: Draft, isThere: boolean): string[] {
  return Object.keys(ticks)
    .filter((id) => ticks[id] === isThere)
    .toSorted();
}

/** What to save; null if nothing. Barcodes, checks and levels of what was unticked again are dropped. */
export function changeOf(draft: Draft, kinds: readonly Kind[]): ShelfRequest | null {
  const there = new Set(kinds.filter((kind) => isTicked(draft, kind)).map(({ id }) => id));
  const change = {
    add: idsOf(draft, true),
    remove: idsOf(draft, false),
    scanned: Object.entries(draft.scanned).flatMap(([code, id]) => (there.has(id) ? [{ id, barcodes: [code] }] : [])),
    allergens_checked: draft.checked.filter((id) => there.has(id)),
    levels: Object.entries(draft.levels).flatMap(([id, packs]) => (draft.ticks[id] === true ? [{ id, packs }] : [])),
  };
  const bottles = Object.entries(draft.names).flatMap(([kind, name]) =>
    draft.ticks[kind] === true ? [{ name, kind, packs: draft.levels[kind] ?? null }] : [],
  );
  if (Object.values(change).every((list) => list.length === 0)) return null;
  return { ...change, ...(bottles.length > 0 && { bottles }), track: true };
}

/** Gives a ticked kind the name that the host typed, or takes an earlier one away. */
export function nameBottle(draft: Draft, id: string, name: string | undefined): Draft {
  const { [id]: _before, ...names } = draft.names;
  return { ...draft, names: name === undefined ? names : { ...names, [id]: name } };
}
