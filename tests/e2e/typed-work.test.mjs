// What a user has typed in the tabs Text and Code stays until they discard it, and a result belongs to what is shown.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { RAFT } from "./lib/mistakes.mjs";
import { button, goTo, leader, openLink, pause, scenario, speed, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { run, showFailure, write } from "./lib/program.mjs";

const openPage = pages({ before, after });

const LONG = { timeout: 180_000 };
const TYPED = "raft 1\n# My header.\nservers 3\nname S1 Alice\n\nat 0ms timeout S1\n# My crash.\nat 300ms crash S2\n";
const UNFINISHED = `${TYPED}at 1s cra`;

const hashOf = (text) => `#text=${encodeURIComponent(text)}`;
const tab = (page, name) => page.getByRole("tab", { name }).click();
const field = (page) => page.getByRole("textbox", { name: "Text of this run" });
const shows = (page, what, holds) => poll(what, () => field(page).inputValue(), holds);
const version = (page, line) => page.locator(".versions .with").filter({ hasText: line });
const openFile = (page, text) =>
  page.getByLabel("Open a file").setInputFiles({ name: "other", mimeType: "text/plain", buffer: Buffer.from(text) });

/** Opens the sandbox, and types a text. */
async function typing(t, text, options = {}) {
  const page = await openPage(t, { stored: ["tools", "panel"], paused: true, ...options });
  await tab(page, "Text");
  await field(page).fill(text);
  await page.getByText("The run matches this text.").waitFor();
  await until(page, "the typed cluster", ({ servers }) => servers.length === 3);
  return page;
}

async function pressOnPage(page, key) {
  await page.getByRole("tab", { name: "Text" }).focus();
  await page.keyboard.press(key);
}

const REPLACEMENTS_OF_TEXT = {
  "a file": (page) => openFile(page, "raft 1\nservers 4\n"),
  "a move in the past": async (page) => {
    await goTo(page, 100_000);
    await pressOnPage(page, "w");
  },
  "a story of the library, and Back": async (page) => {
    await openLink(page, "#demo=first-election&in=tools");
    await tab(page, "Text");
    await shows(page, "the story's text", (text) => text.includes("title First election"));
    await page.goBack();
  },
  "a link": (page) => openLink(page, hashOf("raft 1\ntitle Other\nservers 5\n")),
  "the run of a failed test": async (page) => {
    await write(page);
    await showFailure(page);
  },
  "the run's text, after an error": async (page) => {
    await field(page).fill(UNFINISHED);
    await pressOnPage(page, "w");
    await button(page, "Replace with the run’s text").click();
  },
};

for (const [way, replace] of Object.entries(REPLACEMENTS_OF_TEXT)) {
  test(`a typed scenario can be restored after ${way}, more typing and a reload`, LONG, async (t) => {
    const page = await typing(t, TYPED);
    const typed = way.endsWith("an error") ? UNFINISHED : TYPED;
    const offered = version(page, /# My|crash S2/);
    await replace(page);
    await tab(page, "Text");
    await shows(page, "the text is replaced", (text) => !text.startsWith(typed));
    await offered.waitFor();

    await field(page).press("ControlOrMeta+End");
    await page.keyboard.insertText("# later\n");
    await page.reload();
    await tab(page, "Text");
    await page.getByText(/^Older versions/).click();
    await button(offered, "Restore it").click();
    await shows(page, "the typed text is back", (text) => text === typed);
  });
}

test("a file that replaces a text with an error gets none of the actions that this text has missed", async (t) => {
  const page = await typing(t, TYPED);
  await field(page).fill(UNFINISHED);
  await pressOnPage(page, "w");
  await button(page, "Replace with the run’s text").waitFor();
  await openFile(page, "raft 1\nservers 4\n");
  await until(page, "the cluster of the file", ({ servers }) => servers.length === 4);
  assert.equal(await field(page).inputValue(), "raft 1\nservers 4\n");
});

test("with a running program, Undo takes back a rule and then a write", LONG, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], paused: true, reducedMotion: "reduce" });
  await write(page, RAFT);
  await run(page);
  await pause(page);
  await button(page, /^Write x/).click();
  await tab(page, "Rules");
  await page.getByRole("switch", { name: "One vote per term" }).click();
  await page
    .getByText(/built-in Raft/)
    .first()
    .waitFor();
  await tab(page, "Rules");
  for (const line of ["bug double-vote", "write x"]) {
    assert.ok((await scenario(page)).includes(line), line);
    await button(page, /^Undo$/).click();
    await poll(
      `no ${line}`,
      () => scenario(page),
      (text) => !text.includes(line),
    );
  }
});

