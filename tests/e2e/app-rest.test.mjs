// A page that waits requests no frames and no timers.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { countWork, frames } from "./lib/frames.mjs";
import { button, command, openLink, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

/**
 * Waits until the page requests nothing for 30 frames.
 * @param {import("playwright-core").Page} page
 * @param {string} what
 */
async function rests(page, what) {
  const asked = () => page.evaluate(() => window.asked);
  for (let attempt = 0; attempt < 10; attempt++) {
    const earlier = await asked();
    await frames(page, 30);
    if ((await asked()) === earlier) return;
  }
  assert.fail(`${what} does not come to rest`);
}

test("a paused sandbox rests, and goes on for play and for a long jump", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s", stored: ["panel", "diagram"], prepare: countWork });
  await rests(page, "a link");
  await button(page, /^Play$/).click();
  await until(page, "time runs", (now) => now.t > 1_010_000);
  await button(page, /^Pause$/).click();
  await rests(page, "a pause");
  await command(page, "seek", { t: 100_000_000 });
  await until(page, "the end of the jump", (now) => now.t === 100_000_000);
  await rests(page, "a jump");
});

test("a lesson, a level and the whiteboard rest while they wait", async (t) => {
  const page = await openPage(t, { prepare: countWork });
  for (const [link, layout] of [
    ["#lesson=one-server", "lesson"],
    ["#level=1", "level"],
    ["#board", "board"],
  ]) {
    await openLink(page, link);
    await page.locator(`[data-layout=${layout}]`).waitFor();
    await rests(page, link);
  }
});
