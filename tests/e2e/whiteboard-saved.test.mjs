// The whiteboard loses no work: closed tabs, two tabs, full storage, refused input, and the storage of older releases.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, scenario, state } from "./lib/play.mjs";
import { Author, card, savedNames } from "./lib/whiteboard.mjs";

/** @typedef {import("playwright-core").Page} Page */

const openPage = pages({ before, after }, { fresh: true });
const BOARD = { hash: "#board", reducedMotion: "reduce" };

/** @type {(page: Page, words: RegExp) => Promise<void>} */
const warns = (page, words) => page.getByRole("alert").filter({ hasText: words }).waitFor();

/** @param {Page} page */
async function otherTab(page) {
  const tab = await page.context().newPage();
  await tab.goto(openPage.server.url("#board"));
  return new Author(tab);
}

test("two stories survive closing the tab, with a pointer, a half-typed caption and a refused start", async (t) => {
  const page = await openPage(t, BOARD);
  const author = new Author(page);
  await author.press("Time out: S1");
  await author.pile(1, 2);
  await author.keep("What now?");
  await author.type("Title of the story", "Vote\n");
  await author.press("Deliver");
  await author.type("Caption", "Half a ");
  await author.press("Deliver the reply", "Saved work", "New story");
  await author.logs("S1", "1", "1 2", "1 2");
  await author.choose("Role: S1", "leader");
  await page.close();

  const later = await otherTab(page);
  await later.press(/^Untitled story/);
  await warns(later.page, /^S1 cannot be the leader/);
  await later.press("Share");
  await later.page.getByText("Correct the start before you share it.").waitFor();
  await later.press("Figure 8", "Undo");
  await warns(later.page, /^S1 cannot be the leader/);
  await later.press("Saved work", /^Vote/);
  await button(later.page, /^Move 3/).waitFor();
  assert.equal(await later.control("textbox", "Caption").inputValue(), "Half a ");
  await later.press(/^Stop 1/);
  assert.match(await card(later.page), /^RequestVote S1 to S2/);
  await axe(later.page);

  await later.press("Another ending", "Saved work", "Make a copy: Vote", "Delete: Untitled story");
  await later.press("Rename: Vote (another ending)");
  await later.type("New name", "Lost\n");
  await later.page.keyboard.press("Escape");
  await later.press("Drop");
  assert.deepEqual(await savedNames(later.page), ["Lost", "Vote (copy)", "Vote"]);
  await later.page.setViewportSize({ width: 390, height: 844 });
  await later.press("Read from the start", "Show the message");
  assert.match(await later.page.locator(".message-card").innerText(), /lastLogIndex/);
});

test("full storage deletes no story, and the board offers the file until there is room", async (t) => {
  const page = await openPage(t, BOARD);
  const author = new Author(page);
  await author.keep("Old.");
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.filler = (localStorage.filler ?? "") + "x".repeat(size);
      } catch {
        // The next piece is smaller.
      }
    }
  });
  await author.press("Time out: S1");
  await author.type("Caption", "New.");
  await warns(page, /This story is not saved\. The storage of this browser is full/);
  const [download] = await Promise.all([page.waitForEvent("download"), author.press("Save it as a file")]);
  assert.match(readFileSync(await download.path(), "utf8"), /stop Old\.\nat 0ms timeout S1\n# caption new New\.\n$/);
  assert.deepEqual(await savedNames(page), ["Old."]);
  await page.evaluate(() => localStorage.removeItem("filler"));
  await author.press("Keep this stop");
  await button(page, "Save it as a file").waitFor({ state: "detached" });
  assert.deepEqual(await savedNames(page), ["New."]);

  await page.evaluate(() => {
    const runs = Array.from({ length: 200 }, (_, at) => ({ name: `Run ${at}`, at, link: "#demo=figure-8" }));
    localStorage["raft-playground.saved"] = JSON.stringify({ raftPlayground: 1, runs });
  });
  await author.press("Drop all");
  await warns(page, /There is room for 200 saved runs/);
  await settled(page);
  await page.reload();
  await warns(page, /There is room for 200 saved runs/);
  assert.equal((await savedNames(page)).filter((name) => name.startsWith("Run")).length, 200);
  await page.evaluate(() => void Object.defineProperty(window, "localStorage", { value: null }));
  await author.press("Time out: S2");
  await warns(page, /does not let the page store data/);
});

