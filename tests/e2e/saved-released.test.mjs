// The storage of browsers in which earlier releases ran. The files never change, because users have such data.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import { pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, openLink, openTab, scenario, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { expectEntries, write } from "./lib/program.mjs";
import { dialog, names, openSaved } from "./lib/saved.mjs";
import { chooseForm } from "./lib/share.mjs";
import { says } from "./lib/viewer.mjs";
import { Author, captionField } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

/** @param {string} name a file beside this one */
const sample = (name) => JSON.parse(readFileSync(new URL(name, import.meta.url), "utf8"));

const openWithStorageOf = (t, release, hash = "") => openWithStorage(t, sample(`storage-${release}.json`), hash);

function openWithStorage(t, stored, hash = "") {
  const prepare = (page) => page.addInitScript((all) => void Object.assign(localStorage, all), stored);
  return openPage(t, { reducedMotion: "reduce", prepare, hash });
}

async function continueFrom(t, release) {
  const page = await openWithStorageOf(t, release);
  await page.locator(".resume").click();
  await settled(page);
  return page;
}

test("a sandbox of 0.1.6 opens at its moment, with the public URL", async (t) => {
  const page = await continueFrom(t, "0.1.6");
  await button(page, "Stop 1: The leader is quiet.").waitFor();
  const { t: time, digest } = await state(page);
  assert.deepEqual([time, digest], [1_000_000, "d66656158e924f3f"]);
  // Share keeps the caption that its author had only typed.
  assert.match(await scenario(page), /at 1s stop Half a\n$/);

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

test("a boxed embed of 0.1.12 is found by its story's title, and keeps its id", async (t) => {
  const edited = "raft 1\ntitle The first leader\nservers 5\nat 0ms timeout S2\nat 200ms stop S2 leads.\n";
  const page = await openWithStorageOf(t, "0.1.12", `#text=${encodeURIComponent(edited)}`);
  await chooseForm(page, "Component");
  const inline = page.getByRole("checkbox", { name: "Inline in my text" });
  assert.equal(await inline.isChecked(), false);

  await inline.check();
  assert.equal(await page.getByRole("textbox", { name: "Id for your links" }).inputValue(), "raft-first");
});

test("the scenario and the program that 0.1.13 has set aside can be restored", async (t) => {
  const page = await openWithStorageOf(t, "0.1.13", "#s2.IvW4vAU0WO34v&at=157.604ms&in=tools");
  const restore = (line) => button(page.locator(".versions .with").filter({ hasText: line }), "Restore it").click();

  await page.getByRole("tab", { name: "Text" }).click();
  await restore("# My own scenario.");
  await poll(
    "the scenario is back",
    () => page.getByRole("textbox", { name: "Text of this run" }).inputValue(),
    (text) => text === "raft 1\n# My own scenario.\nservers 3\nat 0ms timeout S1\n",
  );

  const editor = await write(page);
  await restore("// My own program.");
  await poll(
    "the program is back",
    () => editor.innerText(),
    (code) => code.trim() === "// My own program.",
  );
});

/** Checks the two runs of 0.1.12, of which that version could open only the first. */
async function checkRunsOf0112(page) {
  assert.deepEqual(await names(page), ["A crash", "From a later version"]);
  await dialog(page)
    .getByText(/^Needs a newer version/)
    .waitFor();

  await dialog(page).locator(".saved-runs .kept-open").first().click();
  await until(page, "the saved moment", (now) => now.t === 1_000_000 && now.digest === "ca585fdc169ac793");
}

test("the runs that 0.1.12 has stored under a spare key open", async (t) => {
  const page = await openWithStorageOf(t, "0.1.12", "#tools");
  await openSaved(page);
  await checkRunsOf0112(page);
});

test("the chapter that 0.1.12 has stored under a spare key continues at its stop", async (t) => {
  const page = await openWithStorageOf(t, "0.1.12", "#library=course");
  await page.locator('a[href$="#lesson=old-leader&stop=2"]').first().waitFor();
});

test("work that 0.1.12 has exported is imported with its unread run", async (t) => {
  const page = await openPage(t, { hash: "#tools", reducedMotion: "reduce" });
  await openSaved(page);
  await page.getByLabel("Import a file").setInputFiles(fileURLToPath(new URL("export-0.1.12.json", import.meta.url)));
  await page.getByText("New runs: 2.").waitFor();
  await checkRunsOf0112(page);
});

/**
 * Returns the ways to open a page whose storage has the work of a release: from its storage, and from its backup.
 * @param {string} release
 * @param {number} runs the number of saved runs in that work
 * @returns {Record<string, (t: import("node:test").TestContext) => Promise<import("playwright-core").Page>>}
 */
const workOf = (release, runs) => ({
  storage: (t) => openWithStorageOf(t, release, "#tools"),
  async backup(t) {
    const page = await openPage(t, { hash: "#tools", reducedMotion: "reduce" });
    await openSaved(page);
    const file = fileURLToPath(new URL(`export-${release}.json`, import.meta.url));
    await page.getByLabel("Import a file").setInputFiles(file);
    await page.getByText(new RegExp(`^New runs: ${runs}\\..*was added to yours\\.$`)).waitFor();
    await page.keyboard.press("Escape");
    return page;
  },
});

const WORK_OF_020 = workOf("0.2.0", 2);

for (const [source, openWork] of Object.entries(WORK_OF_020)) {
  test(`the ${source} of 0.2.0 has a program's run with its branch, and the program`, async (t) => {
    const page = await openWork(t);
    await openSaved(page);
    assert.deepEqual(await names(page), ["My Raft", "A story"]);

    await button(page, /^My Raft/).click();
    await until(page, "the saved moment", (now) => now.t === 2_000_000);
    await button(page, "1 other branch").waitFor();
    assert.match(await scenario(page), /\nseed 3\nat 800ms crash leader\n$/);
    assert.match(await (await write(page)).innerText(), /A small Raft, written from PROTOCOL\.md/);
  });

  test(`the ${source} of 0.2.0 has a half-typed note, the stops of two chapters, and two exams`, async (t) => {
    const page = await openWork(t);
    await openSaved(page);
    await button(page, /^A story/).click();
    await poll(
      "the half-typed note",
      () => captionField(page).inputValue(),
      (typed) => typed === "Half a ",
    );

    await openLink(page, "#library=course");
    for (const stop of ["old-leader&stop=5", "one-vote&stop=3"]) {
      await page.locator(`a[href$="#lesson=${stop}"]`).first().waitFor();
    }

    await openLink(page, "#make-exam");
    assert.match(await page.locator("#exam-link").inputValue(), /#exam=2\.mixed\.easy\.3\.8$/);
    await button(page, "Restore it").click();
    assert.match(await page.locator("#exam-link").inputValue(), /#exam=2\.mixed\.easy\.3\.7$/);
  });
}

test("an import keeps each value in the backup of 0.2.0", async (t) => {
  const page = await WORK_OF_020.backup(t);
  const stored = await page.evaluate(() => ({ ...localStorage }));

  // The list of runs has its own tests, the last run becomes a record, and a backup has no preference.
  const values = Object.entries(sample("storage-0.2.0.json")).filter(([key]) => !/\.(saved|last|panel)$/.test(key));
  for (const [key, value] of values) assert.equal(stored[key], value, key);
});

test("a history entry of 0.2.0 has its named branches after a reload", async (t) => {
  const page = await openPage(t, { fresh: true, hash: "#tools", reducedMotion: "reduce" });
  await settled(page);
  await page.evaluate(({ state, url }) => history.pushState(state, "", url), sample("history-0.2.0.json"));
  await page.reload();
  await settled(page);
  assert.match(await scenario(page), /\nat 600ms crash leader\n/);

  await button(page, "1 other branch").click();
  const fields = page.getByRole("textbox", { name: /^Name of (this|the) branch/ });
  assert.deepEqual([await fields.first().inputValue(), await fields.last().inputValue()], ["crash", "calm"]);
});

/** The check of each run of 0.3.0 whose link lacks its servers or its role, by the run's name. */
const RUNS_OF_030 = {
  // The built-in Raft stands in while a rule is off. Unlike the program, it adds an empty entry.
  async "My Raft"(page) {
    await expectEntries(page, 2, "the built-in Raft");
    await openTab(page, "Rules");
    await page.getByRole("switch", { name: "One vote per term" }).click();
    await expectEntries(page, 1, "the program");
  },

  // The exercise allows no requests, except to its author.
  async "My exercise"(page) {
    await page.locator(".goal").waitFor();
    await button(page, /^Write x/).waitFor();
  },

  // The student has replaced the teacher's rule, which only the stored exercise has.
  async "My attempt"(page) {
    assert.match(await scenario(page), /^rule majority = 1$/m);
    assert.equal(await button(page, /^Write x/).count(), 0);
    await button(page, "Start over").click();
    await button(page, /^Share$/).click();
    assert.match(await page.locator("#share-text").inputValue(), /^rule majority = voters \/ 2$/m);
    await page.keyboard.press("Escape");
  },
};

async function openSavedRun(page, name) {
  // The keys of the page do not work in a field.
  await button(page, /^Share$/).focus();
  await openSaved(page);
  await button(page.locator(".saved-runs"), new RegExp(`^${name}`)).click();
  await dialog(page).waitFor({ state: "detached" });
  await settled(page);
}

for (const [source, openWork] of Object.entries(workOf("0.3.0", 5))) {
  test(`the ${source} of 0.3.0 has the servers and the role of each run, and a half-typed note`, async (t) => {
    const page = await openWork(t);

    // The stored program must not take the place of a recording's servers.
    await openSavedRun(page, "A recording");
    await write(page);
    await button(page, "Run on the servers").waitFor();
    assert.equal(await page.getByText("The servers run your program.").count(), 0);

    for (const [name, check] of Object.entries(RUNS_OF_030)) {
      await openSavedRun(page, name);
      await check(page);
    }

    await openSavedRun(page, "A story");
    assert.equal(await captionField(page).inputValue(), "Half a ");
  });
}

for (const [name, autosave] of [
  ["My attempt", {}],
  ["My Raft", sample("autosave-0.3.0.json")],
]) {
  test(`the autosave of 0.3.0 continues with its servers and its role: ${name}`, async (t) => {
    const page = await openWithStorage(t, { ...sample("storage-0.3.0.json"), ...autosave });
    await page.locator(".resume").click();
    await settled(page);
    await RUNS_OF_030[name](page);
  });
}

test("a history entry of 0.3.0 has its servers and its role after a reload", async (t) => {
  const page = await openWithStorageOf(t, "0.3.0", "#tools");
  for (const [name, entry] of Object.entries(sample("history-0.3.0.json"))) {
    await settled(page);
    await page.evaluate(({ state, url }) => history.pushState(state, "", url), entry);
    await page.reload();
    await settled(page);
    await RUNS_OF_030[name](page);
  }
});

test("an inline embed of 0.3.0 keeps its picture", async (t) => {
  const link = readFileSync(new URL("../../core/cli/tests/stored/files/story-with-parts.txt", import.meta.url), "utf8");
  const page = await openWithStorageOf(t, "0.3.0", link.trim());
  await chooseForm(page, "Component");
  await page.getByRole("checkbox", { name: "With a picture while it loads", checked: true }).waitFor();
});
