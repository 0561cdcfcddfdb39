// Downloads the WebAssembly files of a release: each one once, and again after a failure.

import { unpackModule } from "./packing.mjs";

/** @typedef {(file: string, options: RequestInit) => Promise<Response>} Load */

/** @type {Map<string, Promise<Uint8Array>>} */
const modules = new Map();

/** @type {Set<string>} */
const requested = new Set();

/** @type {Map<string, AbortController>} */
const running = new Map();

/**
 * Returns the content of a file.
 * @param {Load} load
 * @param {string} file
 * @returns {Promise<ArrayBuffer>}
 */
export async function download(load, file) {
  // These files may be cached for ever, and so may an error page that a proxy sent in their place.
  const cache = requested.has(file) ? "reload" : "default";
  const controller = new AbortController();
  requested.add(file);
  running.set(file, controller);
  try {
    const response = await load(file, { cache, signal: controller.signal });
    if (!response.ok) throw new Error(`${response.status}: ${file}`);
    return await response.arrayBuffer();
  } finally {
    if (running.get(file) === controller) running.delete(file);
  }
}

/**
 * Downloads a module, which `moduleResponse` then returns.
 * @param {Load} load
 * @param {string} file
 * @returns {Promise<Uint8Array>}
 */
export function downloadModule(load, file) {
  const known = modules.get(file);
  if (known) return known;
  const module = download(load, file).then((packed) => unpackModule(packed, file));
  modules.set(file, module);
  module.catch(() => modules.get(file) === module && modules.delete(file));
  return module;
}

/**
 * Returns a downloaded module. The script of `wasm_split` calls this instead of `fetch`.
 * @param {string} file
 * @returns {Promise<Response>}
 */
export async function moduleResponse(file) {
  const bytes = /** @type {BodyInit} */ (await modules.get(file));
  return new Response(bytes, { headers: { "Content-Type": "application/wasm" } });
}

/** Ends the downloads that are still running, so that the next attempt starts them again. */
export function abortDownloads() {
  for (const [file, controller] of running) {
    controller.abort();
    modules.delete(file);
  }
}
