// Waits in frames and not in milliseconds: the page works once per frame, so a slow machine gets as far as a fast one.

import assert from "node:assert/strict";

/** Waits until a page or an iframe has drawn so many frames. Three cover a change, its measurement and the new layout. */
export const frames = (page, count = 3) =>
  page.evaluate(async (count) => {
    for (let n = 0; n < count || document.querySelector("[data-sliding]"); n++) {
      await new Promise(window.uncountedFrame ?? requestAnimationFrame);
    }
  }, count);

/** Checks that a value does not change within 20 frames, and returns it. */
export async function staysTheSame(page, read, message) {
  const before = await read();
  await frames(page, 20);
  assert.deepEqual(await read(), before, message);
  return before;
}

/** Counts the frames and timers that each page asks for in `window.asked`, except for those of `frames`. */
export const countWork = (page) =>
  page.addInitScript(() => {
    window.asked = 0;
    window.uncountedFrame = requestAnimationFrame.bind(window);
    for (const name of ["requestAnimationFrame", "setTimeout", "setInterval"]) {
      const request = window[name].bind(window);
      window[name] = (...given) => {
        window.asked += 1;
        return request(...given);
      };
    }
  });

/** Waits for a text that soon goes again. It looks in each frame, while a locator looks only twice per second. */
export const glimpse = (page, selector, text) =>
  page.waitForFunction(
    ([selector, text]) => {
      const hasText = ({ textContent }) =>
        text instanceof RegExp ? text.test(textContent) : textContent.includes(text);
      return [...document.querySelectorAll(selector)].some(
        (element) => hasText(element) && element.checkVisibility({ visibilityProperty: true }),
      );
    },
    [selector, text],
  );
