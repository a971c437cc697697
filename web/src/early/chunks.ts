import type { Rolldown } from "vite";

const STAFF_PAGES = "/app/staff-chunks.ts";
/** The shell preloads the tabs, so that they can be settled offline. */
const STAFF_SHELL = /\/(work-route|tabs-route|inbox\/bell)\.tsx$/;
const ENTRY = /\/src\/main\.ts$/;

function isReachedFrom(root: RegExp, id: string, importersOf: (id: string) => readonly string[]): boolean {
  const found = new Set([id]);
  for (const module of found) {
    if (root.test(module)) return true;
    for (const importer of importersOf(module)) found.add(importer);
  }
  return false;
}

const isInShell = (id: string, graph: Rolldown.ChunkingContext) =>
  isReachedFrom(STAFF_SHELL, id, (module) => graph.getModuleInfo(module)?.importers ?? []);

const isForGuests = (id: string, graph: Rolldown.ChunkingContext) =>
  isReachedFrom(ENTRY, id, (module) => {
    const info = module.endsWith(STAFF_PAGES) ? null : graph.getModuleInfo(module);
    return info === null ? [] : [...info.importers, ...info.dynamicImporters];
  });

/**
 * Two chunks for the code that every staff page loads: `shared` has what guest pages use too, and `staff` has the rest.
 * The bundler would split it into seventy files, and a slow phone spends milliseconds on each even if it is cached.
 */
export function staffShellGroups(): Rolldown.CodeSplittingGroup[] {
  return [
    { debugName: "shared", name: (id, graph) => (isInShell(id, graph) && isForGuests(id, graph) ? "shared" : null) },
    { name: "staff", test: STAFF_SHELL },
  ];
}
