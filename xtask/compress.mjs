// Lays `.br` and `.gz` beside every file of a folder that gets smaller by it.
// Usage: node compress.mjs FOLDER

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { constants, createBrotliCompress, gzipSync } from "node:zlib";

import { headOfColumns } from "../www/loader/columns.mjs";

const folder = process.argv[2];
const worth = /\.(html|css|js|mjs|wasm|svg|json|raft|txt|webmanifest)$/;

/**
 * Compresses a file. A new block starts at each cut, so that each column of a module gets its own statistics.
 * @param {Buffer} bytes
 * @param {number[]} cuts
 * @param {number} quality
 * @returns {Promise<Buffer>}
 */
function brotli(bytes, cuts, quality) {
  const stream = createBrotliCompress({
    params: {
      [constants.BROTLI_PARAM_QUALITY]: quality,
      [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
      [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    },
  });
  for (const [n, cut] of cuts.entries()) {
    stream.write(bytes.subarray(cuts[n - 1], cut));
    stream.flush();
  }
  return buffer(stream.end(bytes.subarray(cuts.at(-1))));
}

async function compress(entry) {
  const path = join(entry.parentPath ?? entry.path, entry.name);
  const bytes = readFileSync(path);
  // The best quality would take half a minute for the many stills, and save each reader a few hundred bytes.
  const quality = /[\\/]stills[\\/]/.test(path) ? 6 : constants.BROTLI_MAX_QUALITY;
  for (const [suffix, packed] of [
    [".br", await brotli(bytes, headOfColumns(Uint8Array.from(bytes))?.places ?? [], quality)],
    [".gz", gzipSync(bytes, { level: constants.Z_BEST_COMPRESSION })],
  ]) {
    if (packed.length < bytes.length) writeFileSync(path + suffix, packed);
  }
}

const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
await Promise.all(entries.filter((entry) => entry.isFile() && worth.test(entry.name)).map(compress));
