// Static servers for the tests: the page under a sub-path with a strict policy, and elsewhere a
// page that embeds it. Both listen on this machine only, on a port that the system picks.

import { createReadStream, existsSync, readFileSync, statSync } from "node:fs";
import { extname, join, normalize, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

import { listen, restored, STRICT_POLICY, TYPES } from "../../../xtask/built-page/server.mjs";

export { STRICT_POLICY };

/** The folder that `cargo xtask dist` writes. */
export const RELEASE = fileURLToPath(new URL("../../../dist", import.meta.url));

/** The folder of the page: the release, or what `cargo xtask e2e` names. */
export const DIST = process.env.PLAYGROUND_PAGE ?? RELEASE;

/** The reason to skip a test of files that only a release has, such as the service worker; else false. */
export const DRAFT = Boolean(process.env.PLAYGROUND_PAGE) && "needs a release: cargo xtask test --thorough browser";

/** The script with which `trunk serve` reloads the page. It is inline, so a strict policy refuses it. */
const RELOAD = /<script>(?:(?!<\/script>)[^])*__TRUNK_ADDRESS__[^]*?<\/script>/;

/**
 * Serves a folder under `prefix`. `url(rest)` is the address of a file or query below it, and `deploy(root)`
 * replaces the folder. Options:
 * - `missing` names files to answer with 404, as a broken upload would;
 * - `plain`: the answers have a type and no other header, as those of `python3 -m http.server`;
 * - `cached`: browsers keep each file for ten minutes, as on GitHub Pages;
 * - `brotli`: false for a host that sends only gzip, as GitHub Pages does;
 * - `compressesAll`: sends each file with gzip, even one that is compressed already;
 * - `unpacked`: no compression, and plain modules, which saves each load the work of restoring them;
 * - `stills`: sends the stills of stories. By default they are empty, so that no test mistakes one for the page;
 * - `types`: other types by the ending of a file, `null` for none;
 * - `clean`: addresses without `.html`. The others redirect to them, as on Cloudflare Pages;
 * - `beside`: the texts of more files, by their path;
 * - `instead(request, response)`: returns true if it answers in the host's place, as a broken network would.
 */
export async function servePage({
  root = DIST,
  prefix = "/courses/raft/",
  policy = STRICT_POLICY,
  missing = () => false,
  plain = false,
  cached = false,
  brotli = true,
  compressesAll = false,
  unpacked = false,
  stills = false,
  types = {},
  clean = false,
  beside = {},
  instead = () => false,
} = {}) {
  if (!existsSync(join(root, "index.html"))) {
    throw new Error(`${root} holds no page: build it with \`cargo xtask dist\``);
  }
  const server = await listen((request, response) => {
    if (instead(request, response)) return;
    if (!plain) {
      response.setHeader("Access-Control-Allow-Origin", "*");
      response.setHeader("Cache-Control", "no-store");
      response.setHeader("X-Content-Type-Options", "nosniff");
      if (policy) response.setHeader("Content-Security-Policy", policy);
    }
    const { pathname, search } = new URL(request.url, "http://any");
    const path = decodeURIComponent(pathname);
    const hasEmbeds = path in beside || path === `${prefix}embed/notes.html`;
    if (hasEmbeds && policy && !plain) response.setHeader("Content-Security-Policy", `${policy}; frame-src 'self'`);
    if (path in beside) {
      response.writeHead(200, { "Content-Type": TYPES[extname(path)] }).end(beside[path]);
      return;
    }
    const inFolder = (path) => normalize(join(root, path.slice(prefix.length)));
    if (clean && path.endsWith(".html") && existsSync(inFolder(path))) {
      response.writeHead(308, { Location: path.replace(/(index)?\.html$/, "") + search }).end();
      return;
    }
    const name = path.endsWith("/") ? "index.html" : clean && existsSync(inFolder(`${path}.html`)) ? ".html" : "";
    const file = inFolder(path + name);
    const inside = path.startsWith(prefix) && file.startsWith(root + sep);
    if (!inside || missing(path) || !existsSync(file) || !statSync(file).isFile()) {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("not found");
      return;
    }
    if (cached) response.setHeader("Cache-Control", "max-age=600");
    const type = { ...TYPES, ...types }[extname(file)];
    if (type !== null) response.setHeader("Content-Type", type ?? "application/octet-stream");
    if (!stills && path.includes("/stills/")) return void response.writeHead(200).end();
    if (compressesAll) return void response.writeHead(200, { "Content-Encoding": "gzip" }).end(gzipSync(readFileSync(file)));
    const packed = plain || unpacked ? undefined : encoding(request, file, brotli);
    if (packed) response.setHeader("Content-Encoding", packed.name);
    response.writeHead(200);
    if (DRAFT && !packed && extname(file) === ".html") response.end(readFileSync(file, "utf8").replace(RELOAD, ""));
    else if (unpacked && !DRAFT && extname(file) === ".wasm") response.end(restored(file));
    else createReadStream(packed?.file ?? file).pipe(response);
  });
  return { ...server, url: (rest = "") => `${server.origin}${prefix}${rest}`, deploy: (next) => void (root = next) };
}

/** The compressed file to send instead, if the client takes one. */
function encoding(request, file, brotli) {
  const accepted = (request.headers["accept-encoding"] ?? "").split(/\s*,\s*/).filter((name) => brotli || name !== "br");
  return [
    { name: "br", file: `${file}.br` },
    { name: "gzip", file: `${file}.gz` },
  ].find(({ name, file: packed }) => accepted.includes(name) && existsSync(packed));
}

/**
 * Serves a page of somebody else's, on another site, that embeds `url` in a frame. What the
 * frame says to its parent is kept in `messages`; `send(message)` answers it.
 */
export async function serveHost(url, { sandbox = "allow-scripts", width = 640, height = 400 } = {}) {
  const escaped = url.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  const sandboxed = sandbox === null ? "" : ` sandbox="${sandbox}"`;
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course page</title>
<h1>A course page</h1>
<script>
  var messages = [];
  addEventListener("message", (event) => messages.push(event.data));
  var send = (message) => document.querySelector("iframe").contentWindow.postMessage(message, "*");
</script>
<iframe title="Raft Playground" src="${escaped}"${sandboxed} width="${width}" height="${height}"></iframe>`;
  const site = await serveSite({ "/": body });
  return { ...site, url: `${site.origin}/` };
}

/**
 * Serves pages of somebody else's on another site: texts by their path. `policy` is that of the site.
 */
export async function serveSite(files, { policy = null } = {}) {
  const server = await listen((request, response) => {
    const path = new URL(request.url, "http://any").pathname;
    // Browsers also request an icon. There is none.
    const found = path in files;
    if (policy) response.setHeader("Content-Security-Policy", policy);
    response.writeHead(found ? 200 : 204, { "Content-Type": TYPES[extname(path)] ?? TYPES[".html"] });
    response.end(found ? files[path] : "");
  });
  // Another host name, so that the browser takes it for another site and not just another port.
  const origin = server.origin.replace("127.0.0.1", "localhost");
  return { ...server, origin, url: (path = "/") => `${origin}${path}` };
}
