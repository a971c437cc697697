import { lazyRouteComponent, type RouteComponent } from "@tanstack/react-router";
import type { staffChunks } from "~/app/staff-chunks";
import { withCatalogues } from "~/lib/language";

/** Lazy-loads a page together with all message catalogues. */
export function page<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(withCatalogues(load), name);
}

/** Lazy-loads a guest page together with only the `order` catalogue. */
export function guestPage<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(withCatalogues(load, ["order"]), name);
}

type Chunks = typeof staffChunks;

/** Like `page`, but loads through `staff-chunks.ts`. This costs one more request, and keeps the first view small. */
export function staffPage<Chunk extends keyof Chunks>(
  chunk: Chunk,
  name: keyof Awaited<ReturnType<Chunks[Chunk]>> & string,
): RouteComponent {
  const load = async (): Promise<unknown> => (await import("~/app/staff-chunks")).staffChunks[chunk]();
  return page(load as () => Promise<Record<string, () => null>>, name as string);
}
