// The storage of browsers in which earlier releases ran. The files never change, because users have such data.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, scenario, state } from "./lib/play.mjs";
import { says } from "./lib/viewer.mjs";
import { Author, captionField } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

async function continueFrom(t, release) {
  const stored = JSON.parse(readFileSync(new URL(`storage-${release}.json`, import.meta.url), "utf8"));
  const prepare = (page) => page.addInitScript((all) => void Object.assign(localStorage, all), stored);
  const page = await openPage(t, { reducedMotion: "reduce", prepare });
  await page.locator(".resume").click();
  await settled(page);
  return page;
}

test("a sandbox of 0.1.6 opens at its moment, with the public URL", async (t) => {
  const page = await continueFrom(t, "0.1.6");
  assert.match(await scenario(page), /at 1s stop The leader is quiet\.\n$/);
  const { t: time, digest } = await state(page);
  assert.deepEqual([time, digest], [1_000_000, "d66656158e924f3f"]);

  await button(page, "Share").click();
  assert.match(await page.locator("#share-link").inputValue(), /^https:\/\/school\.example\/raft\/#s2\./);
});

// The endings are those that the viewer of 0.1.7 shows. The story of 0.1.8 has `ends-at-stop`.
for (const [release, caption, draft, ending] of [
  ["0.1.5", "The leader is down.", null, [1_301_606, "c33894f3569ffef8"]],
  ["0.1.6", "The leader is quiet.", "Half a ", [1_000_000, "d66656158e924f3f"]],
  ["0.1.7", "The write is on its way.", "Half a ", [1_112_006, "eb10406737ebedcf"]],
  ["0.1.8", "The client still waits.", "Half a ", [1_005_000, "136004846be60220"]],
]) {
  test(`a story of ${release} has its caption and draft, and keeps its ending when it is reworded`, async (t) => {
    const page = await continueFrom(t, release);
    if (!draft) await new Author(page).press("Make a story", "Edit caption");
    await button(page, `Stop 1: ${caption}`).waitFor();
    assert.equal(await captionField(page).inputValue(), draft ?? caption);
    await new Author(page).keep("Other words.");
    await button(page, "Read from the start").click();
    await page.locator("#story-next").click();
    await says(page, "Other words.");
    await page.keyboard.press("End");
    await page.locator("#story-count", { hasText: "The end" }).waitFor();
    const { t: time, digest } = await state(page);
    assert.deepEqual([time, digest], ending);
  });
}
