// The place that a page shows, as data that two pages or two versions can compare.

import { state } from "./play.mjs";
import { readUntil } from "./poll.mjs";

/**
 * Returns the layout, the name of what is open, the dialog, the notice, and the moment of the run.
 * @param {import("playwright-core").Page} page
 */
export async function place(page) {
  const shown = await page.evaluate(() => {
    const text = (/** @type {string} */ selector) => document.querySelector(selector)?.textContent?.trim() ?? "";
    return {
      layout: document.querySelector(".app")?.getAttribute("data-layout"),
      name:
        text("#rule-step-name span") ||
        text("#lesson-name, #level-name, #library-section, .chooser b, header h1:not(.brand)"),
      dialog: text("#dialog-title"),
      notice: text(".notice:not(.offer) > b"),
    };
  });
  const { t, digest } = await state(page);
  return { ...shown, t, digest };
}

/**
 * Reads a value until it is the expected one, and returns the last value that was read.
 * @template T
 * @param {() => Promise<T>} read
 * @param {T} expected
 */
export const eventually = (read, expected) =>
  readUntil(read, (value) => JSON.stringify(value) === JSON.stringify(expected));

/**
 * Waits until the page has opened its URL, and the URL has followed the screen.
 * @param {import("playwright-core").Page} page
 */
export const settled = (page) =>
  page.waitForFunction(async () => {
    // A click leaves its dialog in one frame, and the layout follows in the next.
    for (let calm = 0; calm < 3;) {
      await new Promise(requestAnimationFrame);
      // An embed never writes its URL.
      const isBusy = document.querySelector("html[data-url-behind]:not([data-embed]), .boot-loading");
      calm = document.querySelector("html[data-boot=ready]") && !isBusy ? calm + 1 : 0;
    }
    return true;
  });

/**
 * Returns the fragment of the URL, once it has followed the screen.
 * @param {import("playwright-core").Page} page
 */
export const fragment = (page) => settled(page).then(() => page.evaluate(() => location.hash));
