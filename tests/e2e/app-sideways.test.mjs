// In a low, wide window the caption stands beside the picture: a phone held sideways, and a laptop at 200 % zoom.
// The sandbox has its side panel there instead.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { atRest } from "./lib/picture.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const WINDOWS = [
  { width: 844, height: 390 },
  { width: 640, height: 400 },
];

const PLACES = [
  { hash: "", caption: ".stage > .says", controls: ".transport button" },
  { hash: "#demo=figure-8&stop=3", caption: "#story-says", controls: "#story-next, .story-back, .answers button" },
  { hash: "#lesson=old-leader&stop=4", caption: "#lesson > .talk-text", controls: ".talk-buttons button" },
  { hash: "#demo=leader-crash&at=585ms", caption: ".notes .says", isBelow: true, controls: ".bar .play" },
];

test("the servers, the caption and the way on are in a low window together", async (t) => {
  const page = await openPage(t, { viewport: WINDOWS[0], reducedMotion: "reduce" });
  for (const { hash, caption, isBelow, controls } of PLACES) {
    if (hash) await page.evaluate((hash) => (location.hash = hash), hash);
    await page.locator(caption).waitFor();
    await page.locator(controls).first().waitFor();
    for (const size of WINDOWS) {
      const place = `${hash} at ${size.width} px`;
      await page.setViewportSize(size);
      await atRest(page);
      const picture = await page.locator(".picture-box").boundingBox();
      const text = await page.locator(caption).boundingBox();
      const gap = isBelow ? text.y - picture.y - picture.height : text.x - picture.x - picture.width;
      assert.ok(gap >= -1, `the caption is ${isBelow ? "below" : "beside"} the picture: ${place}`);
      assert.deepEqual(await screenFaults(page, { inView: `.server .face, ${caption}, ${controls}` }), [], place);
    }
  }
});

test("the bug of a story is whole beside the picture", async (t) => {
  const page = await openPage(t, {
    hash: "#demo=no-prev-check&stop=3",
    viewport: { width: 740, height: 360 },
    touch: true,
  });
  const bug = page.locator(".story-rule b");
  await bug.getByText("and not its term").waitFor();
  assert.ok(await bug.evaluate((words) => words.scrollHeight <= words.clientHeight + 1), "its last words are cut off");
});
