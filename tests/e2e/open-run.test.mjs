// Undo, Back, a reload and Saved work bring back the whole run: its branches, its servers, its hidden captions, and the
// exercise that it is an attempt at.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { changed, NO_EMPTY_ENTRY } from "./lib/mistakes.mjs";
import { place, settled } from "./lib/place.mjs";
import {
  button,
  command,
  leader,
  link,
  newCluster,
  openLink,
  openSettings,
  openTab,
  pause,
  raftlab,
  raftlabPath,
  scenario,
  showEvents,
  speed,
  until,
} from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { expectEntries, run, write } from "./lib/program.mjs";
import { loadAnew } from "./lib/reuse.mjs";
import { openSaved, save } from "./lib/saved.mjs";

const openPage = pages({ before, after });
// The first build takes longer than a test.
before(raftlabPath);

const STILL = { stored: ["tools", "panel"], reducedMotion: "reduce" };
const PHONE = { width: 390, height: 844 };

const hashOf = (text) => `#text=${encodeURIComponent(text)}`;

/** S1 leads this cluster from the start, on any servers. */
const CLUSTER = hashOf("raft 1\nservers 3\nat 0ms timeout S1\n");

/** Its leaders add no empty entry, so their logs have one entry less than those of the built-in Raft. */
const PROGRAM = changed(NO_EMPTY_ENTRY);

// ---- Using the page ------------------------------------------------------------------------------------

const textField = (page) => page.getByRole("textbox", { name: "Text of this run" });
const notice = (page, words) => page.locator(".notice").filter({ hasText: words });
const undo = (page) => page.locator("#undo").click();
const gone = (locator) => locator.waitFor({ state: "detached" });

async function reload(page) {
  await settled(page);
  await page.reload();
  await settled(page);
}

async function continueOnHomePage(page) {
  await settled(page);
  await loadAnew(page, openPage.server.url());
  await page.locator(".resume").click();
  await settled(page);
}

async function goBack(page) {
  await settled(page);
  await page.goBack();
  await settled(page);
}

/** Pauses at a time in milliseconds, and returns the state there. */
async function seek(page, millis) {
  const t = millis * 1_000;
  await command(page, "pause");
  await command(page, "seek", { t });
  return until(page, `${millis} ms`, (now) => now.t === t);
}

async function editText(page, change) {
  await openTab(page, "Text");
  const original = await textField(page).inputValue();
  assert.notEqual(change(original), original, "the edit changes the text");
  await textField(page).fill(change(original));
  await page.getByText(/^(The run matches this text|The struck-out lines)/).waitFor();
}

async function toggleOneVote(page) {
  await openTab(page, "Rules");
  await page.getByRole("switch", { name: "One vote per term" }).click();
}

async function editRule(page, name, expression) {
  await openTab(page, "Rules");
  const toggle = button(page, "Write the rules yourself");
  if ((await toggle.getAttribute("aria-expanded")) !== "true") await toggle.click();
  const field = page.getByRole("tabpanel", { name: "Rules" }).getByRole("textbox", { name, exact: true });
  await field.fill(expression);
  await field.press("Enter");
}

/** Returns the fragment of the share link, and the text beside it. */
async function shared(page) {
  await button(page, /^Share$/).click();
  const { hash } = new URL(await page.locator("#share-link").inputValue());
  const text = await page.locator("#share-text").inputValue();
  await page.keyboard.press("Escape");
  await gone(page.locator("dialog"));
  return { hash, text };
}

/** Saves the run, and opens it from Saved work in a new document, which knows only the storage. */
async function saveAndReopen(page, name) {
  await openSaved(page);
  await save(page, name);
  await loadAnew(page, openPage.server.url("#tools"));
  await openSavedRun(page, name);
}

async function openSavedRun(page, name) {
  await openSaved(page);
  await button(page, new RegExp(`^${name}`)).click();
  await gone(page.locator("dialog"));
  await settled(page);
}

