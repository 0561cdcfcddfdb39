// Languages that the page does not have: a browser's translation, and captions from right to left.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { openLink } from "./lib/play.mjs";
import { says } from "./lib/viewer.mjs";

const openPage = pages({ before, after });

/** Replaces text nodes by `<font>` elements, as Chrome does. The other language is upper case. */
const translate = (page) =>
  page.evaluate(() => {
    for (const element of document.querySelectorAll("#app :not(font, svg *)")) {
      const texts = [...element.childNodes].filter((node) => element.translate && node instanceof Text);
      for (const text of texts) {
        text.before(Object.assign(document.createElement("font"), { textContent: text.data.toUpperCase() }));
        text.remove();
      }
    }
  });

test("texts go on changing in a page that the browser translates", async (t) => {
  const page = await openPage(t, { hash: "#lesson=one-server", reducedMotion: "reduce" });
  const next = page.locator("button.primary");
  await next.filter({ hasText: "Write x=1" }).waitFor();
  await translate(page);
  await next.click();
  await next.filter({ hasText: /^Crash S1$/ }).waitFor();
  assert.equal(await page.locator(".sentence font").count(), 0, "no piece of the last caption stays");

  await openLink(
    page,
    `#text=${encodeURIComponent("raft 1\nat 1ms stop S1 waits.\nat 2ms stop Two.\nat 3ms stop Three.")}&stop=1`,
  );
  await says(page, "S1 waits.");
  assert.equal(await page.locator("#story-says [translate=no]").textContent(), "S1");
  for (const stop of [2, 3]) {
    await translate(page);
    await page.locator("#story-next").click();
    await page.locator("#story-count", { hasText: `${stop} of 3` }).waitFor();
  }
});

test("a caption has its own direction, even if it begins with a name", async (t) => {
  const text = "raft 1\nat 1ms stop يطلب S1 الأصوات من S2.\nat 2ms stop S1 يشكر S2.\nat 3ms stop S1 thanks S2.";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}`, reducedMotion: "reduce" });
  for (const [word, isRightToLeft] of [
    ["يطلب", true],
    ["يشكر", true],
    ["thanks", false],
  ]) {
    await page.locator("#story-next").click();
    await says(page, word);
    const [first, second] = await page
      .locator("#story-says .word")
      .evaluateAll((names) => names.map((name) => name.offsetLeft));
    assert.equal(first > second, isRightToLeft, word);
  }
  assert.equal(await page.locator(".stop-list [dir=rtl]").count(), 2);
});
