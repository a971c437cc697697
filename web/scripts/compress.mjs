// Writes a Brotli copy of each large build file. Browsers accept it over HTTPS, and it is a seventh smaller than gzip.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { brotliCompressSync } from "node:zlib";

const BYTES_MIN = 4096; // A smaller file takes only a packet or two anyway.

for (const file of globSync("dist/assets/*.{js,css}")) {
  const body = readFileSync(file);
  if (body.length >= BYTES_MIN) writeFileSync(`${file}.br`, brotliCompressSync(body));
}
