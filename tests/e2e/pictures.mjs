// Retakes the pictures of the manual. Usage: cargo xtask pictures [NAME…]
// A picture that fails keeps its old file, and leaves a screenshot in target/shots.

import { launch, open } from "./lib/browser.mjs";
import { servePage } from "./lib/server.mjs";
import { fail, photograph } from "./pictures/capture.mjs";
import { addInter, requireInter, TEXT_FLAGS } from "./pictures/font.mjs";
import { PICTURES } from "./pictures/subjects.mjs";

/** Waits for an element, and fails if it lies outside the window. */
async function requireInView(page, selector) {
  const { x, y, width, height } = await page.locator(selector).filter({ visible: true }).first().boundingBox();
  const window = page.viewportSize();
  const [across, down] = [(x + width / 2) / window.width, (y + height / 2) / window.height];
  if (Math.min(across, down) < 0 || Math.max(across, down) > 1) throw new Error(`${selector} is outside the picture`);
}

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in PICTURES));
if (unknown.length > 0) {
  console.error(`no picture ${unknown.join(", ")}; there are: ${Object.keys(PICTURES).join(", ")}`);
  process.exit(2);
}

const browser = await launch(TEXT_FLAGS);
const server = await servePage({ unpacked: true });

async function take(name, { serve, prepare, act, shows = [], capture = photograph, ...where }) {
  const served = await serve?.();
  let opened;
  try {
    opened = await open(browser, server, {
      viewport: { width: 1024, height: 640 },
      ...where,
      url: served?.url,
      prepare: (page) => Promise.all([addInter(page), prepare?.(page)]),
    });
    const { page, problems } = opened;
    await act?.(page);
    for (const selector of shows) await requireInView(page, selector);
    // New elements fade in.
    await page.waitForTimeout(1500);
    await requireInter(page);
    await capture(page, name);
    const found = await problems();
    if (found.length > 0) throw new Error(found.join("\n"));
  } catch (error) {
    await opened?.page.screenshot({ path: `target/shots/failed-${name}.png` });
    throw error;
  } finally {
    await opened?.close();
    served?.end();
  }
}

for (const name of asked.length > 0 ? asked : Object.keys(PICTURES)) {
  await take(name, PICTURES[name]).catch((error) => fail(name, error));
}
await browser.close();
await server.close();
