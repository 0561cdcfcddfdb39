// Saves a screenshot and the URL of each page that is open when a test fails.

import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { afterEach } from "node:test";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const FOLDER = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "failures");

/** @typedef {{ url: () => string | Promise<string>, screenshot: () => Promise<Buffer> }} Page */

/**
 * Saves the evidence after each failed test of this file, before the test's own hooks close its pages.
 * @param {() => Page[]} openPages
 */
export function saveEvidenceOfFailures(openPages) {
  afterEach(async (t) => {
    if (t.error) await saveEvidence(t, openPages());
  });
}

/**
 * Returns the pages of a browser that show something.
 * @param {import("playwright-core").Browser | undefined} browser
 */
export function pagesOf(browser) {
  const pages = browser?.contexts().flatMap((context) => context.pages()) ?? [];
  return pages.filter((page) => page.url() !== "about:blank");
}

/**
 * @param {import("node:test").TestContext} t
 * @param {Page[]} pages
 */
export async function saveEvidence(t, pages) {
  const folder = join(FOLDER, basename(process.argv[1], ".test.mjs"));
  const name = (t.fullName ?? t.name).replaceAll(/\W+/g, "-").slice(-160);
  mkdirSync(folder, { recursive: true });
  for (const [index, page] of pages.entries()) {
    const path = join(folder, `${name}-${index + 1}`);
    try {
      writeFileSync(`${path}.txt`, `${await page.url()}\n`);
      writeFileSync(`${path}.png`, await page.screenshot());
      t.diagnostic(`screenshot and URL: ${path}.png and .txt`);
    } catch (error) {
      // A crashed page must not hide the test's own error.
      t.diagnostic(`no screenshot: ${error}`);
    }
  }
}
