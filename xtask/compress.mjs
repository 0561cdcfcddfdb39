// Lays `.br` and `.gz` beside every file of a folder that gets smaller by it.
// Usage: node compress.mjs FOLDER

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";

const folder = process.argv[2];
const worth = /\.(html|css|js|mjs|wasm|svg|json|raft|txt|webmanifest)$/;

const brotli = (bytes) =>
  promisify(brotliCompress)(bytes, {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY,
      [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
      [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    },
  });

async function compress(entry) {
  const path = join(entry.parentPath ?? entry.path, entry.name);
  const bytes = readFileSync(path);
  for (const [suffix, packed] of [
    [".br", await brotli(bytes)],
    [".gz", gzipSync(bytes, { level: constants.Z_BEST_COMPRESSION })],
  ]) {
    if (packed.length < bytes.length) writeFileSync(path + suffix, packed);
  }
}

const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
await Promise.all(entries.filter((entry) => entry.isFile() && worth.test(entry.name)).map(compress));