/** Returns the names that the page gives to the other branches. */
async function branches(page) {
  await page.locator("#open-branches").click();
  await page.locator(".branches").waitFor();
  const found = await page.locator(".branches .future > button > code").allTextContents();
  await page.keyboard.press("Escape");
  return found;
}

async function takeOtherBranch(page) {
  await button(page, "1 other branch").click();
  await button(page.locator(".future"), /played until/).click();
}

const openWithStorage = (t, stored) => {
  const prepare = (page) => page.addInitScript((all) => void Object.assign(localStorage, all), stored);
  return openPage(t, { ...STILL, prepare });
};

// ---- The run of a program ------------------------------------------------------------------------------

const MISSING = "The program is missing.";

async function openOnProgram(t) {
  const page = await openPage(t, { ...STILL, hash: CLUSTER });
  await write(page, PROGRAM);
  await run(page);
  return page;
}

/** Checks that the program plays a run with so many writes. */
async function expectProgram(page, writes) {
  await expectEntries(page, writes, "the program");
  assert.equal(await notice(page, /program is missing|built-in Raft/).count(), 0);
}

const expectBuiltIn = (page, writes) => expectEntries(page, writes + 1, "the built-in Raft");

/** Writes at 500 ms, and then three times at 300 ms, which starts a branch. */
async function writeInTwoBranches(page) {
  await seek(page, 500);
  await button(page, /^Write x/).click();
  await seek(page, 1_000);
  for (const millis of [300, 350, 400]) {
    await seek(page, millis);
    await button(page, /^Write x/).click();
  }
  await expectProgram(page, 3);
}

async function expectProgramInBothBranches(page) {
  await expectProgram(page, 3);
  await takeOtherBranch(page);
  await expectProgram(page, 1);
  await takeOtherBranch(page);
  await expectProgram(page, 3);
}

test("a saved run of a program reopens on it with its branch, which another start of the program keeps", async (t) => {
  const page = await openOnProgram(t);
  await writeInTwoBranches(page);
  await saveAndReopen(page, "Two ways");
  await expectProgramInBothBranches(page);

  await write(page);
  for (let starts = 0; starts < 2; starts += 1) {
    await seek(page, 1_000);
    await button(page, "Run on the servers").click();
    await until(page, "the run starts again", (now) => now.t !== 1_000_000);
  }
  await expectProgramInBothBranches(page);
  await reload(page);
  await expectProgramInBothBranches(page);

  const key = "raft-playground.saved";
  const withoutCode = await openWithStorage(t, { [key]: await page.evaluate((key) => localStorage[key], key) });
  await openSavedRun(withoutCode, "Two ways");
  await notice(withoutCode, MISSING).waitFor();
  await expectBuiltIn(withoutCode, 3);
  await write(withoutCode, PROGRAM);
  await run(withoutCode);
  await expectProgramInBothBranches(withoutCode);
});

test("Continue on the home page reopens a run on its program", async (t) => {
  const page = await openOnProgram(t);
  await seek(page, 500);
  await button(page, /^Write x/).click();

  for (let visits = 0; visits < 2; visits += 1) {
    await continueOnHomePage(page);
    await expectProgram(page, 1);
  }
});

test("a second start of the program is no step for Undo", async (t) => {
  const page = await openOnProgram(t);
  await seek(page, 1_000);
  await button(page, "Run on the servers").click();
  await until(page, "the run starts again", (now) => now.t !== 1_000_000);
  await undo(page);
  await expectBuiltIn(page, 0);
});

test("a run that 0.2.0 has saved reopens on the stored program, with its branch", async (t) => {
  const page = await openWithStorage(t, JSON.parse(readFileSync(new URL("storage-0.2.0.json", import.meta.url))));
  await openSavedRun(page, "My Raft");
  await until(page, "the saved moment", (now) => now.t === 2_000_000);

  for (const next of [takeOtherBranch, reload, takeOtherBranch]) {
    await write(page);
    await page.getByText("The servers run your program.").waitFor();
    assert.equal(await notice(page, MISSING).count(), 0);
    await next(page);
  }
  assert.match(await scenario(page), /\nat 800ms crash leader\n$/);
});

