// The reader's own Raft, written in the page: the editor, its tests, and the limits of a program.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { MISTAKES, NO_EMPTY_ENTRY, RAFT, changed } from "./lib/mistakes.mjs";
import { button, command, leader, openLink, pause, raftlabPath, speed, state, until } from "./lib/play.mjs";
import { crashAndBranch, run, showFailure, write } from "./lib/program.mjs";

const openPage = pages({ before, after });
// The first build takes longer than a test.
before(raftlabPath);

/** A program that does this for each input. */
const hostile = (code) => `import { run } from "./protocol.mjs";\nrun(() => ({}), (state, input) => { ${code}; return []; }, () => ({}));\n`;

const begin = (page) => button(page, "Run on the servers").click();

test("a program written in the page elects a leader, loses it, goes another way, and is compared with Raft", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  const editor = await write(page);
  await editor.getByText("A server of a Raft cluster.").waitFor();
  await axe(page);
  await write(page, changed(NO_EMPTY_ENTRY));
  const notYet = page.getByText("do not run your code yet");
  await notYet.waitFor();
  await run(page);
  await notYet.waitFor({ state: "detached" });
  await crashAndBranch(page);

  await button(page, "Compare with Raft").click();
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  await dialog.getByRole("region", { name: "The built-in Raft" }).waitFor();
  await dialog.getByText("The servers have the same roles").waitFor();
  assert.equal(await dialog.getByText(/^differs/).count(), 0, "a Raft without the empty entry is correct");
  await page.keyboard.press("Escape");
});

test("what the program prints stands beside its step, and a change of the code plays the same run again", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  const editor = await write(page, RAFT.replace("  state.role = \"candidate\";", "  console.log(\"I want to lead\", { term: state.term });\n  state.role = \"candidate\";"));
  await run(page);
  await speed(page, "1×");
  await until(page, "a leader", leader, 60_000);
  await pause(page);
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByText(/^S\d: I want to lead \{"term":0\}/).first().waitFor();
  assert.equal(await page.getByText("at least as up-to-date").count(), 0, "the story invents no reasons");

  // The code is still there.
  await write(page);
  await editor.getByText("A small Raft").click();
  await page.keyboard.press("End");
  await page.keyboard.type(" It says so.");
  await page.getByText("Your program has changed, and makes the same run as before.").first().waitFor();
});

test("the program plays an edited text, an error in the code keeps the text, and a text that needs the built-in Raft says so", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  const program = changed(NO_EMPTY_ENTRY);
  await write(page, program);
  await run(page);
  await pause(page);
  const field = page.getByRole("textbox", { name: "Text of this run" });
  const steps = "at 0ms timeout S1\nat 100ms write x=1\nat 400ms crash S2\n";
  /** Types a text, or only looks at it. Returns the length of the leader's log after the last step. */
  const entries = async (text) => {
    await page.getByRole("tab", { name: "Text" }).click();
    if (text) await field.fill(text);
    await page.getByText("The run matches this text.").waitFor();
    assert.ok((await field.inputValue()).includes(steps));
    await command(page, "seek", { t: 500_000 });
    return (await until(page, "the crash", ({ t }) => t === 500_000)).servers[0].log.length;
  };
  assert.equal(await entries(`raft 1\nservers 3\n${steps}`), 1, "this program has no empty entry");

  for (const code of [program.replace("state.term += 1", "typo += 1"), program]) {
    const said = await page.locator(".program-says").allTextContents();
    await write(page, code);
    await page.locator(".program-says").filter({ hasText: "first effect", hasNotText: said[0] || undefined }).waitFor({ timeout: 60_000 });
  }
  assert.equal(await entries(), 1);

  assert.equal(await entries(`raft 1\nservers 3\nset pre-vote off\n${steps}`), 2);
  await page.getByText("The servers now run the built-in Raft.").first().waitFor();
});

test("after the run of a failed test, the program gets a new cluster", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, MISTAKES.find(({ name }) => name === "votes twice in a term").code);
  await showFailure(page);
  await button(page, "Run on the servers").click();
  await button(page, /^Library.*Your Raft/).waitFor({ timeout: 60_000 });
});

test("a run ends at an exception of the program", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, RAFT.replace("function startElection(state) {", '$&\n  throw new Error("no election");'));
  await button(page, "Run on the servers").click();
  await page.locator("#stop-says").getByText(/no election/).waitFor({ timeout: 60_000 });
  assert.equal(await page.getByRole("main").getByRole("button", { name: "Continue" }).count(), 0);

  const { t: end } = await state(page);
  await button(page, /^Play$/).click();
  await page.locator("#stop-says").getByText(/no election/).waitFor();
  assert.deepEqual(await state(page).then(({ t, playing }) => [t, playing]), [end, false]);
});

test("the template's failed run opens at its possible cause", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page);
  const { says } = await showFailure(page);
  await page.locator("#stop-says").getByText(/^A possible cause/).waitFor();
  const [, time] = /A possible cause: at ([\d.]+)ms/.exec(says) ?? assert.fail(says);
  assert.equal((await state(page)).t, Math.round(time * 1_000));
});

