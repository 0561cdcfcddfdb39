// The keyboard focus stays in the page when the focused control disappears.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { settled } from "./lib/place.mjs";
import { button, link } from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after });

const STORY = "#demo=leader-crash&stop=2";
const SPLIT = `#text=${encodeURIComponent("raft 1\nat 0ms timeout S1\nat 50ms isolate S2\n")}&at=100ms`;

const control = (page, name) => button(page, name).or(link(page, name)).first();

/** Each case presses Enter on its controls. The focus ends on the control `returnsTo`, or else in the `region`. */
const CASES = [
  { hash: "", controls: [/^Play ./] },
  { hash: "#level=anyone", controls: ["Leave the game"] },
  { hash: STORY, controls: ["Experiment from here"] },
  { hash: "#demo=leader-crash&stop=end", controls: ["Keep running"] },
  { hash: SPLIT, firstKey: ";", controls: ["End the presentation"] },
  { hash: SPLIT, controls: ["Raft Playground"] },
  { hash: SPLIT, controls: ["Partition …", "Heal all links"], returnsTo: "Partition …" },
  { hash: SPLIT, query: "?embed=1&poster=0&controls=all", controls: ["Crash leader"], region: ".bar" },
  { hash: SPLIT, controls: ["Help", "What is simulated"], lastKey: "Escape", returnsTo: "Help" },
  { hash: SPLIT, controls: ["Share", "Save in this browser"], lastKey: "Escape", returnsTo: "Share" },
];

for (const { firstKey, controls, lastKey, returnsTo, region = "main", ...place } of CASES) {
  test(`the focus stays after ${controls.join(", ")}`, async (t) => {
    const page = await openPage(t, { ...place, reducedMotion: "reduce" });
    if (firstKey) await page.keyboard.press(firstKey);
    for (const name of controls) {
      await control(page, name).press("Enter");
      await settled(page);
    }
    if (lastKey) await page.keyboard.press(lastKey);
    await settled(page);
    assert.deepEqual(await screenFaults(page), []);
    const expected = returnsTo ? control(page, returnsTo) : page.locator(region);
    assert.ok(await expected.evaluate((element) => element.matches(":focus-within")), `${expected} has no focus`);
  });
}

test("a click on the background gives up the focus", async (t) => {
  const page = await openPage(t, { reducedMotion: "reduce" });
  await button(page, "Help").focus();
  await page.locator("#purpose").click();
  await frames(page);
  assert.equal(await page.locator(":focus").count(), 0);
});

test("an embed whose layout changes does not take the focus back from its page", async (t) => {
  const host = await serveHost(openPage.server.url(`?embed=1&poster=0${STORY}`));
  t.after(host.close);
  const page = await openPage(t, { url: host.url, wait: "iframe", reducedMotion: "reduce" });
  const embed = page.frames()[1];
  await embed.locator("#story-next").click();
  await page.getByRole("heading").click();
  await page.evaluate((link) => window.send({ raftPlayground: 1, type: "load", link }), SPLIT);
  await embed.locator("#story-next").waitFor({ state: "detached" });
  await frames(embed);
  assert.equal(await page.evaluate(() => document.activeElement.localName), "body");
});
