import { useState } from "react";

/** The ids of the ticked drinks. `ids` is null outside selection mode. */
export function useSelection() {
  const [ids, setIds] = useState<ReadonlySet<string> | null>(null);
  return {
    ids,
    open: () => setIds(new Set()),
    close: () => setIds(null),
    set: (changed: readonly string[], isSelected: boolean) =>
      setIds((before) => {
        const others = [...(before ?? [])].filter((id) => !changed.includes(id));
        return new Set(isSelected ? [...others, ...changed] : others);
      }),
  };
}

export type SelectionState = ReturnType<typeof useSelection>;
