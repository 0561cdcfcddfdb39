// A reader of notes with inline embeds, such as the example `embed/notes.html`.

/** @typedef {import("playwright-core").Page} Page */

/** The options that open the example, and wait until its links work. */
export const EXAMPLE_NOTES = {
  path: "embed/notes.html",
  wait: 'a[href="#election"][aria-current]',
  // The example has the playground's origin, and grants it to its embeds so that they share one download.
  allow: /can escape its sandboxing/,
};

/**
 * @param {Page} page
 * @param {string} id of a component
 */
export const embedOf = (page, id) => page.frameLocator(`#${id} iframe`);

/**
 * Waits until an embed has arrived at the stop whose caption has these words. The caption need not be visible.
 * @param {Page} page
 * @param {string} id
 * @param {string} words
 */
export const arrivesAt = (page, id, words) =>
  embedOf(page, id).locator("[role=status] .story-caption", { hasText: words }).waitFor({ state: "attached" });

/**
 * Scrolls to the example's section on the partition, and follows the link to its main stop.
 * @param {Page} page
 */
export async function readPartition(page) {
  await page.getByRole("heading", { name: /partition/ }).evaluate((heading) => {
    scrollBy(0, heading.getBoundingClientRect().top - 20);
  });
  await page.getByRole("link", { name: "the larger side can commit" }).click();
  await arrivesAt(page, "partition", "Only the majority commits");
}
