import { defineConfig } from "@hey-api/openapi-ts";

// The client is generated from the server's OpenAPI document and committed, so that reviewers see API changes.
// `scripts/check-codegen.mjs` fails if it is out of date.
export default defineConfig({
  input: "./openapi.json",
  output: { path: process.env.CODEGEN_OUTPUT ?? "./src/client", postProcess: [] },
  plugins: ["@hey-api/typescript", "@hey-api/sdk", "@hey-api/client-fetch"],
});
