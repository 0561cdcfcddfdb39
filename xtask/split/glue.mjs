// Bundles the scripts of wasm-bindgen and wasm_split with the loader. The first two import each other, which neither the
// one-file page nor the script for hosts without CORS could load.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

/** @param {string} name */
const inLoader = (name) => JSON.stringify(fileURLToPath(new URL(`../../www/loader/${name}`, import.meta.url)));

/**
 * Returns the one script for the files in a folder.
 * @param {string} folder
 * @returns {string}
 */
export function glueOf(folder) {
  const linker = join(folder, "__wasm_split.js");
  // The loader downloads the files, because they are packed.
  const fetches = /fetch\(new URL\("\.\/(.*?)", import\.meta\.url\)\)/g;
  edit(linker, `import { moduleResponse } from ${inLoader("downloads.js")};`, fetches, 'moduleResponse("$1")');
  const contents = `
    import initialise, { link_chunk as link, start_page as mount } from "./playground.js";
    import { startRelease as start } from ${inLoader("chunks.js")};
    const files = ${JSON.stringify(filesOfChunks(readFileSync(linker, "utf8")))};
    export const startRelease = (host) => start(host, { initialise, link, mount, files });`;
  const options = { stdin: { contents, resolveDir: folder }, bundle: true, minify: true, format: "esm", write: false };
  // wasm-bindgen lists the script of wasm_split once for each chunk.
  return buildSync({ ...options, logOverride: { "duplicate-object-key": "silent" } }).outputFiles[0].text;
}

/**
 * Returns the script of the workers' module, which unpacks the module.
 * @param {string} bindings the path of the script that wasm-bindgen wrote
 * @returns {string}
 */
export function simulatorScript(bindings) {
  const unpacking = '$&.then((response) => response.arrayBuffer()).then((file) => unpackModule(file, "simulator_bg.wasm"))';
  edit(bindings, `import { unpackModule } from ${inLoader("packing.mjs")};`, /fetch\(module_or_path\)/, unpacking);
  return buildSync({ entryPoints: [bindings], bundle: true, format: "esm", minify: true, write: false }).outputFiles[0].text;
}

/** Returns `still.js` with its imports as a plain script, which a sandboxed frame gets from any host. */
export function stillScript() {
  const entry = fileURLToPath(new URL("../../www/loader/still.js", import.meta.url));
  return buildSync({ entryPoints: [entry], bundle: true, format: "iife", minify: true, write: false }).outputFiles[0].text;
}

/**
 * Adds an import to a script, and replaces a pattern in it.
 * @param {string} path
 * @param {string} imported
 * @param {RegExp} pattern
 * @param {string} to
 */
function edit(path, imported, pattern, to) {
  const text = readFileSync(path, "utf8");
  if (!text.startsWith(imported)) writeFileSync(path, `${imported}\n${changed(text, pattern, to)}`);
}

/**
 * Returns the files of each chunk: those that it shares with others, and its own.
 * @param {string} linker the script of wasm_split
 * @returns {Record<string, string[]>}
 */
function filesOfChunks(linker) {
  const loaders = [...linker.matchAll(/const __wasm_split_load_(\w+) =[^]*?, \[(.*?)\]\)\);/g)];
  if (loaders.length === 0) throw new Error("what the tools write has changed: wasm_split names no chunk");
  const files = (name, shared) => [...(shared.match(/chunk_\d+/g) ?? []), `split_${name}`].map((stem) => `${stem}.wasm`);
  return Object.fromEntries(loaders.map(([, name, shared]) => [name, files(name, shared)]));
}

/** Replaces a pattern that must be there. */
export function changed(text, pattern, to) {
  if (!pattern.test(text)) throw new Error(`what the tools write has changed: ${pattern} is nowhere in it`);
  return text.replace(pattern, to);
}
