import { createStore, useStore } from "~/lib/store";

// The drawing code is lazy-loaded. The menu renders without waiting for it, and reserves the space.
const drawings = createStore<typeof import("~/components/glass-drawing") | null>(null);
void import("~/components/glass-drawing").then(drawings.set).catch(() => undefined);

interface GlassProps {
  name: string;
  ingredients: readonly string[];
  sizePx: number;
  /** How full the glass is, 0 to 1. */
  level?: number;
  isEmpty?: boolean;
}

/** Draws a drink's glass. Screen readers skip it, because the drink's name is always next to it. */
export function Glass({ name, ingredients, sizePx, level = 1, isEmpty = false }: GlassProps) {
  const loaded = useStore(drawings);
  return (
    <svg viewBox="0 0 64 64" width={sizePx} height={sizePx} aria-hidden="true" focusable="false">
      {loaded !== null && <loaded.GlassDrawing name={name} ingredients={ingredients} level={level} isEmpty={isEmpty} />}
    </svg>
  );
}
