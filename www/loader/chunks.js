// Starts a release, and loads its chunks and the scenarios of the library on demand. `xtask/split` bundles this script
// with those of wasm-bindgen and `wasm_split`. `web/src/host/loading.rs` is the other side.

import { abortDownloads, download, downloadModule, moduleResponse } from "./downloads.js";
import { linkedStory } from "./link-hash.mjs";
import { opensSandbox, SANDBOX_BUTTONS } from "./sandbox.js";
import { createWaiting, PATIENCE } from "./waiting.js";

/**
 * @typedef {object} Host The functions and facts that `boot.js` provides.
 * @property {string} folder the folder of the chunks; empty in the one-file page
 * @property {import("./downloads.js").Load} load
 * @property {(name: string) => Promise<void>} dress loads a stylesheet
 * @property {Promise<unknown>} prepared resolves when the styles and translations are there
 * @property {(what: string) => string | null} chosen reads a stored preference
 * @property {() => void} complete reports that all chunks are linked
 * @property {() => void} keepOffline installs the service worker
 * @property {() => Promise<void>} reloadIfOutdated reloads an unused page whose version has left the host
 * @property {() => Promise<void>} onRefusedStart does the same for a page that cannot open its URL
 * @property {(isOpening: () => boolean) => () => Promise<void>} holdCommandsWhile delays the embedding page's commands
 * @property {Function} card
 * @property {(text: string) => string} said
 * @property {boolean} embed
 * @property {boolean} isPacked
 */

/**
 * @typedef {object} PageModule
 * @property {(options: { module_or_path: Promise<Response> }) => Promise<unknown>} initialise
 * @property {(chunk: string) => Promise<boolean>} link
 * @property {() => void} mount
 * @property {Record<string, string[]>} files the files of each chunk; chunks share some
 */

const FIRST_FILE = "playground_bg.wasm";

/** The elements that open a tool. */
const TOOL_BUTTONS =
  ":is(.top, .pops) [aria-haspopup=dialog], .chooser, .story-toggle, [role=search], #open-settings, .tabs > :not(#tab-story, #tab-inspect), .way-on:nth-child(n + 3):not([href='#board'])";

/** A pointer or the focus that rests on a button for this many milliseconds is not just passing. */
const REST_TIME = 300;

/** The longest time in which a fast line brings the first file, and then the sandbox's chunk, in milliseconds. */
const FAST_DOWNLOAD = 1500;

/**
 * Waits for a result, but not longer than this.
 * @param {number} milliseconds
 * @param {unknown} result
 */
const atMost = (milliseconds, result) => Promise.race([result, new Promise((end) => setTimeout(end, milliseconds))]);

/**
 * Loads what the URL needs, and mounts the page.
 * @param {Host} host
 * @param {PageModule} page
 */
