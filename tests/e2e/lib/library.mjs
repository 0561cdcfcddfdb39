// A visitor of the library.

/** @typedef {import("playwright-core").Page} Page */

/**
 * Goes to a section of the open library.
 * @param {Page} page
 * @param {string} name
 */
export async function chooseSection(page, name) {
  await page.locator(".topics").getByRole("link", { name }).click();
  await page.getByRole("main", { name }).waitFor();
}

/**
 * Opens the library by its key, and then a section.
 * @param {Page} page
 * @param {string} [section]
 */
export async function openLibrary(page, section = "Start here") {
  await page.keyboard.press("o");
  await chooseSection(page, section);
}

/**
 * Waits until the card of each story has its picture.
 * @param {Page} page
 */
export const picturesDrawn = (page) =>
  page.waitForFunction(
    () => [...document.querySelectorAll("[data-story]")].every((card) => card.querySelector(".key-stop svg text")),
    undefined,
    { timeout: 60_000 },
  );
