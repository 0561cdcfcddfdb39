// The storage of a browser in which release 0.1.6 ran. The file never changes, because users have such data.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, scenario, state } from "./lib/play.mjs";

const openPage = pages({ before, after });

test("a sandbox of 0.1.6 opens with its caption, its draft and the public URL", async (t) => {
  const stored = JSON.parse(readFileSync(new URL("storage-0.1.6.json", import.meta.url), "utf8"));
  const prepare = (page) => page.addInitScript((all) => void Object.assign(localStorage, all), stored);
  const page = await openPage(t, { reducedMotion: "reduce", prepare });
  await button(page.locator(".offer"), "Continue").click();
  await settled(page);
  assert.match(await scenario(page), /at 1s stop The leader is quiet\.\n$/);
  const { t: time, digest } = await state(page);
  assert.deepEqual([time, digest], [1_000_000, "d66656158e924f3f"]);

  await button(page, "Share").click();
  assert.match(await page.locator("#share-link").inputValue(), /^https:\/\/school\.example\/raft\/#s2\./);
  await button(page, "Captions …").click();
  assert.equal(await page.locator(".captions-card").getByRole("textbox").inputValue(), "Half a ");
});
