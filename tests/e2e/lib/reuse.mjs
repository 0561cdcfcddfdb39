// Many cases on one page, because a load costs more than most of them.

import { frames } from "./frames.mjs";
import { settled } from "./place.mjs";
import { command } from "./play.mjs";

/** Types a fragment over the page's URL, and waits until the page has opened or refused it. */
export async function typeOver(page, hash) {
  await page.evaluate(
    (hash) =>
      new Promise((changed) => {
        addEventListener("hashchange", () => changed(), { once: true });
        const earlier = location.hash;
        location.hash = hash;
        if (location.hash === earlier) changed();
      }),
    hash,
  );
  await settled(page);
}

/** Loads a URL as a new document, even if only its fragment differs. */
export async function loadAnew(page, url) {
  await page.goto("about:blank");
  await page.goto(url);
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
}

/**
 * Returns a function that brings a page back to its present screen, which is that of `link`. It closes what is open and
 * opens the link. If `read` still finds a trace of the last case, it loads the page anew without the stored choices.
 */
export async function restorer(page, link, read) {
  const url = new URL(link, page.url()).href;
  await frames(page);
  const original = await read(page);
  return async () => {
    for (let layer = 0; layer < 2; layer++) await page.keyboard.press("Escape");
    await command(page, "load", { link });
    await page.evaluate(() => document.activeElement?.blur());
    await frames(page);
    if ((await read(page)) === original) return;
    await page.evaluate(() => localStorage.clear());
    await loadAnew(page, url);
  };
}
