// Each way of a run onto the page: the servers run the reader's program, or the page says what they run instead, and why.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { drop } from "./lib/logs.mjs";
import { NO_EMPTY_ENTRY, changed } from "./lib/mistakes.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, openLink, openSettings, raftlabPath, state, until } from "./lib/play.mjs";
import { copyProgram, expectEntries, openShipped, run, servePlay, write } from "./lib/program.mjs";

const openPage = pages({ before, after });

/** A correct Raft whose leader starts with an empty log. */
const PROGRAM = changed(NO_EMPTY_ENTRY);
const BUILT_IN = "The servers now run the built-in Raft.";

const scenario = (title, lines = "") => `raft 1\ntitle ${title}\nservers 3\n${lines}`;
const link = (text) => `#text=${encodeURIComponent(text)}`;
const titled = (page, title) => button(page, new RegExp(`^Library.*${title}`)).waitFor();
const notice = (page, words) => page.getByRole("region", { name: "Notices" }).locator(".notice").filter({ hasText: words });

async function tabSays(page, words) {
  await page.getByRole("tab", { name: "Code" }).click();
  await page.getByRole("tabpanel").getByText(words).waitFor();
}

async function expectBuiltIn(page, why) {
  await notice(page, BUILT_IN).getByText(why).waitFor();
  await expectEntries(page, 1, "the Raft of the page");
  await tabSays(page, why);
}

async function switchRule(page) {
  await page.getByRole("tab", { name: "Rules" }).click();
  await page.getByRole("tabpanel").getByRole("searchbox").fill("at most one");
  await page.getByRole("tabpanel").getByRole("switch").filter({ visible: true }).press("Space");
}

async function newSeed(page) {
  // With some seeds, the first second has no leader.
  await page.evaluate(() => (crypto.getRandomValues = (bytes) => bytes.fill(7)));
  const tab = await page.locator(".side-panel [aria-selected=true]").evaluateAll((tabs) => tabs[0]?.id);
  await openSettings(page);
  await button(page, "New cluster").click();
  await button(page, "Repeat this run with another seed").click();
  await page.locator(".dropdown-sheet").waitFor({ state: "detached" });
  await page.locator(tab ? `#${tab}` : ".panel-toggle").click();
}

test("the program of the tab Code keeps its own runs, and the page says when the built-in Raft takes over", { timeout: 180_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, PROGRAM);
  await run(page);
  await newSeed(page);
  await expectEntries(page, 0, "another seed");
  await openLink(page, link(scenario("Linked")));
  await expectBuiltIn(page, /Your program plays this run after/);
  await run(page);
  await expectEntries(page, 0, "a link");
  await command(page, "seek", { t: 600_000 });
  await until(page, "the past", ({ t }) => t === 600_000);
  await button(page, /^Crash leader/).click();
  await switchRule(page);
  await button(notice(page, BUILT_IN), "Dismiss").click();
  await tabSays(page, /A program cannot play this run: it changes a rule of the built-in Raft/);
  await button(page, "1 other branch").click();
  await button(page.getByRole("dialog", { name: "Other branches" }), /played until/).click();
  await tabSays(page, "The servers run your program.");
  await expectEntries(page, 0, "the branch with all rules");
  await openLink(page, "#demo=first-election&in=tools");
  await expectBuiltIn(page, /Your program plays this run after/);
  await run(page);
  await expectEntries(page, 0, "the scenario of the library");
  assert.equal((await state(page)).servers.length, 5);
  assert.equal(await page.getByText(BUILT_IN).count(), 0);
});