test("a rule, a write and a program leave the comments and the title of a text alone", LONG, async (t) => {
  const typed = TYPED.replace("servers", "title Mine\nservers");
  const page = await typing(t, typed);
  await goTo(page, 500_000);
  await pressOnPage(page, "w");
  const written = await shows(page, "the write is a line", (text) => text.startsWith(`${typed}at 500ms write`));

  for (const expected of [written.replace("servers 3\n", "servers 3\nbug double-vote\n"), written]) {
    await tab(page, "Rules");
    await page.getByRole("switch", { name: "One vote per term" }).click();
    await tab(page, "Text");
    await shows(page, "only the rule's line differs", (text) => text === expected);
  }

  await write(page, RAFT);
  await run(page);
  await tab(page, "Text");
  assert.equal(await field(page).inputValue(), written);
  assert.equal(await version(page, "# My").count(), 0, "nothing was lost, so nothing is offered");
});

for (const [way, replace] of [
  ["the template", (page) => button(page, "Use the template").click()],
  ["a file", (page) => openFile(page, "// A file.\n")],
]) {
  test(`typed code can be restored after ${way}, more typing and a reload`, LONG, async (t) => {
    const page = await openPage(t, { stored: ["tools", "panel"], paused: true });
    const editor = await write(page);
    await editor.press("ControlOrMeta+Home");
    await page.keyboard.type("// My week of work.\n");
    const typed = await editor.innerText();

    await replace(page);
    await version(page, "// My week of work.").waitFor();
    await editor.press("x");
    await page.reload();
    await write(page);
    await axe(page);
    await button(version(page, "// My week of work."), "Restore it").click();
    await poll(
      "the code is back",
      () => editor.innerText(),
      (code) => code.startsWith(typed.slice(0, 200)),
    );
  });
}

test("Copy link follows an edit, with and without comments", async (t) => {
  const page = await typing(t, TYPED, { context: { permissions: ["clipboard-read", "clipboard-write"] } });
  await button(page, /^Link$/).click();

  for (const edited of [`${TYPED}# One more.\n`, "raft 1\nservers 4\nat 1s crash S4\n"]) {
    await field(page).fill(edited);
    await button(page, "Copy link").click();
    const link = await page.evaluate(() => navigator.clipboard.readText());

    const other = await openPage(t, { stored: ["panel"], hash: link.slice(link.indexOf("#")), paused: true });
    await other.keyboard.press(":");
    await shows(other, "the link has the edit", (text) => text === edited);
  }
});

test("Enter ends a valid line, and completes an unfinished one", async (t) => {
  const page = await typing(t, "raft 1\nservers 3\n");
  const lines = "set election-timeout 150ms\nset window 1\nset latency 10ms\nset speed 1\n";
  await field(page).press("ControlOrMeta+End");
  await page.keyboard.type(`${lines}set pre-v\n`);
  assert.equal(await field(page).inputValue(), `raft 1\nservers 3\n${lines}set pre-vote`);
});

test("the result of a search from this run goes when the run changes", LONG, async (t) => {
  const page = await typing(t, "raft 1\nservers 3\n");
  await tab(page, "Rules");
  const search = page.getByRole("region", { name: "Find a run that violates a safety property" });
  await button(search, "Options").click();
  await search.getByRole("combobox", { name: "From" }).selectOption("this run at this time");
  await button(search, "Search for a violation").click();
  await search.getByText(/^No violation yet/).waitFor();
  await button(search, "Cancel").click();

  await tab(page, "Text");
  await tab(page, "Rules");
  await search.getByText(/No violation in/).waitFor();

  await tab(page, "Text");
  await field(page).fill("raft 1\nservers 4\nset reads local\n");
  await until(page, "the edited cluster", ({ servers }) => servers.length === 4);
  await tab(page, "Rules");
  await button(search, "Search for a violation").waitFor();
  await search.getByText(/No violation in/).waitFor({ state: "detached" });
});

test("a program with Node's globals runs, and is compared only as far as it has played", LONG, async (t) => {
  const page = await typing(t, "raft 1\nservers 3\nat 0ms timeout S1\nat 6s write x=1\n");
  const globals = `
    const original = { log: [{ term: 1 }], votes: new Set(["S1"]), next: new Map([["S2", [1]]]) };
    original.self = original;
    const copy = structuredClone(original);
    console.assert(copy !== original, "a copy");
    const isDeep = copy.log[0] !== original.log[0] && copy.next.get("S2") !== original.next.get("S2");
    if (!isDeep || copy.self !== copy || !copy.votes.has("S1") || copy.log[0].term !== 1) throw new Error("no copy");`;
  await write(page, RAFT + globals);
  await run(page);
  await speed(page, "1×");
  await until(page, "a leader", leader, 60_000);
  await pause(page);

  await button(page, "Compare with Raft").click();
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  const verdict = dialog.getByText("The servers have the same roles");
  const before = await verdict.innerText();
  await dialog.getByRole("combobox", { name: /speed/i }).selectOption("1×");
  await button(dialog, "Play").click();
  await poll(
    "the clock stops by itself",
    () => button(dialog, "Play").count(),
    (count) => count === 1,
  );
  assert.equal(await verdict.innerText(), before);
});
