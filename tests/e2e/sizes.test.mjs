// Long texts, runs and lists: nothing is lost where the page does less, and each output that is incomplete says so.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";

import { hashOf, Inputs } from "./bench/inputs.mjs";
import { axe, pages } from "./lib/browser.mjs";
import { button, link, openTab, raftlab } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { dialog, names, openSaved } from "./lib/saved.mjs";
import { chooseForm, chooseFormat } from "./lib/share.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const SANDBOX = { stored: ["tools", "panel"], paused: true };
const TRACE = "trace from the start, one change per line";

const field = (page) => page.getByRole("textbox", { name: "Text of this run" });
const shows = (page, what, text) =>
  poll(
    what,
    () => field(page).inputValue(),
    (shown) => shown === text,
  );

async function share(t, scenario) {
  const page = await openPage(t, { ...SANDBOX, hash: `${hashOf(scenario)}&in=tools` });
  await button(page, "Share").click();
  return page;
}

async function savedFile(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), link(page, name).click()]);
  return readFile(await file.path(), "utf8");
}

test("Undo takes back the typing after Format, and then Format of a long text", async (t) => {
  const text = new Inputs(1).unformatted(60);
  const page = await openPage(t, { ...SANDBOX, hash: hashOf(`${text}# one\n# two\n`) });
  await openTab(page, "Text");
  // The browser would put these lines back into whatever text the field has.
  await field(page).press("ControlOrMeta+End");
  for (const key of ["Shift+ArrowUp", "Shift+ArrowUp", "Delete"]) await page.keyboard.press(key);
  await shows(page, "the comments are deleted", text);

  await button(page, "Format").click();
  const formatted = raftlab("format", hashOf(text));
  await shows(page, "the text is formatted", formatted);
  await page.keyboard.type("#");
  await shows(page, "the field has the focus", `${formatted}#`);

  await page.keyboard.press("ControlOrMeta+z");
  await shows(page, "the typing is undone", formatted);
  await page.keyboard.press("ControlOrMeta+z");
  await shows(page, "Format is undone", text);
  assert.deepEqual(await page.locator(".ed-line").allTextContents(), text.split("\n"));
});

test("the field of a long export shows its beginning, and each copy and the file have all of it", async (t) => {
  const scenario = new Inputs(1).steadyRun(1, 200);
  const whole = raftlab("export", hashOf(scenario), "--as", "trace");
  const page = await share(t, scenario);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await chooseFormat(page, TRACE);

  const shown = page.getByRole("textbox", { name: TRACE });
  assert.equal(await shown.inputValue(), `${whole.slice(0, 20_000)}…`);
  await page.getByText("The field shows only the beginning.").waitFor();
  assert.equal(await savedFile(page, "Save as a file"), whole);
  await axe(page);

  await button(page.locator(".exporting"), "Copy").click();
  await button(page, "Copied").waitFor();
  assert.equal(await copied(), whole);

  await shown.evaluate((area) => area.setSelectionRange(0, 5));
  await shown.press("ControlOrMeta+c");
  assert.equal(await copied(), whole.slice(0, 5), "a part stays a part");
  await shown.press("ControlOrMeta+a");
  await shown.press("ControlOrMeta+c");
  assert.equal(await copied(), whole);
});

test("a long export shows its progress and can be cancelled, and a cut trace says so", async (t) => {
  const load = ["servers 15", "set latency 1ms", "set fsync 5ms", "set load 5000/s"];
  const page = await share(t, ["raft 1", ...load, "at 0ms timeout S1", "at 10s stop End."].join("\n"));
  await chooseFormat(page, "transcript as text");
  await page.getByText(/^Replaying the run: [\d.]+ m?s …$/).waitFor();
  await button(page, "Cancel").press("Enter");
  await page.getByText("Cancelled.").waitFor();
  assert.equal(await link(page, "Save as a file").count(), 0);

  await chooseFormat(page, TRACE);
  await page.getByText(/^The trace ends at 9\.\d+s, and the rest of the run is left out/).waitFor({ timeout: 120_000 });
  await link(page, "Save as a file").waitFor();
});

/** Returns a story with random letters, which no link can compress. */
function storyOfLetters() {
  const inputs = new Inputs(1);
  const word = () => String.fromCharCode(...Array.from({ length: 9 }, () => 97 + inputs.below(26)));
  const stop = () => `after 1ms stop ${Array.from({ length: 190 }, word).join(" ")}\n`;
  return `raft 1\nservers 1\n${Array.from({ length: 14 }, stop).join("")}`;
}

for (const [reason, story] of [
  ["link", storyOfLetters()],
  ["indented text", `raft 1\nservers 1\n${`after 1ms\nset loss 1%\nset loss 2%\n`.repeat(1_850)}after 1ms stop End.\n`],
]) {
  test(`the link, the picture and the slides of a story warn if its ${reason} is too long`, async (t) => {
    const page = await openPage(t, SANDBOX);
    await openTab(page, "Text");
    await page.getByLabel("Open a file").setInputFiles({ name: "long.raft", mimeType: "", buffer: Buffer.from(story) });
    await shows(page, "the file is open", story);
    await page.getByText("The run matches this text.").waitFor();

    await chooseForm(page, "Picture");
    await page.getByText("This link is too long to open.").waitFor();
    await page.getByText("This story is too long for a link, so its picture cannot reopen it.").waitFor();
    assert.match(await savedFile(page, "Save the SVG"), /<metadata id="raft-link"><\/metadata>/);

    await chooseForm(page, "Slides");
    await page.getByText("This story is too long for a link, so its slides cannot reopen it.").waitFor();
  });
}

test("a long list keeps its runs when a story is saved, and appears after its check", async (t) => {
  const page = await openPage(t, SANDBOX);
  const runs = Array.from({ length: 30 }, (_, at) => ({ name: `Run ${at}`, at, link: `#demo=figure-8&at=${at}ms` }));
  runs[20].link = "#s9.later";
  const store = (text) => localStorage.setItem("raft-playground.saved", text);
  await page.evaluate(store, JSON.stringify({ raftPlayground: 1, runs }));
  await keepStop(page, "Mine.");

  await button(page, "Make a story").focus();
  await openSaved(page);
  await button(page, "Delete: Run 29").waitFor();
  assert.deepEqual(await names(page), ["Mine.", ...runs.map(({ name }) => name)]);
  assert.equal(await dialog(page).getByText("Needs a newer version").count(), 1);

  const file = JSON.parse(await savedFile(page, "Export all to a file"));
  assert.deepEqual([file.runs.slice(1), file.unread], [runs.toSpliced(20, 1), [runs[20]]]);
});