export async function startRelease(host, page) {
  /** @type {import("./downloads.js").Load} */
  const load = (file, options) => host.load(host.folder + file, options);
  const instantiate = () => page.initialise({ module_or_path: moduleResponse(FIRST_FILE) });
  const startedAt = performance.now();
  const firstFile = downloadModule(load, FIRST_FILE);
  const instantiated = firstFile.then(instantiate);

  /** @param {string} name */
  const comesWithTools = (name) => name !== "tools" && !(host.embed && name === "diagrams");

  /** @param {string} name */
  async function loadChunk(name) {
    const files = (page.files[name] ?? []).map((file) => downloadModule(load, file));
    const others = name === "tools" ? Object.keys(page.files).filter(comesWithTools) : [];
    await Promise.all([
      instantiated,
      ...files,
      ...others.map(loadChunk),
      ["game", "board"].includes(name) && host.dress("levels"),
    ]);
    if (!(await page.link(name))) throw new Error(`the browser refuses the chunk "${name}"`);
    if (name === "tools") host.complete();
  }

  /** @type {Map<string, string>} */
  const scenarioTexts = new Map();
  /** @param {string} name */
  async function loadScenario(name) {
    // A local copy has the scenarios only inside the tools.
    if (isLocal(host)) return loadChunk("tools");
    const json = new TextDecoder().decode(await download(load, `scenarios/${name}.json`));
    for (const entry of Object.entries(JSON.parse(json))) scenarioTexts.set(...entry);
  }

  // This guess only saves a round trip: the page asks for whatever it still lacks, and reports a failure then.
  async function preload() {
    if (isLocal(host) || (!host.embed && host.chosen("layout") === "tools")) return loadChunk("tools");
    if (/^#library|[#&]trial=/.test(location.hash)) return loadChunk("tools");
    if (host.embed && /[?&](charts=1|settings=\w|view=charts)/.test(location.search)) return loadChunk("charts");
    if (/^#logs=|(^#|&in=)(white)?board/.test(location.hash)) return loadChunk("board");
    const stories = document.querySelector("[data-stories]")?.getAttribute("data-stories") ?? "";
    const original = /&of=([\w-]+)/.exec(location.hash)?.[1] ?? linkedStory(stories, location.hash);
    if (original) return loadScenario(original);
    const [, kind, name = ""] = /#(demo|lesson|level)=([\w-]+)/.exec(location.hash) ?? [];
    if (kind) return kind === "demo" ? loadScenario(name) : loadChunk(kind === "lesson" ? "course" : "game");
  }

  // The first picture needs none of the sandbox's files, so they must not take its bandwidth. The shared ones are small
  // but many, and their round trips pass beside the first file. The large one follows while that is compiled.
  async function preloadSandbox() {
    const shared = (page.files.sandbox ?? []).filter((file) => file.startsWith("chunk_"));
    await Promise.all([
      ...shared.map((file) => downloadModule(load, file)),
      firstFile.then(() => loadChunk("sandbox")),
    ]);
  }
  const sandboxPreloaded = opensSandbox(location, host.embed) && preloadSandbox().catch(() => {});

  const hasDiagram = host.embed && /[?&]view=(roles|time)(&|$)/.test(location.search);
  const preloaded = Promise.all([preload(), hasDiagram && loadChunk("diagrams")]).catch(() => host.reloadIfOutdated());
  const downloadTime = firstFile.then(() => performance.now() - startedAt);
  const [isFastLine] = await Promise.all([
    downloadTime.then((time) => time < FAST_DOWNLOAD),
    instantiated,
    host.prepared,
  ]);
  // On a fast line, the sandbox appears whole. On a slow one, its picture does not wait for the parts around it.
  await Promise.all([atMost(PATIENCE, preloaded), isFastLine && atMost(FAST_DOWNLOAD, sandboxPreloaded)]);

  /**
   * Loads a chunk for which nobody waits. Whoever needs it later gets the message about a failure.
   * @param {string} name
   */
  const prefetch = (name) => loadChunk(name).catch(() => {});
  const prefetchSandbox = () => savesData() || prefetch("sandbox");

  /** @param {string} name */
  async function loadCode(name) {
    // In the sandbox, a card or a command may move the focus into the side panel, so that must be there first.
    await Promise.all([loadChunk(name), document.querySelector(".workspace .late-part") && loadChunk("sandbox")]);
    // The actions in a server's menu lead to the sandbox.
    if (name === "menu") prefetchSandbox();
  }

  const waiting = createWaiting(host, abortDownloads);
  waiting.onChange(host.holdCommandsWhile(() => waiting.has("scenario")));
  /** @type {Record<string, (first: string, then: () => void) => unknown>} */
  const raftLoader = {
    code: (name, then) => waiting.add("code", () => loadCode(name), then),
    prefetch,
    codeToOpen: (name, then) => waiting.add("scenario", () => loadChunk(name), then),
    scenario: (name, then) => waiting.add("scenario", () => loadScenario(name), then),
    afterCode: (then) => waiting.after("code", then),
    afterScenarios: (then) => waiting.after("scenario", then),
    refusedStart: host.onRefusedStart,
    text: (name) => scenarioTexts.get(name),
  };
  Object.assign(globalThis, { raftLoader });
  if (!host.embed) onIntent(() => prefetch("tools"));
  onRest(SANDBOX_BUTTONS, prefetchSandbox);
  onDrawing(host.keepOffline);
  // The still has the same ids as the page, so it must leave first.
  dispatchEvent(new Event("raft-mount"));
  page.mount();
}

/**
 * Returns true if all chunks are on this device: in one file, in one script, or with the page's service worker.
 * @param {Host} host
 * @returns {boolean}
 */
function isLocal({ isPacked, folder }) {
  if (isPacked || !folder) return true;
  try {
    return navigator.serviceWorker?.controller?.scriptURL === new URL("sw.js", document.baseURI).href;
  } catch {
    return false; // A sandboxed iframe must not ask for a service worker.
  }
}

const savesData = () => Reflect.get(navigator, "connection")?.saveData;

/**
 * Calls a function when the user acts on the whiteboard, where a whole story needs none of the tools.
 * @param {() => void} then
 */
function onDrawing(then) {
  const act = () => document.querySelector(".whiteboard") && !savesData() && then();
  for (const type of ["click", "keydown"]) addEventListener(type, act, { capture: true, passive: true });
}

/**
 * Calls a function when the pointer or the focus rests on one of these elements.
 * @param {string} selector
 * @param {() => unknown} then
 */
function onRest(selector, then) {
  /** @param {Event} event */
  const rest = ({ target }) => {
    const button = target instanceof Element && target.closest(selector);
    if (button) setTimeout(() => button.matches(":hover, :focus-within") && then(), REST_TIME);
  };
  for (const type of ["pointerover", "focusin"]) addEventListener(type, rest, { capture: true, passive: true });
}

/**
 * Calls a function when the user is likely to need the tools soon. They also bring the offline copy.
 * @param {() => unknown} prefetch
 */
function onIntent(prefetch) {
  const isGuided = () => /^#(lesson|level)=/.test(location.hash);
  onRest(TOOL_BUTTONS, () => isGuided() || prefetch());
  // A visitor who acts on the home page is exploring, unless the action opens a lesson or a level.
  /** @param {Event} event */
  const act = ({ target }) => {
    // The URL names a lesson or a level only after its chunk has arrived.
    if (target instanceof Element && target.closest("a[href^='#lesson='], a[href^='#level='], a[href^='#board']"))
      return;
    if (location.hash.length <= 1 && !savesData()) setTimeout(() => isGuided() || prefetch(), REST_TIME);
  };
  const signs = { click: act, keydown: act, appinstalled: prefetch };
  for (const [type, listener] of Object.entries(signs)) {
    addEventListener(type, listener, { capture: true, passive: true });
  }
  if (matchMedia("(display-mode: standalone)").matches) prefetch();
}
