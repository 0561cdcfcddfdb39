// The worker of this site: holds all files of one version, so that the page opens and plays without a
// network, and gives them out together, so that no two versions are mixed. Written by xtask/offline.mjs.

const VERSION = "{VERSION}";

/** The files of the page, each with its checksum. A copy with files of two versions is refused. */
const FILES = {FILES};

const scope = new URL(registration.scope);
const PREFIX = `raft-playground ${scope.pathname} `;
const NAME = PREFIX + VERSION;

const at = (file) => new URL(file, scope).href;

/** The folder with the code of this version. Its files never change. */
const FOLDER = Object.keys(FILES).find((file) => file.startsWith("playground-")).split("/")[0];

/** An entry of the cache, which is there while the host is known to have another version. */
const OUTDATED = at("outdated");

/** Some hosts redirect `NAME.html` to `NAME`. Browsers refuse such an answer for a page, but not a copy of it. */
const plain = (answer) => (answer.redirected ? new Response(answer.body, answer) : answer);

addEventListener("install", (event) => event.waitUntil(take()));

async function take() {
  const cache = await caches.open(NAME);
  const fetchOne = async (file) => {
    const request = new Request(at(file), { cache: "no-cache", integrity: FILES[file] });
    const answer = await fetch(request).catch(() => null);
    if (!answer?.ok) throw new Error(`No offline copy: ${at(file)} is missing, edited or out of reach.`);
    return plain(answer);
  };
  try {
    // The page is the file that hosts edit, so it is checked first. It is stored last, and so marks a complete copy.
    const page = await fetchOne("./");
    const others = Object.keys(FILES).filter((file) => file !== "./");
    await Promise.all(others.map(async (file) => cache.put(at(file), await fetchOne(file))));
    await cache.put(at("./"), page);
  } catch (error) {
    await caches.delete(NAME);
    throw error;
  }
}

/** The running attempt of `refill`. */
let refilling = null;

/** Makes the copy again if it is gone. Any other page of the origin can delete all caches. */
async function refill() {
  if (await caches.match(at("./"), { cacheName: NAME, ignoreVary: true })) return;
  refilling ??= take().catch(() => {}).finally(() => (refilling = null));
  await refilling;
}

/** An open tab may still run an earlier version and load a part of it late. So many versions stay for such tabs. */
const EARLIER_VERSIONS = 3;

addEventListener("activate", (event) => event.waitUntil(tidy()));

async function tidy() {
  const ours = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  const earlier = ours.slice(0, ours.indexOf(NAME));
  const unused = (await clients.matchAll()).length > 0 ? earlier.slice(0, -EARLIER_VERSIONS) : earlier;
  await Promise.all(unused.map((name) => caches.delete(name)));
  await clients.claim();
}

addEventListener("message", (event) => {
  if (event.data === "take over") skipWaiting();
  if (event.data === "step aside") event.waitUntil(stepAside().finally(() => event.ports[0].postMessage("done")));
});

/**
 * Lets the host answer first from now on. It has another version, whose own worker may need a long time to install,
 * or may never succeed. This copy stays for times without a network.
 */
async function stepAside() {
  const cache = await caches.open(NAME);
  await cache.put(OUTDATED, new Response());
}

addEventListener("fetch", (event) => {
  const { request } = event;
  const address = new URL(request.url);
  const below = address.origin === scope.origin && address.pathname.startsWith(scope.pathname);
  // `boot.js` asks the host which version it has.
  if (request.method !== "GET" || !below || address.search === "?from-host") return;
  const path = address.pathname.slice(scope.pathname.length);
  const file = fileAt(path);
  if (file === "./") event.waitUntil(refill());
  if (file) event.respondWith(newest(file, request));
  // A tab of an earlier version asks for files that the host no longer has.
  else if (request.mode !== "navigate") event.respondWith(kept(at(path), request));
  else if (ONLINE_PAGES.test(path)) event.respondWith(fetch(request).catch(needsNetwork));
});

/** The pages of stories, answers and the course. The playground links to them, but they are not in the copy. */
const ONLINE_PAGES = /^(s|a|course)\//;

/**
 * Returns the page that stands in for one of these without a network.
 * @returns {Response}
 */
function needsNetwork() {
  const page = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark"><title>Offline – Raft Playground</title>
<p>This page needs a network. The stories, answers and chapters also open offline in <a href="${scope.pathname}#library">the library</a>.`;
  return new Response(page, { status: 503, headers: { "Content-Type": "text/html" } });
}

/** Returns the file at an address. Some hosts leave out `.html` and `index.html`. */
function fileAt(path) {
  if (path === "" || path === "index.html") return "./";
  return [path, `${path}.html`, `${path}index.html`].find((file) => Object.hasOwn(FILES, file));
}

/** The milliseconds for which an outdated copy waits for the host. */
const PATIENCE = 8000;

/**
 * Returns a file of this copy, or the host's file after `stepAside`.
 * @param {string} file
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function newest(file, request) {
  // The page names its version in the query of these scripts, so they come from where the page came from.
  const version = /^(boot|offline)\.js$/.test(file) && new URL(request.url).search.slice(1);
  if (version) return FOLDER.endsWith(version) ? kept(at(file), request) : fetch(request);

  const isOutdated = !file.startsWith(FOLDER) && (await caches.match(OUTDATED, { cacheName: NAME }));
  if (!isOutdated) return kept(at(file), request);

  const tooLate = new Promise((giveUp) => setTimeout(giveUp, PATIENCE));
  const answer = await Promise.race([fromHost(file).catch(() => null), tooLate]);
  return answer ?? kept(at(file), request);
}

/**
 * Returns a file of the host; null for an error, and for a page that a captive portal sends in its place.
 * @param {string} file
 * @returns {Promise<Response | null>}
 */
async function fromHost(file) {
  const answer = plain(await fetch(at(file), { cache: "no-store" }));
  if (!answer.ok) return null;
  if (file !== "./") {
    const isInPlaceOfFile = !file.endsWith(".html") && /html/.test(answer.headers.get("Content-Type"));
    return isInPlaceOfFile ? null : answer;
  }

  const text = await answer.clone().text();
  const isBackAtThisVersion = text.includes(FOLDER);
  if (isBackAtThisVersion) await (await caches.open(NAME)).delete(OUTDATED);
  return /playground-\w+\/playground\.js/.test(text) ? answer : null;
}

async function kept(address, request) {
  const options = { ignoreVary: true };
  const cache = await caches.open(NAME);
  return (await cache.match(address, options)) ?? (await caches.match(address, options)) ?? fetch(request);
}
