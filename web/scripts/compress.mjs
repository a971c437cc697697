// Writes a Brotli copy of each large build file. Browsers accept it over HTTPS, and it is a seventh smaller than gzip.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";
import { minifySync } from "vite";

const BYTES_MIN = 4096; // A smaller file takes only a packet or two anyway.

// Vite copies public files as they are, and this one blocks the first paint.
const THEME = "dist/theme.js";
const { code, errors } = minifySync(THEME, readFileSync(THEME, "utf8"), { compress: { target: "es2022" } });
if (errors.length > 0) throw new Error(`${THEME}: ${errors[0].message}`);
writeFileSync(THEME, code);

for (const file of globSync("dist/assets/*.{js,css}")) {
  const body = readFileSync(file);
  if (body.length >= BYTES_MIN) writeFileSync(`${file}.br`, brotliCompressSync(body));
}