test("the unedited template still plays after a reload", async (t) => {
  const page = await openPage(t, STILL);
  await write(page);
  await run(page);
  const { digest } = await seek(page, 1_000);

  for (let reloads = 0; reloads < 2; reloads += 1) {
    await reload(page);
    const now = await until(page, "the same moment", ({ t }) => t === 1_000_000);
    assert.equal(leader(now), undefined, "the template elects nobody");
    assert.equal(now.digest, digest);
  }
  await write(page);
  await page.getByText("The servers run your program.").waitFor();
});

test("the program takes over the steps and branches of the home page, and one Undo takes that back", async (t) => {
  const page = await openPage(t, { stored: ["panel"], reducedMotion: "reduce" });
  await seek(page, 700);
  await button(page, /^Write x/).click();
  await seek(page, 900);
  await button(page, "Crash the leader").click();
  await seek(page, 1_500);
  await link(page, /^Sandbox/).click();
  await seek(page, 800);
  await button(page, "Crash leader").click();
  const { digest } = await seek(page, 1_200);
  const text = await scenario(page);
  const steps = (text) => text.match(/^at .*/gm);
  assert.deepEqual(steps(text), ["at 700ms write x=2", "at 800ms crash leader"]);
  const others = await branches(page);
  assert.equal(others.length, 1);

  await write(page, PROGRAM);
  for (let starts = 0; starts < 2; starts += 1) {
    await run(page);
    await seek(page, 1_500);
    assert.deepEqual(steps(await scenario(page)), steps(text));
    assert.deepEqual(await branches(page), others);

    await undo(page);
    await until(page, "the earlier moment", (now) => now.t === 1_200_000 && now.digest === digest);
    await gone(page.getByText("The servers run your program."));
    assert.equal(await scenario(page), text);
    assert.deepEqual(await branches(page), others);
  }

  await run(page);
  await takeOtherBranch(page);
  await seek(page, 1_500);
  assert.deepEqual(steps(await scenario(page)), ["at 700ms write x=2", "at 900ms crash leader"]);
  await page.getByText("The servers run your program.").waitFor();
});

test("the link of a story opens the viewer in a tab that runs a program, and Back returns to the program", async (t) => {
  const page = await openOnProgram(t);
  for (const story of ["#demo=leader-crash", hashOf("raft 1\ntitle Mine\nat 100ms stop My own words.\n")]) {
    await expectProgram(page, 0);
    await openLink(page, story);
    await page.locator("#story-next").waitFor();
    assert.equal((await place(page)).layout, "story");
    await goBack(page);
  }
  await expectProgram(page, 0);
});

test("the built-in Raft stands in for the program only while a rule is off, also on a later visit", async (t) => {
  const page = await openOnProgram(t);
  await expectProgram(page, 0);

  const readNotice = () => notice(page, "The servers now run the built-in Raft.").waitFor();
  for (const meanwhile of [readNotice, reload, continueOnHomePage]) {
    await toggleOneVote(page);
    await meanwhile(page);
    await expectBuiltIn(page, 0);
    await toggleOneVote(page);
    await expectProgram(page, 0);
  }
  await undo(page);
  await expectBuiltIn(page, 0);
});

// ---- Two entries of the history with the same URL ------------------------------------------------------

/** Crashes the leader in another branch, and returns to the first one at 1 s. */
async function addBranch(page) {
  await seek(page, 300);
  await button(page, "Crash leader").click();
  await takeOtherBranch(page);
  await seek(page, 1_000);
  await settled(page);
}

async function openWithWrite(t) {
  const page = await openPage(t, { ...STILL, hash: CLUSTER });
  await seek(page, 500);
  await button(page, /^Write x/).click();
  await seek(page, 1_000);
  return page;
}