describe("raftlab play", () => {
  let folder;
  let program;
  let served;
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "play "));
    const file = join(folder, "raft-playground.html");
    writeOneFile(file);
    program = copyProgram("javascript", "mjs", folder);
    writeFileSync(program, PROGRAM);
    served = await servePlay(raftlabPath(), file, ["node", program]);
  });
  after(() => {
    served?.child.kill();
    rmSync(folder, { recursive: true });
  });

  async function expectProgram(page, what) {
    await expectEntries(page, 0, what);
    await tabSays(page, "The servers run the program of raftlab play.");
    assert.equal(await page.getByText(BUILT_IN).count(), 0, what);
  }

  test("the program plays the last run after a reload, a link, the library, a file and a saved run", { timeout: 180_000 }, async (t) => {
    const page = await openPage(t, { stored: ["panel"], url: served.address });
    await titled(page, "raft.mjs");
    await expectProgram(page, "the start");
    await settled(page);
    await page.reload();
    await titled(page, "raft.mjs");
    await until(page, "the moment of the last run", ({ t }) => t === 1_000_000, 60_000);
    await expectProgram(page, "the last run");
    assert.equal(await page.getByText("The program is missing.").count(), 0);

    await openLink(page, `${link(scenario("Linked"))}&at=700ms`);
    await titled(page, "Linked");
    await page.reload();
    await titled(page, "Linked");
    await until(page, "the moment of the link", ({ t }) => t === 700_000, 60_000);
    await expectProgram(page, "a link after a reload");
    await button(page, "Share").click();
    await button(page, "Save in this browser").click();
    await button(page, "Save this run").click();
    await page.keyboard.press("Escape");

    await openShipped(page, "First election");
    await expectProgram(page, "the library");
    await drop(page, "dropped.raft", scenario("Dropped"));
    await titled(page, "Dropped");
    await expectProgram(page, "a dropped file");
    await page.keyboard.press("'");
    await button(page.getByRole("dialog"), /^Linked/).click();
    await titled(page, "Linked");
    await expectProgram(page, "a saved run");
    await newSeed(page);
    await expectProgram(page, "another seed");
  });

  test("a rule, a text, a lesson and a recording replace the program, the page says so, and the program returns", { timeout: 180_000 }, async (t) => {
    const page = await openPage(t, { stored: ["panel"], url: served.address });
    await expectProgram(page, "the start");
    await switchRule(page);
    await expectBuiltIn(page, /it changes a rule of the built-in Raft/);
    await switchRule(page);
    await notice(page, "The servers run your program again.").waitFor();
    await expectProgram(page, "all rules");

    const edit = async (lines) => {
      await page.getByRole("tab", { name: "Text" }).click();
      await page.getByRole("textbox", { name: "Text of this run" }).fill(scenario("Edited", lines));
    };
    await edit("set pre-vote off\n");
    await expectBuiltIn(page, /set pre-vote/);
    await edit("");
    await expectProgram(page, "a text without the setting");

    const key = await page.locator("script[data-play]").getAttribute("data-play");
    const answer = await fetch(`${served.address}run?500000`, { method: "POST", headers: { "x-raftlab": key }, body: scenario("Recorded") });
    await drop(page, "run.jsonl", await answer.text());
    await button(notice(page, "The servers repeat a recording."), "Dismiss").click();
    await tabSays(page, "your program does not run");
    await button(page, "Run on the servers").click();
    await titled(page, "raft.mjs");
    await expectProgram(page, "the first scenario");

    await openLink(page, "#lesson=first-election");
    await notice(page, BUILT_IN).getByText(/^Chapters/).waitFor();
    await expectEntries(page, 1, "a lesson");
  });
});

test("the diagram shows the roles that a program reports, and names no cause", { timeout: 180_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, PROGRAM);
  await run(page);
  await expectEntries(page, 0, "the program");
  await button(page, "Show the space-time diagram").click();
  await button(page, "Show the roles").click();

  const { servers } = await state(page);
  const { id, term } = servers.find(({ role }) => role === "leader");
  await page.locator("#roles-summary", { hasText: `Leader: ${id} (term ${term}).` }).waitFor({ state: "attached" });
  await page.locator("#roles").getByText("A program does not report why its role changes.").waitFor();
  assert.equal(await page.locator(".transition.lit").count(), 0);
});
