// Serves a release to the browser that records its stills and pictures. The servers of the tests use the same parts.

import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";

import { fromColumns } from "../../www/loader/columns.mjs";
import { isGzip } from "../../www/loader/packing.mjs";

/**
 * @typedef {{ origin: string, close: () => Promise<unknown> }} Listener
 * @typedef {Listener & { url: (rest?: string) => string }} Server
 */

/** The strictest policy that the page promises to work under. */
export const STRICT_POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/** @type {Record<string, string>} */
export const TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".mjs": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".raft": "text/plain; charset=utf-8",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/**
 * Serves a folder under the strict policy.
 * @param {string} folder
 * @returns {Promise<Server>}
 */
export async function serveRelease(folder) {
  const listener = await listen((request, response) => {
    // The parser of URLs resolves `..`, and no file of a release has an escaped character in its name.
    const path = new URL(request.url ?? "/", "http://any").pathname.replace(/\/$/, "/index.html");
    const file = join(resolve(folder), path);
    if (!existsSync(file) || !statSync(file).isFile()) return void response.writeHead(404).end();
    const type = TYPES[extname(file)] ?? "application/octet-stream";
    response.writeHead(200, { "Content-Type": type, "Content-Security-Policy": STRICT_POLICY });
    // A recording must show the page, and not an earlier recording.
    if (path.includes("/stills/")) response.end();
    else response.end(extname(file) === ".wasm" ? restored(file) : readFileSync(file));
  });
  return { ...listener, url: (rest = "") => `${listener.origin}/${rest}` };
}

/** @type {Map<string, Uint8Array>} */
const modules = new Map();

/**
 * Returns the module in a file, as the page's loader restores it. This saves each load the work.
 * @param {string} file
 * @returns {Uint8Array}
 */
export function restored(file) {
  const module = modules.get(file) ?? readModule(file);
  modules.set(file, module);
  return module;
}

/**
 * Reads the module in a file, which may be packed.
 * @param {string} file
 * @returns {Uint8Array}
 */
export function readModule(file) {
  const bytes = readFileSync(file);
  return fromColumns(new Uint8Array(isGzip(bytes) ? gunzipSync(bytes) : bytes).buffer);
}

/**
 * Listens on this machine only, on a port that the system picks.
 * @param {import("node:http").RequestListener} answer
 * @returns {Promise<Listener>}
 */
export async function listen(answer) {
  const server = createServer(answer);
  await new Promise((ready, failed) => {
    server.once("error", failed).listen(0, "127.0.0.1", () => ready(undefined));
  });
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return {
    origin: `http://127.0.0.1:${port}`,
    close: () =>
      new Promise((closed) => {
        server.close(closed);
        server.closeAllConnections();
      }),
  };
}
