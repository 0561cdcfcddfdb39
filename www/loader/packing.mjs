// The `.wasm` files of a release are packed: their code is sorted into columns, and compressed with a better gzip than
// that of hosts. They keep their names, so a host needs no settings, and may even compress them again.

import { fromColumns } from "./columns.mjs";

/**
 * Returns true if a file is compressed with gzip.
 * @param {Uint8Array} file
 * @returns {boolean}
 */
export function isGzip(file) {
  return file[0] === 0x1f && file[1] === 0x8b;
}

/**
 * Returns the module in a packed file. The single-file page and the script for hosts without CORS headers have already
 * decompressed their files.
 * @param {ArrayBuffer} file
 * @param {string} name the file's name, for the error
 * @returns {Promise<Uint8Array>}
 */
export async function unpackModule(file, name) {
  const content = isGzip(new Uint8Array(file)) ? await decompress(file) : file;

  // A proxy may have sent an error page in its place.
  if (!WebAssembly.validate(content)) throw new Error(`${name} is not a WebAssembly module`);
  return fromColumns(content);
}

/**
 * @param {ArrayBuffer} file
 * @returns {Promise<ArrayBuffer>}
 */
function decompress(file) {
  return new Response(new Response(file).body?.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}