test("Back returns to the branches after the same moment was opened from Saved work", async (t) => {
  const page = await openWithWrite(t);
  await openSaved(page);
  await save(page, "Mine");
  await page.keyboard.press("Escape");
  await addBranch(page);

  await openSavedRun(page, "Mine");
  for (const next of [() => page.goForward(), () => page.goForward().then(() => reload(page))]) {
    await gone(button(page, "1 other branch"));
    await goBack(page);
    await button(page, "1 other branch").waitFor();
    await next();
  }
  await goBack(page);
  await button(page, "1 other branch").waitFor();
});

// ---- Rules ---------------------------------------------------------------------------------------------

test("All rules on leaves a branch that is named by the edited rule", async (t) => {
  const page = await openPage(t, { ...STILL, hash: `${CLUSTER}&at=500ms` });
  await editRule(page, "majority", "3");
  await button(page, "All rules on").click();
  await page.locator(".rules-status", { hasText: "All rules are on." }).waitFor();
  assert.deepEqual(await branches(page), ["rule majority = 3"]);
});

// ---- Messages about an earlier run ---------------------------------------------------------------------

test("the notice of an impossible action goes with the next edit or run", async (t) => {
  const page = await openPage(t, { ...STILL, hash: CLUSTER });
  await write(page, PROGRAM);
  const refusal = notice(page, "This action was not possible");

  for (const next of [
    () => button(page, /^Write x/).click(),
    () => undo(page),
    () => toggleOneVote(page),
    () => newCluster(page, { Servers: "5" }),
    () => write(page).then(() => run(page)),
  ]) {
    // No server leads yet.
    await seek(page, 0);
    await page.locator("#play").press("c");
    await refusal.waitFor();
    await next();
    await gone(refusal);
  }
});

test("Undo takes back the random faults together with their count", async (t) => {
  const page = await openPage(t, { ...STILL, hash: `${CLUSTER}&at=500ms` });
  const text = await scenario(page);
  const panel = await openSettings(page);
  await speed(page, "5×");

  for (let rounds = 0; rounds < 2; rounds += 1) {
    await panel.getByLabel("Random faults").check();
    await panel.getByText(/^Faults survived: [1-9]/).waitFor();
    await pause(page);
    await undo(page);
    await gone(panel.getByText(/^Faults survived/));
    assert.equal(await panel.getByLabel("Random faults").isChecked(), false);
    assert.equal(await scenario(page), text);
  }
});

// ---- Exercises -----------------------------------------------------------------------------------------