test("a new cluster replaces a run that no program can play, says why, and leads back to it", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { hash: "#trial=batch", stored: ["tools", "panel"], reducedMotion: "reduce" });
  await write(page);
  const before = await state(page);
  await run(page);
  await page.getByText("a program cannot play the original run: `set batch`").waitFor();
  await page.getByRole("link", { name: "Back to the original run" }).click();
  await until(page, "the trial", (now) => now.t === before.t && now.digest === before.digest);
  await page.getByRole("region", { name: "Batch size" }).waitFor();
});

// core/cli/tests/cli/typical_mistakes.rs has the other mistakes. These need messages, timers and a disk in the page.
const IN_THE_PAGE = ["votes twice in a term", "sends only one heartbeat", "keeps its election timer as the leader", "forgets its vote in a crash"];

test("a fixed scenario finds a typical mistake, and its run opens at the wrong step", { timeout: 600_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, RAFT);
  await run(page);
  for (const name of IN_THE_PAGE) {
    const { says, code } = MISTAKES.find((mistake) => mistake.name === name);
    await write(page, code);
    await page.getByText(/^Your program has changed/).waitFor({ timeout: 60_000 });
    const found = await showFailure(page);
    assert.match(found.says, says, name);
    assert.doesNotMatch(found.title, /random faults/, name);
    if (!/^The scenario expects|nothing has failed/.test(found.says)) await page.getByRole("main").getByText("Raft does this instead").waitFor();
  }
  await axe(page);
});

test("the search leads to the editor, and the election of the guide passes two stages", { timeout: 180_000 }, async (t) => {
  const page = await openPage(t, { paused: true });
  await page.getByRole("combobox", { name: /^Ask a question/ }).fill("write my own Raft");
  await page.getByRole("option", { name: "Write your own Raft in JavaScript" }).click();
  await page.getByRole("textbox", { name: "Your Raft in JavaScript" }).waitFor();
  const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
  const step = /^function step[^]*?^}/m;
  await write(page, read("core/cli/templates/javascript/raft.mjs").replace(step, step.exec(read("docs/write-your-own-raft.md"))[0]));
  await button(page, /^Test$/).click();
  await page.getByText("Your next task is the stage “agreement”.").waitFor({ timeout: 60_000 });
  await button(page, "Show this run").focus();
  await button(page, /^Test$/).waitFor({ timeout: 100_000 });
  assert.deepEqual(await page.locator("[data-result=passed] > b").allTextContents(), ["election", "re-election"]);
  assert.equal(await page.locator(":focus").textContent(), "Show this run");
  await write(page, RAFT);
  await page.getByText("The code has changed since these results").waitFor();
});

test("a program fails if the tests cannot choose its leader, and hears what to add", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, RAFT.replaceAll('"election"', '"election_timer"'));
  await button(page, /^Test$/).click();
  await page.getByText("Your next task is the stage “election”.").waitFor({ timeout: 60_000 });
  await page.getByText(/Name the election timer "election"/).waitFor();
});

test("an error has its line and the output before it", { timeout: 60_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, hostile("console.log(new Set([7])); Math.random()"));
  await begin(page);
  await page.getByRole("alert").filter({ hasText: /Use a timer with a range.*raft\.mjs:2.*printed: \[7\]/s }).waitFor({ timeout: 40_000 });
});

test("a saved file is a program for raftlab test", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, RAFT);
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a file").click()]);
  const folder = mkdtempSync(join(tmpdir(), "program "));
  t.after(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "raft.mjs");
  await file.saveAs(path);
  const options = ["test", "--stage", "election", "--seeds", "1..2", "--failures", folder, "--", "node", path];
  assert.match(execFileSync(raftlabPath(), options, { encoding: "utf8" }), / 0 failed/);
});

test("a link to the run of a program says that the program is missing", { timeout: 60_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, RAFT);
  await run(page);
  await pause(page);
  await button(page, "Share").click();
  const link = await page.getByRole("textbox", { name: /link/i }).first().inputValue();
  assert.doesNotMatch(decodeURIComponent(link), /function/);
  await page.keyboard.press("Escape");
  await openLink(page, link.slice(link.indexOf("#")));
  await page.getByText("The program is missing.").first().waitFor();
});

/** Hostile programs, each with the answer of the page. */
const HOSTILE = [
  ["an endless loop", "for (;;);", /did not answer within .*input: +\{"type":"start"/s],
  ["a gigabyte of memory", "state.list = []; for (;;) state.list.push(new Uint8Array(1e7))", /needs too much memory/],
  ["a million messages", "return Array(1e6).fill({ type: 'send', to: 2, message: 'x'.repeat(99) })", /too much memory|more than|did not answer/],
  ["fetch", "fetch('index.html')", /fetch/],
  ["the storage", "localStorage.setItem('a', 'b')", /localStorage/],
  ["the page", "document.title = 'hostile'", /document/],
];

for (const [what, code, says] of HOSTILE) {
  test(`a hostile program gets no further: ${what}`, { timeout: 100_000 }, async (t) => {
    const page = await openPage(t, { stored: ["tools", "panel"] });
    await write(page, hostile(code));
    await begin(page);
    const alert = page.getByRole("alert").filter({ hasText: says });
    await alert.first().waitFor({ timeout: 70_000 });
    // The page goes on without it.
    assert.doesNotMatch(await page.title(), /hostile/);
    const { t: now } = await state(page);
    await command(page, "play");
    await until(page, "a later moment", (later) => later.t > now);
    await write(page, RAFT);
    await run(page);
  });
}
