// The steps of a visitor that the release needs to record its stills and pictures.

/** @typedef {import("playwright-core").Page} Page */

/**
 * Sends a command of the embed protocol to the page itself, and returns the reply.
 * @param {Page} page
 * @param {string} type
 * @param {object} [fields]
 * @returns {Promise<{ ok: boolean, error?: string, value?: unknown }>}
 */
export function command(page, type, fields = {}) {
  return page.evaluate(
    ({ type, fields }) =>
      new Promise((answered) => {
        const id = `command-${Math.random()}`;
        const listen = (/** @type {MessageEvent} */ { data }) => {
          if (data?.raftPlayground !== 1 || data.type !== "reply" || data.id !== id) return;
          removeEventListener("message", listen);
          answered(data);
        };
        addEventListener("message", listen);
        postMessage({ raftPlayground: 1, channel: "test", type, id, ...fields }, "*");
      }),
    { type, fields },
  );
}

/**
 * Waits until the servers have come to rest.
 * @param {Page} page
 */
export async function atRest(page) {
  await page.locator(".picture .server").first().waitFor();
  await page.evaluate(async () => {
    const frame = () => new Promise(requestAnimationFrame);
    await frame();
    await frame();
    while (document.querySelector("[data-sliding]")) await frame();
  });
}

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
 * Waits until the card of each story has its picture.
 * @param {Page} page
 */
export const picturesDrawn = (page) =>
  page.waitForFunction(
    () => [...document.querySelectorAll("[data-story]")].every((card) => card.querySelector(".key-stop svg text")),
    undefined,
    { timeout: 60_000 },
  );
