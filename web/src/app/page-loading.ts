import { lazyRouteComponent, type RouteComponent } from "@tanstack/react-router";
import type { staffChunks } from "~/app/staff-chunks";
import { withCatalogues } from "~/lib/language";

/** A page of its own chunk, with the words that a guest who looks at the menu does without. */
export function page<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(withCatalogues(load), name);
}

/** The same for guests, with the words of ordering alone. */
export function guestPage<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(withCatalogues(load, ["order"]), name);
}

type Chunks = typeof staffChunks;

/** A `page` that costs one more request, and next to nothing in the first view. */
export function staffPage<Chunk extends keyof Chunks>(
  chunk: Chunk,
  name: keyof Awaited<ReturnType<Chunks[Chunk]>> & string,
): RouteComponent {
  const load = async (): Promise<unknown> => (await import("~/app/staff-chunks")).staffChunks[chunk]();
  return page(load as () => Promise<Record<string, () => null>>, name as string);
}
