// The texts of the library and of a search are hidden while the run differs.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, command, openTab, showEvents } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";

const openPage = pages({ before, after });

const STILL = { stored: ["tools"], reducedMotion: "reduce" };
const STORY = "#demo=double-vote&at=1s";
const OF_LIBRARY = /S2 votes again, and S3 wins too/;

const hashOf = (text) => `#text=${encodeURIComponent(text)}`;

/** Waits until the event list of the first ten seconds has these words, or lacks them. */
async function listed(page, words, isListed) {
  await command(page, "seek", { t: 10_000_000 });
  await showEvents(page);
  const lines = () => page.locator("ol.story").innerText();
  await poll(`${words} listed: ${isListed}`, lines, (text) => words.test(text) === isListed);
}

async function toggleOneVote(page) {
  await openTab(page, "Rules");
  await page.getByRole("switch", { name: "One vote per term" }).click();
}

async function reload(page) {
  await page.locator("html:not([data-url-behind])").waitFor();
  await page.reload();
  await button(page, /^Share/).waitFor();
}

test("the result of a search announces no violation with all rules on, even after a reload", async (t) => {
  const page = await openPage(t, { ...STILL, hash: hashOf("raft 1\nbug double-vote\n") });
  await openTab(page, "Rules");
  await button(page, "Search for a violation").click();
  await button(page, "Open it").click({ timeout: 90_000 });
  await listed(page, /Election Safety is violated/, true);

  await reload(page);
  await openTab(page, "Rules");
  await button(page, "All rules on").click();
  await listed(page, /is violated|expected violated/, false);
  assert.doesNotMatch(await page.locator("body").innerText(), /Election Safety is violated|violates Election Safety/);

  await reload(page);
  await listed(page, /is violated|expected violated/, false);
  const toStory = button(page, "Read from the start");
  assert.equal(await toStory.count(), 0, "without captions, the run is no story");
  await toggleOneVote(page);
  await toStory.waitFor();
});

test("a typed seed hides the captions of the library, and the text stays as typed", async (t) => {
  const page = await openPage(t, { ...STILL, hash: STORY });
  const field = page.getByRole("textbox", { name: "Text of this run" });
  await openTab(page, "Text");
  const original = await field.inputValue();

  for (const typed of [original.replace("servers 3", "servers 3\nseed 2"), original]) {
    await openTab(page, "Text");
    await field.fill(typed);
    await page.getByText(typed === original ? "The run matches this text." : /^The struck-out lines/).waitFor();
    assert.equal(await field.inputValue(), typed);
    const struck = await page.locator(".ed-line.unused").allTextContents();
    const texts = typed.split("\n").filter((line) => /\b(expect|note|mark|ask|because|point messages) /.test(line));
    assert.deepEqual(struck, typed === original ? [] : texts.filter((line) => !/^(#|about)/.test(line)));
    await listed(page, OF_LIBRARY, typed === original);
  }
});

test("the file and the link of the Text tab hide the captions that a typed seed has hidden", async (t) => {
  const page = await openPage(t, { ...STILL, hash: STORY });
  const field = page.getByRole("textbox", { name: "Text of this run" });
  await openTab(page, "Text");
  await field.fill((await field.inputValue()).replace("servers 3", "servers 3\nseed 2 # my seed"));
  await listed(page, OF_LIBRARY, false);

  await openTab(page, "Text");
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Download .raft").click()]);
  const text = await readFile(await file.path(), "utf8");
  assert.match(text, /# my seed/);
  assert.match(text, /^supplied /m);

  await page.locator(".editor-bar [aria-expanded]").click();
  const link = await poll("a link", () => page.locator("#editor-link").inputValue(), Boolean);
  const friend = await openPage(t, { ...STILL, hash: new URL(link).hash });
  await listed(friend, /S3/, true);
  await listed(friend, OF_LIBRARY, false);
});
