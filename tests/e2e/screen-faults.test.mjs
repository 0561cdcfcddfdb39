// The helper of the screen tests finds each kind of fault, and accepts what a user can reach.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { screenFaults, watchFocus } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const COVER = 'style="position: absolute; inset: 0"';
const lowBox = (overflow) => `<div style="height: 40px; overflow: ${overflow}"><br><br><button>Go</button></div>`;

test("covered controls, overlapping labels and a lost focus are found", async (t) => {
  const page = await openPage(t, { url: "about:blank", wait: null });
  for (const [html, expected, options] of [
    [`<button>Go</button><div id="lid" ${COVER}></div>`, ["button “Go” is covered by div “lid”"]],
    [`<button>Go</button><div class="pop" ${COVER}>A card</div>`, []],
    [lowBox("hidden"), ["button “Go” is cut off"]],
    [lowBox("auto"), []],
    [lowBox("auto"), ["button “Go” is cut off"], { inView: "button" }],
    ['<button style="margin-left: 100vw">Go</button>', ["button “Go” leaves the window"]],
    ['<button style="width: 20px">Partition</button>', ["button “Partition” is too narrow for its label"]],
    ['<b>One</b><b style="margin-left: -9px">Two</b>', ["“One” overlaps “Two”"]],
  ]) {
    await page.setContent(`<!doctype html>${html}`);
    assert.deepEqual(await screenFaults(page, options), expected, html);
  }

  await page.setContent('<button onclick="this.remove()">Go</button>');
  await page.evaluate(watchFocus);
  await page.getByRole("button").press("Enter");
  assert.deepEqual(await screenFaults(page), ["button “Go” has lost the focus to the body"]);
});
