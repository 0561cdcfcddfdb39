// A reader of a story in the viewer. `view` is a page, or the frame of an embed.

import { screenFaults } from "./screen-faults.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} View */

/**
 * Waits for words under the picture. A caption is several elements, so spaces do not count.
 * @param {View} view
 * @param {string} words
 */
export const says = (view, words) =>
  view.waitForFunction(
    (words) => document.querySelector("#story-says")?.textContent?.replace(/\s/g, "").includes(words),
    words.replace(/\s/g, ""),
  );

/**
 * Returns the faults of the screen, and the parts of a story that need scrolling.
 * @param {View} view
 */
export async function hiddenParts(view) {
  const scrolling = await view
    .locator("html, .talk-text, .picture-frame")
    .evaluateAll((parts) =>
      parts
        .filter((part) => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1)
        .map((part) => `${part.className || part.localName} scrolls`),
    );
  const inView = ".server .face, .viewer > button, :is(header, .talk-text, .ways-onward) :is(a, button)";
  return [...scrolling, ...(await screenFaults(view, { inView }))];
}

/**
 * Returns what must be the same at each position of a story: the box of the picture, the size of a server, and *Next*.
 * @param {View} view
 */
export const fixedParts = (view) =>
  view.evaluate(() => {
    const box = (/** @type {string} */ selector) => {
      const { x, y, width, height } = document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
      return [x, y, width, height].map(Math.round);
    };
    return { picture: box(".picture-box"), server: box("#server-1 .pick").slice(2), next: box("#story-next") };
  });
