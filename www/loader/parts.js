// Loads the later parts of a release, and the scenarios of the library. `xtask/split` appends the files of this folder to
// the module's script, so they cost no request, and a page in one piece does not have them.
//
// `module-files.mjs` lists the files.
//
// `data-loaded` of the element `html` is "reader" or "all". `web/src/dom/loading.rs` is the other side.

import { fromColumns } from "./columns.mjs";
import { holdInputs } from "./held-inputs.js";
import { CODE_OF_SCENARIO, MODULE_FILES, READER, TOOLS } from "./module-files.mjs";
import { createWaiting } from "./waiting.js";

/** The files of the module, each with its bytes, its module and its instance when they exist. */
const partStates = MODULE_FILES.map((file) => ({ ...file }));

const partNamed = (name) => partStates.find((part) => part.name === name);

/** The elements that open a tool. The first two tabs and the first of the ways on are the reader's. */
const DOORS = ":is(.top, .pops) [aria-haspopup=dialog], [role=search], .tabs > :nth-child(n + 3), .way-on:not(:first-child)";

/** A pointer or the focus that rests on a door for so many milliseconds is not just passing. */
const RESTS = 300;

/** The texts of the scenarios that have come, by their names. */
const scenarioTexts = new Map();

let readerHasArrived;
const readerArrival = new Promise((arrived) => (readerHasArrived = arrived));

/** The things that `boot.js` lends: `{ files, load, dress, card, said, chosen, complete, Missing, embed, isPacked }`. */
let host;

/**
 * Starts to load what the first picture of this address needs. When it is here, `first` gives the first part. `started` is
 * to be called when the module runs.
 */
export function loadParts(given) {
  host = given;
  const { embed, chosen } = host;
  const hasAllTools = isLocal() || (!embed && chosen("layout") === "tools");
  // The first part neither translates, nor sends messages to a parent or an opener.
  const isRead = embed || location.hash.length > 1 || chosen("last") || document.documentElement.lang !== "en" || parent !== self || opener;
  const [, kind, linked] = /#(demo|lesson|level)=([\w-]+)/.exec(location.hash) ?? [];
  // The page reports an unknown name, and asks again for a known one.
  const text = linked && !hasAllTools && loadScenario(kind === "demo" ? linked : `${kind}-${linked}`).catch(loadReader);
  const needed = [fetchModule("wasm"), hasAllTools ? loadTools() : isRead && loadReader(), text];
  const first = Promise.all(needed).then(([bytes]) => new Response(bytes, { headers: { "Content-Type": "application/wasm" } }));

  const waiting = createWaiting(host);
  let isRunning = false;
  const inputs = holdInputs({
    lacksCode: () => isRunning && !document.documentElement.dataset.loaded,
    isOpening: () => waiting.has("scenario"),
    ask: () => waiting.has("reader") || waiting.add("reader", loadReader),
  });
  waiting.onChange(inputs.release);

  const started = () => {
    isRunning = true;
    readerArrival.then(inputs.release);
    afterFirstPicture(() => loadReader().catch(() => {}));
    if (!embed) watchIntent();
  };
  globalThis.raftLoader = {
    has: (name) => partNamed(name).isReady,
    code: (name, then) => waiting.add("code", () => loadCode(name), then),
    codeToOpen: (name, then) => waiting.add("scenario", () => loadCode(name), then),
    scenario: (name, then) => waiting.add("scenario", () => (isLocal() ? loadTools() : loadScenario(name)), then),
    afterReader: (then) => readerArrival.then(then),
    afterScenarios: (then) => waiting.after("scenario", then),
    text: (name) => scenarioTexts.get(name),
  };
  return { first, started };
}

/** Returns true if all parts are on this device: in one file, in one script, or with the page's service worker. */
function isLocal() {
  try {
    const own = new URL("sw.js", document.baseURI).href;
    return host.isPacked || !host.files.scenarios || navigator.serviceWorker?.controller?.scriptURL === own;
  } catch {
    return false; // A sandboxed frame must not ask for a service worker.
  }
}

function afterFirstPicture(then) {
  // A figure without a ring has no servers.
  const stands = () => host.embed || document.querySelector(".server");
  requestAnimationFrame(() => (stands() ? setTimeout(then) : afterFirstPicture(then)));
}

