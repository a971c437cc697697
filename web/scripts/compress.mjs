// Writes each large file of the build once more with Brotli, which browsers take over HTTPS: a seventh less than gzip.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";

const BYTES_MIN = 4096; // Smaller ones are a packet or two either way.

for (const file of globSync("dist/assets/*.{js,css}")) {
  const body = readFileSync(file);
  if (body.length >= BYTES_MIN) writeFileSync(`${file}.br`, brotliCompressSync(body));
}
