// The run as text: an action appears in the text, an edit changes the run, and no typed text is lost.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { chooseSection } from "./lib/library.mjs";
import { button, goTo, pause, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";

const openPage = pages({ before, after });

const START = "raft 1\nservers 3\nseed 3\nset heartbeat 20ms\n\nat 10ms timeout S1 # mine\nwhen S1 is leader within 1s\n  write x=1\nat 300ms crash S2\n";
const hashOf = (text) => `#text=${encodeURIComponent(text)}`;

const panel = (page) => page.getByRole("tabpanel", { name: "Text" });
const field = (page) => page.getByRole("textbox", { name: "Text of this run" });
const options = (page) => page.getByRole("listbox", { name: "Completions" }).getByRole("option");
const words = async (page) => (await options(page).locator("code").allInnerTexts()).map((word) => word.trim());
const inStep = (page) => panel(page).getByText("The run matches this text.").waitFor();

/** The text, once it is so. */
const text = (page, holds, what) => poll(what, () => field(page).inputValue(), holds);

/** The editor, open on a text, with play paused. */
async function open(t, start = START, more = {}) {
  const page = await openPage(t, { hash: hashOf(start), ...more });
  await pause(page);
  await page.keyboard.press(":");
  await field(page).waitFor();
  return page;
}

/** A key of the page, pressed outside of the text. */
const press = async (page, key) => {
  await page.getByRole("tab", { name: "Text" }).focus();
  await page.keyboard.press(key);
};

const end = async (page) => {
  await field(page).focus();
  await page.keyboard.press("Control+End");
};

test("a line that checks nothing or is rejected gets a warning, until it is corrected", async (t) => {
  const start = "raft 1\nservers 3\nat 0ms timeout S1\nwhen S1 is leader\n  remove S3\n";
  const page = await open(t, start);
  const warnings = panel(page).getByRole("button", { name: /^Warning in line/ });
  await panel(page).getByText(/S1 rejects this line.*when leader commit >= 1/).waitFor();

  await end(page);
  await page.keyboard.insertText("after 1s expect safe within 10s\n");
  await panel(page).getByText(/write "after 10s expect safe"/).waitFor();
  await panel(page).getByRole("button", { name: "Warning in line 6" }).click();
  assert.equal(await field(page).evaluate((area) => area.selectionStart), start.length);
  await axe(page);

  await field(page).fill(`${start}  note Too early.\nafter 10s expect safe\n`);
  await poll("no warning", () => warnings.count(), (count) => count === 0);
});

test("what is done in the page is written, and what is written is run", async (t) => {
  const page = await open(t);
  assert.ok(await field(page).evaluate((area) => document.activeElement === area), "the text has the focus");
  await goTo(page, 500_000);
  const before = await state(page);
  assert.ok((await field(page).inputValue()).startsWith("raft 1\nservers 3\n"));

  await press(page, "w");
  await text(page, (now) => /\nat 500ms write x=\d+( by C1)?\n$/.test(now), "the write is a line");

  await end(page);
  await page.keyboard.type("at 600ms note It is written", { delay: 5 });
  await inStep(page);
  await page.keyboard.type("\nat 450ms", { delay: 5 });
  await panel(page).getByText(/is before the previous step/).waitFor();
  assert.equal(await field(page).getAttribute("aria-invalid"), "true");
  assert.equal((await state(page)).t, before.t, "the run stays at its moment");
  for (let n = 0; n < 9; n++) await page.keyboard.press("Backspace");
  await inStep(page);

  // Another cluster, and the same moment.
  const all = (await field(page).inputValue()).replace("servers 3", "servers 4");
  await field(page).fill(all);
  const four = await until(page, "four servers", ({ servers }) => servers.length === 4);
  assert.equal(four.t, before.t);
});

test("words are offered as one types, and the keyboard is never caught", async (t) => {
  const page = await open(t);
  await end(page);
  await page.keyboard.type("at 400ms re");
  await options(page).first().waitFor();
  assert.ok((await words(page)).includes("restart"));
  await axe(page);
  while (!(await field(page).getAttribute("aria-activedescendant"))?.endsWith(`-${(await words(page)).indexOf("restart")}`))
    await page.keyboard.press("ArrowDown");
  const lit = options(page).and(page.locator("[aria-selected=true]"));
  assert.match(await lit.innerText(), /restart\s+The server restarts from its disk\./);
  await page.keyboard.press("Enter");
  await page.keyboard.type(" ");
  await options(page).first().waitFor();
  assert.deepEqual(await words(page), ["leader", "follower", "S1", "S2", "S3"]);
  await page.keyboard.type("S2");
  await inStep(page);
  assert.ok((await field(page).inputValue()).endsWith("at 400ms restart S2"));

  await page.keyboard.type("\nset loss 20% on S1->");
  await options(page).first().waitFor();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Escape");
  assert.equal(await options(page).count(), 0);
  await page.keyboard.press("Control+Space");
  await options(page).first().waitFor();
  await options(page).filter({ hasText: "S3" }).click();
  await inStep(page);
  assert.ok((await field(page).inputValue()).endsWith("set loss 20% on S1->S3"));
  await page.keyboard.press("Tab");
  assert.ok(!(await field(page).evaluate((area) => document.activeElement === area)), "Tab leaves");
  await page.keyboard.press("Shift+Tab");
  assert.ok(await field(page).evaluate((area) => document.activeElement === area));
});

test("a broken text leaves the run alone, says what would be right, and mends it", async (t) => {
  const page = await open(t);
  const before = await state(page);
  await end(page);
  await page.keyboard.type("  crsh S3");
  const item = panel(page).getByRole("listitem");
  await item.getByText('Unknown action "crsh"').waitFor();
  await item.getByRole("button", { name: /^Line \d+, column 3$/ }).click();
  assert.equal(await field(page).evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd)), "crsh");
  assert.deepEqual((await state(page)).servers, before.servers, "the run is untouched");
  await axe(page);
  await item.getByRole("button", { name: "Write “crash”" }).click();
  await inStep(page);
  assert.ok((await field(page).inputValue()).endsWith("  crash S3"));
  await button(panel(page), "Undo").click();
  await text(page, (now) => now.endsWith("  crsh S3"), "it is undone");
});

