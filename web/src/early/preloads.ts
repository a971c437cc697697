import type { HtmlTagDescriptor, Plugin } from "vite";

/** The module that `main.ts` imports on every page. */
const START = "src/app/start.tsx";

const link = (rel: string, file: string): HtmlTagDescriptor => ({
  tag: "link",
  attrs: { rel, crossorigin: true, href: `/${file}` },
  injectTo: "head",
});

/** Adds preload links for the site's code and styles to the HTML, which saves the browser a round trip. */
export function writePreloads(): Plugin {
  return {
    name: "site-preloads",
    apply: "build",
    transformIndexHtml: {
      order: "post",
      handler(page, { bundle = {} }) {
        const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
        const needed = new Set(chunks.filter(({ moduleIds }) => moduleIds.some((id) => id.endsWith(START))));
        if (needed.size === 0) throw new Error(`The build has no ${START}.`);
        for (const { imports } of needed)
          for (const chunk of chunks) if (imports.includes(chunk.fileName)) needed.add(chunk);
        const missing = [...needed].filter(({ fileName }) => !page.includes(fileName));
        const styles = missing.flatMap(({ viteMetadata }) => Array.from(viteMetadata?.importedCss ?? []));
        return [
          ...styles.map((file) => link("stylesheet", file)),
          ...missing.map(({ fileName }) => link("modulepreload", fileName)),
        ];
      },
    },
  };
}
