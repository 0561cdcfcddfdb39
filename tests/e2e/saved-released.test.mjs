// The storage of browsers in which earlier releases ran. The files never change, because users have such data.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import { pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, scenario, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { write } from "./lib/program.mjs";
import { dialog, names, openSaved } from "./lib/saved.mjs";
import { chooseForm } from "./lib/share.mjs";
import { says } from "./lib/viewer.mjs";
import { Author, captionField } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

function openWithStorageOf(t, release, hash = "") {
  const stored = JSON.parse(readFileSync(new URL(`storage-${release}.json`, import.meta.url), "utf8"));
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

  await dialog(page).locator(".kept-open").first().click();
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