const TWO_LEADERS = "#demo=two-leaders&in=tools";
const otherExercise = (page) => notice(page, "This is now another exercise.");
const editedNote = (page) => page.locator(".goal").getByText(/^This is another exercise than the library's/);

for (const [where, size] of [
  ["", {}],
  [", on a phone", { viewport: PHONE }],
]) {
  test(`another seed makes another exercise, and the page says so until Undo${where}`, async (t) => {
    const page = await openPage(t, { ...STILL, ...size, hash: TWO_LEADERS });
    await page.locator(".goal").waitFor();

    for (const seed of [4, 5]) {
      await editText(page, (text) => text.replace("seed 3", `seed ${seed}`));
      await otherExercise(page).waitFor();
      await editedNote(page).waitFor();
      await undo(page);
      await gone(otherExercise(page));
      await gone(editedNote(page));
    }

    await page.locator("#undo").press("ControlOrMeta+Shift+Z");
    await otherExercise(page).waitFor();
    await editedNote(page).waitFor();
    await reload(page);
    await editedNote(page).waitFor();
  });
}

test("only whoever has edited an exercise is told that it is another one", async (t) => {
  const page = await openPage(t, { ...STILL, hash: TWO_LEADERS });
  await editText(page, (text) => text.replace("seed 3", "seed 4"));
  await editedNote(page).waitFor();
  await button(page, /^Share$/).click();
  const { hash } = new URL(await page.locator("#share-link").inputValue());

  // The note needs the library's text, which the tools have.
  const student = await openPage(t, { hash, reducedMotion: "reduce" });
  await student.locator(".goal").waitFor();
  await openTab(student, "Text");
  await textField(student).waitFor();
  await student.waitForLoadState("networkidle");
  assert.equal(await editedNote(student).count(), 0);
});

test("a step that is typed into an exercise adds the line given, and the typing goes on", async (t) => {
  const page = await openPage(t, { ...STILL, hash: TWO_LEADERS });
  await openTab(page, "Text");
  const text = () => textField(page).inputValue();
  const original = await text();

  await textField(page).press("ControlOrMeta+End");
  await page.keyboard.type("at 1s isolate leader");
  await poll("the line given", text, (typed) => /^given 1 \d+$/m.test(typed));
  await page.keyboard.type(" # alone");
  assert.equal((await text()).replace(/^given .*\n/m, "").trimEnd(), `${original}at 1s isolate leader # alone`);

  await page.getByText("The run matches this text.").waitFor();
  await seek(page, 6_000);
  await page.locator(".goal[data-reached=true]").waitFor();
  assert.equal(await otherExercise(page).or(editedNote(page)).count(), 0);
});

const TEACHERS_RULE = "rule majority = voters / 2";

for (const [kind, goal] of [
  ["a rule to write", "goal rule majority"],
  ["a state to reach", "goal violated election-safety"],
]) {
  test(`Start over returns the teacher's rule, also after Back: ${kind}`, async (t) => {
    const exercise = [
      "raft 1",
      "title Homework",
      "about Solve it.",
      "servers 4",
      TEACHERS_RULE,
      goal,
      "at 0ms timeout S1",
    ];
    const page = await openPage(t, { ...STILL, hash: `${hashOf(exercise.join("\n"))}&in=tools` });
    const rules = async () => {
      // Starting over moves the focus into the field for the rule, where the keys of the page do not work.
      await button(page, /^Share$/).click();
      const text = await page.getByRole("textbox", { name: "The same as text" }).inputValue();
      await page.keyboard.press("Escape");
      await page.locator("dialog").waitFor({ state: "detached" });
      return text.match(/^rule .*/gm);
    };

    await editRule(page, "majority", "1");
    assert.deepEqual(await rules(), ["rule majority = 1"]);
    await button(page, "Start over").click();
    await poll("the teacher's rule", rules, (found) => String(found) === TEACHERS_RULE);

    await goBack(page);
    assert.deepEqual(await rules(), ["rule majority = 1"]);
    await button(page, "Start over").click();
    await poll("the teacher's rule after Back", rules, (found) => String(found) === TEACHERS_RULE);
  });
}

// ---- The captions of the library -----------------------------------------------------------------------

const STORY = "#demo=double-vote&at=1s";

/** Waits until the event list of the first second has a caption of `STORY`, or lacks it. */
async function expectCaptions(page, areShown) {
  await seek(page, 1_000);
  await showEvents(page);
  const lines = () => page.locator("ol.story").innerText();
  const holds = (text) => /S3/.test(text) && text.includes("S2 votes again, and S3 wins too") === areShown;
  await poll(`the library's captions are shown: ${areShown}`, lines, holds);
}

test("deleting the line supplied brings back the captions that another seed has hidden", async (t) => {
  const page = await openPage(t, { ...STILL, hash: STORY });
  await openTab(page, "Text");
  assert.match(await textField(page).inputValue(), /^supplied /m);
  const unchanged = await shared(page);
  for (const text of [unchanged.text, raftlab("text", unchanged.hash)]) {
    assert.match(text, /S2 votes again/);
    assert.doesNotMatch(text, /^supplied /m);
  }

  await editText(page, (text) => text.replace("servers 3", "servers 3\nseed 2"));
  await expectCaptions(page, false);
  const deleteLine = () => editText(page, (text) => text.replace(/^supplied .*\n/m, ""));
  await deleteLine();
  await expectCaptions(page, true);

  await undo(page);
  await expectCaptions(page, false);
  await deleteLine();
  await expectCaptions(page, true);
  await reload(page);
  await expectCaptions(page, true);
});
