// Inter, the page's first choice of font. Only the photographed pages get it, so the tests keep the machine's fonts.

import { readFileSync } from "node:fs";

/** @typedef {import("playwright-core").Page} Page */

/** The subset `extra` has the arrows and ticks. */
const FILES = ["latin-wght-normal", "latin-wght-italic", "extra-wght-normal"];

/** Chromium's flags for text that is spaced as on a sharp screen, and has no coloured fringes. */
export const TEXT_FLAGS = ["--font-render-hinting=none", "--disable-lcd-text"];

const FACES = FILES.map((file) => ({
  style: file.endsWith("italic") ? "italic" : "normal",
  base64: readFileSync(new URL(import.meta.resolve(`@fontsource-variable/inter/files/inter-${file}.woff2`)), "base64"),
}));

/**
 * Gives a page and its iframes the font before they load.
 * @param {Page} page
 */
export const addInter = (page) =>
  page.addInitScript((faces) => {
    for (const { style, base64 } of faces) {
      const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
      document.fonts.add(new FontFace("Inter", bytes, { style, weight: "100 900" }));
    }
  }, FACES);

/**
 * Fails unless Chromium has drawn most letters of the buttons, the title and the picture in Inter.
 * @param {Page} page
 */
export async function requireInter(page) {
  const tools = await page.context().newCDPSession(page);
  const { root } = await tools.send("DOM.getDocument");
  await tools.send("CSS.enable");
  const { nodeIds } = await tools.send("DOM.querySelectorAll", {
    nodeId: root.nodeId,
    selector: "button, h1, svg text",
  });
  const answers = await Promise.all(nodeIds.map((nodeId) => tools.send("CSS.getPlatformFontsForNode", { nodeId })));
  await tools.detach();
  const fonts = answers.flatMap(({ fonts }) => fonts);
  const others = fonts.filter(({ familyName }) => !familyName.startsWith("Inter"));
  const letters = (/** @type {typeof fonts} */ some) => some.reduce((sum, { glyphCount }) => sum + glyphCount, 0);
  if (2 * letters(others) >= letters(fonts)) {
    const names = new Set(others.map(({ familyName }) => familyName));
    throw new Error(`the page is not drawn in Inter, but in ${[...names].join(", ")}`);
  }
}