test("each line with a mistake is marked and told, and goes when it is mended", async (t) => {
  const page = await open(t);
  const items = panel(page).getByRole("listitem");
  const places = async () => (await items.getByRole("button", { name: /^Line/ }).allInnerTexts()).map((place) => place.trim());
  const marked = () => panel(page).locator(".ed-line.bad").allInnerTexts();
  await field(page).fill(START.replace("write x=1", "wriet x=1").replace("crash S2", "crash S7"));
  await items.getByText('There is no server "S7" in this scenario').waitFor();
  assert.deepEqual(await places(), ["Line 8, column 3", "Line 9, column 16"]);
  assert.deepEqual(await marked(), ["  wriet x=1", "at 300ms crash S7"]);
  // An empty line above moves them, and hides none meanwhile.
  await page.keyboard.press("Control+Home");
  await page.keyboard.press("End");
  const seen = await field(page).evaluate((area) => new Promise((done) => {
    area.addEventListener("input", () => done(document.querySelectorAll(".ed-line.bad").length), { once: true });
    document.execCommand("insertText", false, "\n");
  }));
  assert.equal(seen, 2);
  assert.deepEqual(await places(), ["Line 9, column 3", "Line 10, column 16"]);
  await items.first().getByRole("button", { name: "Write “write”" }).click();
  await page.waitForFunction(() => document.querySelectorAll(".ed-line.bad").length === 1);
  assert.deepEqual(await places(), ["Line 10, column 16"]);
  await items.getByRole("button", { name: /^Line/ }).click();
  assert.equal(await field(page).evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd)), "S7");
  await page.keyboard.type("S2");
  await inStep(page);
  assert.equal(await panel(page).locator(".ed-line.bad").count(), 0);
  // Of many the first are told, and how many more there are.
  await field(page).fill(`raft 1\nat 0ms\n${"  crsh S1\n".repeat(9)}`);
  await panel(page).getByText("5 more lines have errors.").waitFor();
  assert.equal((await places()).length, 4);
  assert.equal((await marked()).length, 9);
  await axe(page);
});

