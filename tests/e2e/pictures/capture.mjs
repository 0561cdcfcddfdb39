// Takes screenshots, and saves them in docs/pictures.

import { writeFileSync } from "node:fs";

/** @typedef {import("playwright-core").Page} Page */

const MAX_BYTES = 1_000_000;

/**
 * Saves the whole window.
 * @param {Page} page
 * @param {string} name
 */
export async function photograph(page, name) {
  save(name, await screenshot(page, { quality: 80 }));
}

/**
 * Saves the open dialog.
 * @param {Page} page
 * @param {string} name
 */
export async function photographDialog(page, name) {
  await page.evaluate(() => document.activeElement.blur());
  const { x, y, width, height } = await page.getByRole("dialog").boundingBox();
  // The backdrop shows through the round corners.
  const inset = 6;
  const clip = { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset, scale: 1 };
  save(name, await screenshot(page, { clip, quality: 80 }));
}

/**
 * Returns a screenshot as WebP, which keeps the repository small.
 * @param {Page} page
 * @param {object} options of DevTools' `Page.captureScreenshot`
 */
export async function screenshot(page, options) {
  const tools = await page.context().newCDPSession(page);
  const { data } = await tools.send("Page.captureScreenshot", { format: "webp", ...options });
  return Buffer.from(data, "base64");
}

/**
 * @param {string} name
 * @param {Buffer} image
 */
export function save(name, image) {
  const path = `docs/pictures/${name}.webp`;
  if (image.length >= MAX_BYTES) throw new Error(`${path} has ${image.length} bytes; keep it under ${MAX_BYTES}`);
  writeFileSync(new URL(`../../../${path}`, import.meta.url), image);
  console.log(`${path} (${Math.ceil(image.length / 1_000)} KB)`);
}

/**
 * Reports a picture that is not retaken. The others still are.
 * @param {string} name
 * @param {Error} error
 */
export function fail(name, error) {
  console.error(`${name} failed: ${error.message}`);
  process.exitCode = 1;
}
