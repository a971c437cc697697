import { lazyRouteComponent, useParams, type RouteComponent } from "@tanstack/react-router";
import { createElement, type FunctionComponent } from "react";
import type { staffChunks } from "~/app/staff-chunks";
import { withCatalogues } from "~/lib/language";
import { ConnectionLost } from "~/lib/problem";

const PROBE_TIMEOUT_MS = 2_000;

/** The router reloads the site when an import fails, which fetches an updated site. If the page's own node is down,
 * that would lose a working page, so the router gets a different error. */
async function rethrowImportError(error: unknown): Promise<never> {
  const probe = await fetch("/livez", { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) }).catch(() => null);
  throw probe?.ok ? error : new ConnectionLost();
}

/** Lazy-loads a page together with all message catalogues. */
export function page<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(() => withCatalogues(load)().catch(rethrowImportError), name);
}

/** Lazy-loads a guest page together with only the `order` catalogue. */
export function guestPage<Module extends Record<string, unknown>, Name extends keyof Module & string>(
  load: () => Promise<Module>,
  name: Name,
) {
  return lazyRouteComponent(() => withCatalogues(load, ["order"])().catch(rethrowImportError), name);
}

type Chunks = typeof staffChunks;

/**
 * Like `page`, but loads through `staff-chunks.ts`. This costs one more request, and keeps the first view small.
 * The page gets the parameters of its path, such as `bar`, as props.
 */
export function staffPage<Chunk extends keyof Chunks>(
  chunk: Chunk,
  name: keyof Awaited<ReturnType<Chunks[Chunk]>> & string,
): RouteComponent {
  const load = async (): Promise<{ Page: FunctionComponent }> => {
    const pages: object = await (await import("~/app/staff-chunks")).staffChunks[chunk]();
    return { Page: () => createElement(Reflect.get(pages, name), useParams({ strict: false })) };
  };
  return page(load, "Page");
}
