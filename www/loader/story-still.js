// Loads the still of the library story that the URL names, and fits it to the window.

import { linkedStory } from "./link-hash.mjs";
import { showUntilMount } from "./still-input.js";

/**
 * @typedef {object} Recording The cover of a story in a window of one size.
 * @property {number} width
 * @property {number} height
 * @property {string} view the parts of an embed, as in its attribute `data-view`; empty for a link
 * @property {string} markup
 */

const html = document.documentElement;
const query = new URLSearchParams(location.search);
const isEmbed = query.get("embed") === "1";
/** Embed codes of earlier releases name the rows of a story that has them anyway, which only hides the title bar. */
const namesRows = isEmbed && query.get("view") === "rows,legend";

/** The options with which an embed can look like its recording. `poster=0` is none, as it removes the cover. */
const KNOWN_OPTIONS = /^(embed|lang|theme|channel)=|^view=rows,legend$/;

function hasRecordedLook() {
  // `raftlab play` opens a story in the sandbox.
  if (document.querySelector("script[data-play]")) return false;
  if (html.lang !== "en" || html.dataset.theme === "projector") return false;
  return !isEmbed || [...query].every((option) => KNOWN_OPTIONS.test(option.join("=")));
}

/** The offline copy has no stills, and starts at once. A frame without an origin must not ask for it. */
const isOfflineCopy = () =>
  origin !== "null" && navigator.serviceWorker?.controller?.scriptURL === new URL("sw.js", location.href).href;

/**
 * Loads a story's file. It is a script, because a host without CORS headers gives a sandboxed frame no data.
 * @param {string} src
 * @returns {Promise<Recording[]>} none if the file does not come
 */
async function loadRecordings(src) {
  const script = Object.assign(document.createElement("script"), { src, fetchPriority: "high" });
  await new Promise((done) => document.head.append(Object.assign(script, { onload: done, onerror: done })));
  script.remove();
  return Reflect.get(globalThis, "raftStill") ?? [];
}

/** Waits for the viewer's styles, which `boot.js` loads. */
async function untilStyled() {
  while (![...document.styleSheets].some(({ href }) => href?.endsWith("/later.css"))) {
    await new Promise((loaded) => document.addEventListener("load", loaded, { capture: true, once: true }));
  }
}

/**
 * Returns the elements of the recording whose window is most like this one.
 * @param {Recording[]} recordings
 * @returns {DocumentFragment}
 */
function nearestOf(recordings) {
  /** @param {Recording} recording */
  const distance = ({ width, height }) => Math.hypot(width - innerWidth, height - innerHeight);
  const [{ markup }] = recordings.toSorted((a, b) => distance(a) - distance(b));
  const { content } = Object.assign(document.createElement("template"), { innerHTML: markup });
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (content.querySelectorAll("[data-style]"))) {
    element.style.cssText = element.dataset.style ?? "";
  }
  return content;
}

/**
 * @param {Element} still
 * @param {string} view
 */
function fitEmbed(still, view) {
  html.dataset.view = view;
  still.querySelector("h1")?.classList.toggle("unseen", namesRows);
  still.querySelector(".open-full")?.setAttribute("href", location.pathname + location.hash);
}

/** @param {Element} still */
function fitLink(still) {
  // Only a link with the story's name opens it as a part of the library.
  if (!location.hash.startsWith("#demo=")) {
    still.querySelector(".chooser")?.classList.remove("in-library");
    still.querySelector(".chooser small")?.replaceChildren("Library");
  }
  if (parent === window) document.getElementById("story-next")?.focus({ preventScroll: true });
}

/**
 * Shows the still of the linked story, if it has one and the page is not there first.
 * @param {HTMLElement} list the element that lists the stories, and whose place the still takes
 */
export async function showStory(list) {
  const { stories = "", stills } = list.dataset;
  const { hash } = location;
  const name = linkedStory(stories, hash);
  if (!name || !hasRecordedLook() || isOfflineCopy()) return;
  const [all] = await Promise.all([loadRecordings(`${stills}${name}.js`), untilStyled()]);
  const recordings = all.filter(({ view }) => (namesRows ? view.includes("rows") : isEmbed === (view !== "")));
  if (recordings.length === 0 || html.dataset.boot !== "loading" || location.hash !== hash) return;

  const still = showUntilMount(list, nearestOf(recordings));
  // `chunks.js` reads the list too, and may come later.
  still.dataset.stories = stories;
  if (isEmbed) fitEmbed(still, recordings[0].view);
  else fitLink(still);
  // The styles fit all other parts to the window.
  addEventListener("resize", () => {
    if (!still.isConnected) return;
    still.querySelector(".picture")?.replaceWith(nearestOf(recordings).querySelector(".picture") ?? "");
  });
}
