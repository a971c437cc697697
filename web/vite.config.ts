import { fileURLToPath } from "node:url";
import { lingui } from "@lingui/vite-plugin";
import { defineConfig } from "vitest/config";
import { writePreloads } from "./src/early/preloads.ts";
import { WORKER_FILE, writeFileList } from "./src/worker/file-list.ts";

const nodeAddress = process.env.BITEBYTE_NODE ?? "http://127.0.0.1:8080";

// The deadline of every wait in the tests. It only catches hangs, like DEADLINE_S of the Python tests.
const deadlineMs = 1000 * Number(process.env.BITEBYTE_TEST_DEADLINE_S || 300);

const source = fileURLToPath(new URL("./src/", import.meta.url));

export default defineConfig({
  plugins: [lingui({ macroTransform: true }), writePreloads(), writeFileList()],
  resolve: {
    alias: [
      // React has had it since 18; the shim for older ones costs a guest a kilobyte.
      {
        find: /^use-sync-external-store\/shim\/with-selector(\.js)?$/,
        replacement: "use-sync-external-store/with-selector.js",
      },
      // The generated client can follow events; the site does that itself (`lib/event-stream.ts`).
      { find: /^\.\.\/core\/serverSentEvents\.gen$/, replacement: `${source}lib/no-generated-stream.ts` },
      { find: /^~\//, replacement: source },
    ],
  },
  build: {
    target: ["chrome111", "firefox121", "safari16.4", "ios16.4"], // The oldest that the manual promises.
    manifest: true,
    license: { fileName: "licenses.txt" }, // The notices of what is bundled, which the minifier drops.
    assetsInlineLimit: 0, // The content policy allows images of our own address only.
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: { index: "index.html", worker: "src/worker/worker.ts" },
      output: {
        entryFileNames: ({ name }) => (name === "worker" ? WORKER_FILE : "assets/[name]-[hash].js"),
        // One file for what is needed at one time, with all that it imports: a dozen cost bytes and round trips.
        codeSplitting: {
          groups: [
            { name: "early", tags: ["$initial"], test: (id) => !id.includes("/src/worker/"), priority: 1 },
            { name: "base", test: /src.app.start\.tsx/ },
            { name: "dialog", test: /src.components.dialog-sheet/ },
            { name: "drink", test: /src.features.menu.guest-menu.(drink-sheet|found)\.tsx/ },
          ],
        },
      },
      onwarn(warning, warn) {
        // Libraries mark files for React Server Components, which this site has none of.
        if (warning.code !== "MODULE_LEVEL_DIRECTIVE") warn(warning);
      },
    },
  },
  server: { host: "127.0.0.1", proxy: { "/api": nodeAddress, "/livez": nodeAddress, "/readyz": nodeAddress } },
  test: {
    environment: "happy-dom",
    isolate: false, // One browser-like world for all files: a third of the time.
    provide: { deadlineMs },
    // Longer than a single wait, whose failure says what it waited for.
    testTimeout: 3 * deadlineMs,
    hookTimeout: 3 * deadlineMs,
    teardownTimeout: deadlineMs,
    expect: { poll: { timeout: deadlineMs } },
    // The tier runner reads the report, to say how to rerun what failed.
    reporters: ["minimal", ["junit", { outputFile: "../build/tests/lint-and-site.xml" }]],
    setupFiles: ["src/test-setup.ts"],
    include: ["src/**/*.test.{ts,tsx}"],
    server: { deps: { inline: [/@tanstack/] } },
  },
});
