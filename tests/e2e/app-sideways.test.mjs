// In a low, wide window the caption stands beside the picture: a phone held sideways, and a laptop at 200 % zoom.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { atRest } from "./lib/picture.mjs";

const openPage = pages({ before, after });

const WINDOWS = [
  { width: 844, height: 390 },
  { width: 640, height: 400 },
];

const PLACES = [
  { hash: "", caption: ".stage > .says", controls: ".transport button" },
  { hash: "#demo=figure-8&stop=3", caption: "#story-says", controls: "#story-next, .story-back, .answers button" },
  { hash: "#lesson=old-leader&stop=4", caption: "#lesson > .talk-text", controls: ".talk-buttons button" },
  { hash: "#demo=leader-crash&at=585ms", caption: ".notes .says", controls: ".bar .play" },
];

/** Runs in the page, and returns the parts that are covered or not wholly in the window. */
function hidden(parts) {
  const isHidden = (part) => {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    const isOutside = left < 0 || top < 0 || right > innerWidth || bottom > innerHeight;
    // In a chapter, each server lies under the transparent button that inspects it.
    const ownButton = `Inspect: ${part.closest(".server")?.id.replace("server-", "S")}`;
    const stack = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
    const above = stack.find((element) => element.ariaLabel !== ownButton);
    return isOutside || !(part.closest(".picture-box") ?? part).contains(above);
  };
  return parts.filter(isHidden).map((part) => part.outerHTML.slice(0, 70));
}

test("the servers, the caption and the way on are in a low window together", async (t) => {
  const page = await openPage(t, { viewport: WINDOWS[0], reducedMotion: "reduce" });
  for (const { hash, caption, controls } of PLACES) {
    if (hash) await page.evaluate((hash) => (location.hash = hash), hash);
    await page.locator(caption).waitFor();
    await page.locator(controls).first().waitFor();
    for (const size of WINDOWS) {
      const place = `${hash} at ${size.width} px`;
      await page.setViewportSize(size);
      await atRest(page);
      const picture = await page.locator(".picture-box").boundingBox();
      const text = await page.locator(caption).boundingBox();
      assert.ok(text.x >= picture.x + picture.width - 1, `the caption is beside the picture: ${place}`);
      assert.deepEqual(await page.locator(`.server .face, ${caption}, ${controls}`).evaluateAll(hidden), [], place);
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