/** Loads the tools before they are needed. They also bring the copy for times without a network. */
function watchIntent() {
  // Whoever needs the tools later gets the message about a failure.
  const prefetch = () => loadReader().then(loadTools).catch(() => {});
  const rest = ({ target }) => {
    const door = !/^#(lesson|level)=/.test(location.hash) && target.closest?.(DOORS);
    if (door) setTimeout(() => door.matches(":hover, :focus-within") && prefetch(), RESTS);
  };
  // A visitor who acts without a link explores the page. The action may open a lesson, which sets the address.
  const act = () => setTimeout(() => location.hash.length <= 1 && !navigator.connection?.saveData && prefetch(), RESTS);
  const signs = { pointerover: rest, focusin: rest, click: act, keyup: act, appinstalled: prefetch };
  for (const [type, listener] of Object.entries(signs)) addEventListener(type, listener, { capture: true, passive: true });
  if (matchMedia("(display-mode: standalone)").matches) prefetch();
}

async function loadReader() {
  await Promise.all([compilePart(partStates[READER]), host.dress()]);
  const { dataset } = document.documentElement;
  if (dataset.loaded !== "all") dataset.loaded = "reader";
  readerHasArrived();
}

async function loadTools() {
  await Promise.all([...partStates.slice(READER, TOOLS).map(({ name }) => loadCode(name)), compilePart(partStates[TOOLS])]);
  host.complete();
}

/** Loads a file of the module by its name, with all that it needs. */
async function loadCode(name) {
  if (name === "tools") return loadTools();
  await Promise.all([loadReader(), compilePart(partNamed(name)), name === "game" && host.dress("levels")]);
  partNamed(name).isReady = true;
}

/** Loads the file of a scenario. It also has the run with its fix. */
async function loadScenario(name) {
  const read = async () => (await fetchFile(`${host.files.scenarios}${name}.json`)).json();
  const code = CODE_OF_SCENARIO[name.split("-")[0]];
  const [texts] = await Promise.all([read(), code && loadCode(code)]);
  for (const entry of Object.entries(texts)) scenarioTexts.set(...entry);
}

async function fetchFile(file) {
  const answer = await host.load(file);
  if (!answer.ok) throw new host.Missing(`${answer.status}: ${file}`);
  return answer;
}

const fetchModule = async (name) => fromColumns(await (await fetchFile(host.files[name])).arrayBuffer());

/** Returns the later parts that a part needs, and this part. */
const withNeeds = (number) => [...MODULE_FILES[number].needs.slice(1), number];

/** Fetches and compiles a part once. After a failure, the next call tries again. */
function compilePart(part) {
  const compile = async () => {
    part.bytes = await fetchModule(part.name);
    const module = await WebAssembly.compile(part.bytes);
    part.module ??= module;
    part.bytes = null;
  };
  if (part.module) return null;
  return (part.coming ??= compile().finally(() => (part.coming = null)));
}

/**
 * Joins a part and those that it needs with the first one. A stub calls this when it misses its function. `first`
 * are the exports of the first part, and `scripts` its imports.
 */
export function joinParts(number, first, scripts) {
  const imports = { ...scripts, first };
  // A part gets the functions of an earlier one by their position in a list.
  const share = (place, { shared }) => (imports[place] = Array.from({ length: shared.length }, (_, n) => shared.get(n)));
  share(0, first);
  for (const place of withNeeds(number)) {
    const part = partStates[place];
    part.module ??= new WebAssembly.Module(part.bytes ?? fetchBlocking(part));
    part.instance ??= new WebAssembly.Instance(part.module, imports);
    if (place !== TOOLS) share(place, part.instance.exports);
  }
}

/** The last resort, for code that runs without having asked for its part: nothing else happens until the part is here. */
function fetchBlocking({ name }) {
  const request = new XMLHttpRequest();
  try {
    request.open("GET", host.files[name], false);
    // One character a byte: a blocking request gives nothing but text.
    request.overrideMimeType("text/plain; charset=x-user-defined");
    request.send();
  } catch (error) {
    throw new host.Missing(error);
  }
  if (request.status !== 200) throw new host.Missing(request.status);
  setTimeout(() => loadCode(name));
  return fromColumns(Uint8Array.from(request.responseText, (character) => character.charCodeAt(0)).buffer);
}