test("what is half written stays while the run goes on, over a reload and after a panic", async (t) => {
  const page = await open(t, START, { stored: ["panel"] });
  await goTo(page, 100_000);
  await end(page);
  await page.keyboard.type("at 400ms cra");
  await page.keyboard.press("Escape");
  const typed = await field(page).inputValue();
  await button(page, "Crash leader").click();
  await panel(page).getByText(/The run continued/).waitFor();
  assert.equal(await field(page).inputValue(), typed);

  await page.reload();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await pause(page);
  await page.getByRole("tab", { name: "Text" }).click();
  await button(page, "Restore it").click();
  await text(page, (now) => now === typed, "restart");
  await end(page);
  await page.keyboard.type("sh S3");
  await inStep(page);

  // The other way: what the run is replaces what is half written.
  await page.keyboard.type("\nat 1s wr");
  await page.keyboard.press("Escape");
  await press(page, "w");
  await button(page, "Replace with the run’s text").click();
  await inStep(page);
  await text(page, (now) => !now.includes("at 1s wr"), "the text is the run's");
});

test("the line of the present is marked, and a line leads to its moment", async (t) => {
  const page = await open(t);
  const here = () => panel(page).locator(".ed-line.here").evaluateAll((all) => all.map((line) => line.innerText.trim()));
  await goTo(page, 15_000);
  await page.waitForFunction(() => document.querySelector(".ed-line.here")?.textContent.includes("timeout S1"));
  await panel(page).locator(".ed-line").filter({ hasText: "crash S2" }).click({ position: { x: 8, y: 8 } });
  await until(page, "300 ms", ({ t }) => t === 300_000);
  await page.waitForFunction(() => document.querySelector(".ed-line.here")?.textContent.includes("crash S2"));
  assert.equal((await here()).length, 1);
  // The same by keyboard, to a moment that only the run knows.
  await field(page).evaluate((area) => {
    area.focus();
    const at = area.value.indexOf("write x=1");
    area.setSelectionRange(at, at);
  });
  await button(page, "Go to this line").press("Enter");
  await until(page, "when S1 leads", ({ t, servers }) => t < 100_000 && servers[0].role === "leader");
});

test("in order, as a file, from a file", async (t) => {
  const page = await open(t, "raft 1\n\n\n   seed 5\nat 0ms\ncrash S1 # why not\n");
  await button(page, "Format").click();
  await text(page, (now) => now === "raft 1\nseed 5\nat 0ms crash S1\n" || now === "raft 1\n\nseed 5\nat 0ms\n  crash S1 # why not\n", "in order");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download .raft").click()]);
  assert.equal(download.suggestedFilename(), "raft-run.raft");
  assert.equal(await readFile(await download.path(), "utf8"), await field(page).inputValue());
  const file = join(tmpdir(), `editor-${process.pid}.raft`);
  await writeFile(file, START.replaceAll("\n", "\r\n"));
  await page.getByLabel("Open a file").setInputFiles(file);
  await until(page, "three servers", ({ servers }) => servers.length === 3);
  assert.equal(await field(page).inputValue(), START);
  await inStep(page);
});

