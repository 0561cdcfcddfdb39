// A visitor of the library.

import { chooseSection, picturesDrawn } from "../../../xtask/built-page/visitor.mjs";

export { chooseSection, picturesDrawn };

/**
 * Opens the library by its key, and then a section.
 * @param {import("playwright-core").Page} page
 * @param {string} [section]
 */
export async function openLibrary(page, section = "Start here") {
  await page.keyboard.press("o");
  await chooseSection(page, section);
}
