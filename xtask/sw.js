// The worker of this site: holds all files of one version, so that the page opens and plays without a
// network, and gives them out together, so that no two versions are mixed. Written by xtask/offline.mjs.

const VERSION = "{VERSION}";

/** The files of the page, each with its checksum. A copy with files of two versions is refused. */
const FILES = {FILES};

const scope = new URL(registration.scope);
const PREFIX = `raft-playground ${scope.pathname} `;
const NAME = PREFIX + VERSION;

const at = (file) => new URL(file, scope).href;

addEventListener("install", (event) => event.waitUntil(take()));

async function take() {
  const cache = await caches.open(NAME);
  const fetchOne = async ([file, integrity]) => {
    const answer = await fetch(new Request(at(file), { cache: "no-cache", integrity }));
    if (!answer.ok) throw new Error(`${answer.status}: ${file}`);
    // Some hosts redirect `NAME.html` to `NAME`. Browsers refuse such an answer for a page; the copy is a plain one.
    await cache.put(at(file), answer.redirected ? new Response(answer.body, answer) : answer);
  };
  try {
    await Promise.all(Object.entries(FILES).map(fetchOne));
  } catch (error) {
    await caches.delete(NAME);
    throw error;
  }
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

addEventListener("message", ({ data }) => {
  if (data === "take over") skipWaiting();
});

addEventListener("fetch", (event) => {
  const { request } = event;
  const address = new URL(request.url);
  const below = address.origin === scope.origin && address.pathname.startsWith(scope.pathname);
  if (request.method !== "GET" || !below) return;
  const path = address.pathname.slice(scope.pathname.length);
  const file = fileAt(path);
  if (file) event.respondWith(kept(at(file), request));
  // A tab of an earlier version asks for files that the host no longer has.
  else if (request.mode !== "navigate") event.respondWith(kept(at(path), request));
});

/** Returns the file at an address. Some hosts leave out `.html` and `index.html`. */
function fileAt(path) {
  if (path === "" || path === "index.html") return "./";
  return [path, `${path}.html`, `${path}index.html`].find((file) => Object.hasOwn(FILES, file));
}

async function kept(address, request) {
  const options = { ignoreVary: true };
  const cache = await caches.open(NAME);
  return (await cache.match(address, options)) ?? (await caches.match(address, options)) ?? fetch(request);
}