test("a scenario opens as it was saved, pasted, dropped and typed", async (t) => {
  const page = await open(t);
  const file = join(tmpdir(), `notepad-${process.pid}.raft`);
  await writeFile(file, Buffer.from("\ufeffraft 1\r\nservers 4\r\nat 0ms cut S1→S2\r\n", "utf16le"));
  await page.getByLabel("Open a file").setInputFiles(file);
  await until(page, "four servers", ({ servers }) => servers.length === 4);
  assert.equal(await field(page).inputValue(), "raft 1\nservers 4\nat 0ms cut S1->S2\n");

  await field(page).fill("raft 1\nservers: 2\nat 0 ms: Crash s1;\n");
  await until(page, "two servers", ({ servers }) => servers.length === 2);
  await inStep(page);
  await button(page, "Format").click();
  await text(page, (now) => now === "raft 1\nservers 2\nat 0ms crash S1\n", "in the words of the language");

  const drop = (text) =>
    page.evaluate((text) => {
      const data = new DataTransfer();
      data.items.add(new File([text], "mail.txt"));
      const event = (name) => new DragEvent(name, { dataTransfer: data, bubbles: true, cancelable: true });
      const over = event("dragover");
      document.body.dispatchEvent(over);
      document.body.dispatchEvent(event("drop"));
      return over.defaultPrevented;
    }, text);
  assert.ok(await drop("Ann wrote:\n> raft 1\n> servers 6\n> # hers\n"), "the page takes a file");
  await until(page, "six servers", ({ servers }) => servers.length === 6);
  await text(page, (now) => now.endsWith("servers 6\n# hers\n"), "the quoted text");

  await press(page, "o");
  await chooseSection(page, "Saved work");
  await page.locator("#paste").fill("```raft\nraft 1\nservers 7\n```");
  await page.getByRole("button", { name: "Open", exact: true }).click();
  await until(page, "seven servers", ({ servers }) => servers.length === 7);
});

test("a key in a text of 500 lines draws one line", async (t) => {
  const lines = Array.from({ length: 490 }, (_, n) => `at ${n * 10 + 10}ms ${n % 2 ? "restart" : "crash"} S${(n >> 1) % 5 + 1}`);
  const page = await open(t, `raft 1\n${lines.join("\n")}\n`);
  const drawn = await field(page).evaluate(async (area) => {
    area.focus();
    const place = area.value.indexOf("at 2500ms");
    area.setSelectionRange(place, place);
    const counts = [];
    const changed = new Set();
    const lineOf = (node) => (node.nodeType === 1 ? node : node.parentElement)?.closest(".ed-line");
    const watch = (changes) => {
      for (const { target, addedNodes } of changes) {
        for (const line of [target, ...addedNodes].map(lineOf)) if (line) changed.add(line);
      }
    };
    const observer = new MutationObserver(watch);
    observer.observe(document.querySelector(".ed-line").parentElement, { subtree: true, childList: true, characterData: true });
    for (const key of "# a comment") {
      document.execCommand("insertText", false, key);
      // The lines are drawn in the next frame.
      await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
      watch(observer.takeRecords());
      counts.push(changed.size);
      changed.clear();
    }
    observer.disconnect();
    return counts;
  });
  assert.ok(drawn.some((count) => count > 0), "the line is drawn");
  assert.ok(drawn.every((count) => count <= 2), `lines drawn for each key: ${drawn}`);
});

test("at any width, in the dark, in a figure that is only read", async (t) => {
  const page = await open(t, START, { viewport: { width: 320, height: 640 }, colorScheme: "dark" });
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing sticks out");
  await axe(page);
  const figure = await openPage(t, { query: "?embed=1&readonly=1", hash: hashOf(START) });
  assert.equal(await figure.getByRole("tab", { name: "Text" }).count(), 0);
});

test("the grammar for other editors reads as JSON, and its expressions as JavaScript's", async () => {
  const grammar = JSON.parse(await readFile(new URL("../../docs/grammar/raft.tmLanguage.json", import.meta.url), "utf8"));
  const rules = grammar.patterns.map(({ match, name, captures }) => ({ match: new RegExp(match, "dg"), name, captures }));
  const scopes = (line) =>
    rules.flatMap(({ match, name, captures }) =>
      [...line.matchAll(match)].flatMap((found) =>
        name ? [[found[0], name]] : Object.entries(captures).map(([n, { name }]) => [found[n], name]),
      ),
    );
  const has = (line, word, scope) =>
    assert.ok(scopes(line).some(([text, name]) => text === word && name.startsWith(scope)), `${word} in ${line}`);
  has("  set latency 10ms..20ms on S1->S2 # slow", "latency", "variable.parameter");
  has("  set latency 10ms..20ms on S1->S2 # slow", "# slow", "comment");
  has("at 5ms crash S1", "crash", "keyword.control");
  has("bug commit-old-term", "commit-old-term", "entity.name");
  has("note Who # wins?", " Who # wins?", "string");
});