test("a value past a limit stays in its field with a message, and the first index renumbers", async (t) => {
  const page = await openPage(t, BOARD);
  const author = new Author(page);
  await author.logs("S1", "100 101");
  await warns(page, /“100” is not a number from 1 to 99/);
  assert.equal(await author.control("textbox", "S1, entry 1").inputValue(), "100 101");
  assert.deepEqual((await state(page)).servers[0].log, []);
  await author.control("textbox", "S1, entry 1").fill("1 ".repeat(38));
  await author.type("S1, entry 39", "2 2 3");
  await warns(page, /at most 40 entries/);
  await author.type("First index", "101\n");
  assert.equal(await author.control("textbox", "S1, entry 140").inputValue(), "2");
  await page.getByText(/cannot check whether Raft can reach/).waitFor();
  await author.press("Time out: S1");
  await author.pile(1, 2);
  assert.match(await card(page), /lastLogIndex 140 lastLogTerm 2/);
});

test("the saved runs and the autosave of 0.1.4 open, and only an edit adds a story", async (t) => {
  const stored = JSON.parse(readFileSync(new URL("storage-0.1.4.json", import.meta.url), "utf8"));
  const page = await openPage(t, BOARD);
  const author = new Author(page);
  await page.evaluate((all) => void Object.assign(localStorage, all), stored);
  await author.logs("S1", "1");
  await page.goto(openPage.server.url(""));
  await page.locator(".resume").click();
  await author.press(/^Stop 5/, "Saved work", /^For the lecture/, /^Stop 2/);
  assert.match(await scenario(page), /^title Back with a high term$/m);
  await author.press("Read from the start", "Experiment from here", "Time out: N2");
  assert.deepEqual(await savedNames(page), ["Untitled story", "For the lecture"]);
});

test("the stories, drafts and autosave of 0.1.5 open whole, and stay as they were stored", async (t) => {
  const stored = JSON.parse(readFileSync(new URL("storage-0.1.5.json", import.meta.url), "utf8"));
  const prepare = (page) => page.addInitScript((all) => void Object.assign(localStorage, all), stored);
  const page = await openPage(t, { reducedMotion: "reduce", prepare });
  const author = new Author(page);
  await page.locator(".resume").click();
  await settled(page);
  assert.match(await scenario(page), /at 1s crash \w+\nat 1s stop The leader is down\.\n$/);
  await page.keyboard.press("'");
  await author.press(/^Untitled story/);
  await warns(page, /^S1 cannot be the leader/);
  assert.equal(await author.control("textbox", "S3, entry 2").inputValue(), "2");
  await author.press("Saved work", /^Vote/);
  await button(page, /^Move 2/).waitFor();
  assert.equal(await author.control("textbox", "Caption").inputValue(), "Half a ");
  await author.press("Stop 1: What now?");
  assert.equal(await author.control("textbox", "Caption").inputValue(), "What does S2 ");
  assert.match(await card(page), /^RequestVote S1 to S2/);
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  const kept = await page.evaluate(() => ({ ...localStorage }));
  // The last run has become a record.
  delete stored["raft-playground.last"];
  for (const [key, text] of Object.entries(stored)) assert.equal(kept[key], text, key);
});

test("a story that another tab deletes is not called saved, until it is saved again", async (t) => {
  const page = await openPage(t, BOARD);
  const sign = page.getByRole("banner").getByText("Saved", { exact: true });
  await new Author(page).keep("Mine.");
  await sign.waitFor();
  const other = await otherTab(page);
  await other.press("Saved work", "Delete: Mine.");
  await sign.waitFor({ state: "hidden" });
  await button(other.page.getByRole("dialog"), "Undo").click();
  await sign.waitFor();
  await other.press("Delete: Mine.");
  await warns(page, /not saved\. It was deleted/);
  await settled(page);
  await page.reload();
  await warns(page, /not saved\. It was deleted/);
  assert.deepEqual(await savedNames(page), []);
  await button(page, "Save it again").click();
  await sign.waitFor();
  assert.deepEqual(await savedNames(page), ["Mine."]);
});
