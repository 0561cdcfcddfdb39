// The sandbox loses no typed work: it saves with the whiteboard's store and rules.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, link, scenario } from "./lib/play.mjs";
import { Author, captionField, keepStop, savedNames } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after }, { fresh: true });
const SANDBOX = { hash: "#tools&at=1s", stored: ["panel"], reducedMotion: "reduce" };

async function reload(page) {
  await settled(page);
  await page.reload();
  await settled(page);
}

test("an action before a caption leaves the captioned version saved, and the page leads to it", async (t) => {
  const page = await openPage(t, SANDBOX);
  await keepStop(page, "Mine.");
  await new Author(page).press(/^Step back/, /^Step back/, /^Step back/, /^Write x/);
  await page.getByText(/The version with them stays saved/).waitFor();
  await keepStop(page, "Other.");
  // Each branch is a story of its own, and a switch overwrites neither.
  for (const words of [/stop Mine\./, /stop Other\./]) {
    await button(page, "1 other branch").click();
    await button(page.locator(".future"), /played until/).click();
    await settled(page);
    assert.match(await scenario(page), words);
    assert.deepEqual(await savedNames(page), ["Other.", "Mine."]);
  }
  await reload(page);
  await link(page, "Back to the story").click();
  await settled(page);
  assert.match(await scenario(page), /at 1s\n {2}stop Mine\.\n( {2}point messages .*\n)+$/);
});

test("captions that are all reworded in the Text tab are saved beside the old ones, and can be presented", async (t) => {
  const page = await openPage(t, SANDBOX);
  await keepStop(page, "Old first.");
  await command(page, "seek", { t: 2_000_000 });
  await keepStop(page, "Old last.");
  const reworded = (await scenario(page)).replaceAll("Old", "New");
  await page.getByRole("tab", { name: "Text" }).click();
  await page.getByRole("textbox", { name: "Text of this run" }).fill(reworded);
  await page.getByText(/The version with them stays saved/).waitFor();
  assert.deepEqual(await savedNames(page), ["New last.", "Old last."]);
  await page.getByRole("tab", { name: "Events" }).press(";");
  await page.locator("#story-says", { hasText: "New" }).waitFor();
});

test("the file of the Text tab has a caption that was only typed", async (t) => {
  const page = await openPage(t, SANDBOX);
  const author = new Author(page);
  await author.press("Make a story");
  await author.type("Caption", "Only typed.");
  await page.getByRole("tab", { name: "Text" }).click();

  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download .raft").click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /stop Only typed\./);
});

test("drafts survive a closed editor and a reload, Share keeps them, and Undo brings a removed caption back", async (t) => {
  const run = "raft 1\nservers 3\nat 100ms note A note.\nat 200ms stop A stop.\npoint S1\n";
  const page = await openPage(t, { ...SANDBOX, hash: `#text=${encodeURIComponent(run)}&at=1s` });
  const author = new Author(page);
  const stops = page.getByRole("group", { name: "Stops", exact: true }).getByRole("button");
  const drafts = async () => {
    const found = [];
    await settled(page);
    for (const stop of await stops.all()) {
      await stop.click();
      found.push(await captionField(page).inputValue());
    }
    await command(page, "seek", { t: 1_000_000 });
    return [...found, await captionField(page).inputValue()];
  };
  await author.press("Make a story");
  await author.type("Caption", "Half a ");
  for (const [index, words] of ["A note.", "A stop."].entries()) {
    await author.press(`Stop ${index + 1}: ${words}`, "Edit caption");
    await author.type("Caption", `${words} And`);
  }
  const typed = ["A note. And", "A stop. And", "Half a "];
  await author.press("Make a story", "Make a story");
  assert.deepEqual(await drafts(), typed);
  await author.press("Link");
  await page.locator("#share-link").waitFor();
  assert.match(
    await page.locator("#share-text").inputValue(),
    /note A note\. And\n.*stop A stop\. And\n.*at 1s\n {2}stop Half a\n/s,
  );
  await author.press("Close", "Undo");
  await reload(page);
  await page.getByText("Saved", { exact: true }).waitFor();
  assert.deepEqual(await drafts(), typed);
  await axe(page);

  for (const left of [["A stop. And", "Half a "], ["Half a "]]) {
    await author.press(/^Stop 1/, "Cancel", "Remove stop");
    assert.deepEqual(await drafts(), left);
  }
  // Cancel has discarded typed words, so it is a step too.
  await author.press("Undo", "Undo", "Undo", "Redo", "Undo", "Stop 2: A stop.");
  assert.equal(await captionField(page).inputValue(), "A stop. And");
  await author.press("Make a story");
  // A closed editor hides no draft from the reader.
  assert.match(
    await scenario(page),
    /at 100ms note A note\.\nat 200ms.*\s*stop A stop\. And\n\s*point S1\nat 1s\n {2}stop Half a\n/,
  );
  await command(page, "seek", { t: 1_000_000 });

  await page.evaluate(() => void Object.defineProperty(window, "localStorage", { value: null }));
  await button(page, "Crash leader").click();
  await page.getByText("This story is not saved.").waitFor();
  await button(page, "Make a story").click();
  await button(page, "Save it as a file").waitFor();
});
