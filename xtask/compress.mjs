// Lays `.br` and `.gz` beside every file of a folder that gets smaller by it. Packed modules need neither.
// Usage: node compress.mjs FOLDER

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";

import { isGzip } from "../www/loader/packing.mjs";

const folder = process.argv[2];
const worth = /\.(html|css|js|mjs|wasm|svg|json|raft|txt|webmanifest)$/;

/**
 * Compresses a file on one of Node's threads.
 * @param {Buffer} bytes
 * @param {number} quality
 * @returns {Promise<Buffer>}
 */
function brotli(bytes, quality) {
  return promisify(brotliCompress)(bytes, {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: quality,
      [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
      [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    },
  });
}

async function compress(entry) {
  const path = join(entry.parentPath ?? entry.path, entry.name);
  const bytes = readFileSync(path);
  if (isGzip(bytes)) return;
  // The best quality would take half a minute for the many stills, and save each reader a few hundred bytes.
  const quality = /[\\/]stills[\\/]/.test(path) ? 6 : constants.BROTLI_MAX_QUALITY;
  for (const [suffix, packed] of [
    [".br", await brotli(bytes, quality)],
    [".gz", gzipSync(bytes, { level: constants.Z_BEST_COMPRESSION })],
  ]) {
    if (packed.length < bytes.length) writeFileSync(path + suffix, packed);
  }
}

const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
await Promise.all(entries.filter((entry) => entry.isFile() && worth.test(entry.name)).map(compress));