test("lines have the height of the page, and what is wrong stays in view", async (t) => {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
    const page = await open(t, `${START}${"at 1s note Many lines\n".repeat(60)}`, { viewport });
    if (viewport.width < 900) await button(page, "Enlarge the panel").click();
    await end(page);
    await page.keyboard.type("crsh");
    await panel(page).getByRole("button", { name: "Write “crash”" }).waitFor();
    await page.keyboard.press("Escape");
    const lines = await panel(page).locator(".editor-box").evaluate((box) => ({
      height: box.clientHeight,
      // The last one, in which somebody types.
      left: box.getBoundingClientRect().bottom - box.querySelector(".ed-line:last-child").getBoundingClientRect().bottom,
    }));
    assert.ok(lines.height >= 220, `${viewport.width} px: ${JSON.stringify(lines)}`);
    assert.ok(lines.left >= 0, `${viewport.width} px: the line is in view, ${JSON.stringify(lines)}`);
    for (const name of ["Undo", "Write “crash”"]) {
      const box = await panel(page).getByRole("button", { name }).boundingBox();
      assert.ok(box.y >= 48 && box.y + box.height <= viewport.height - 60, `${viewport.width} px: ${name} is in view`);
    }
  }
});

test("remarks come with a link that holds the text, and go with one", async (t) => {
  const page = await open(t);
  assert.equal(await field(page).inputValue(), START);
  await button(page, "Link").click();
  await panel(page).getByText(/contains the whole text with its comments \(#\)/).waitFor();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  await axe(page);
  const other = await openPage(t, { hash: link.slice(link.indexOf("#")) });
  await other.keyboard.press(":");
  await text(other, (now) => now === START, "the text is the same");
  // The short link says what it leaves out.
  await button(page, "Share").click();
  await page.getByRole("dialog").getByText(/does not contain the comments \(#\)/).waitFor();
});

test("what was typed and what was done in the page are undone in turn", async (t) => {
  const page = await open(t);
  await goTo(page, 500_000);
  await end(page);
  await page.keyboard.type("at 600ms note One");
  await inStep(page);
  const one = await field(page).inputValue();
  await press(page, "w");
  const written = await text(page, (now) => /\nat 500ms write x=\d+( by C1)?\n$/.test(now), "the write is a line");
  await end(page);
  await page.keyboard.type("at 700ms crash S3");
  await inStep(page);
  for (let n = 0; (await field(page).inputValue()) !== written; n++) {
    assert.ok(n < 20, "typing is undone");
    await page.keyboard.press("Control+z");
  }
  await inStep(page);
  for (let n = 0; (await field(page).inputValue()) !== one; n++) {
    assert.ok(n < 20, `the deed is undone; it is\n${await field(page).inputValue()}`);
    await page.keyboard.press("Control+z");
  }
  await inStep(page);
});

test("a lesson and a level are corrected and repaired in the editor, and open from it", async (t) => {
  for (const [kind, written, word, shown] of [
    ["lesson", "raft 1\nShow rolls # for now\nat 5 ms stop Nobody leads yet.\npress Go\n", "roles", "#lesson"],
    ["level", "> raft 1\n> level mine\n> about Nobody leads yet.\n> goal leader\n> hnit Fire a timer.\n", "hint", ".level-task"],
  ]) {
    const page = await open(t);
    await field(page).fill(written);
    await button(panel(page), `Write “${word}”`).click();
    await button(panel(page), `Try this ${kind}`).click();
    await page.locator(shown).getByText("Nobody leads yet.").waitFor();
    await page.goBack();
    await page.getByRole("tab", { name: "Text" }).click();
    assert.ok((await field(page).inputValue()).includes(word), "the text is kept");
    await button(panel(page), "Replace with the run’s text").click();
    await inStep(page);
  }
});

test("a failed expectation is named with its line from the moment at which it fails", async (t) => {
  const page = await open(t, `${START}expect S1 x = 9\n`);
  await goTo(page, 400_000);
  await panel(page).getByText(/^Line 10: expected S1 x = 9, but /).waitFor();
  await goTo(page, 200_000);
  await inStep(page);
});
