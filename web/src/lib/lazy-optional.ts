import { lazy, type ComponentType } from "react";

/** Lazy-loads a component that the page can work without. It renders nothing if loading fails. */
export function lazyOptional<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  return lazy<ComponentType<Props>>(async () => ({ default: await load().catch(() => () => null) }));
}
