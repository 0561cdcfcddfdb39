// The sandbox loses no typed work: it saves with the whiteboard's store and rules.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, link, scenario, state } from "./lib/play.mjs";
import { Author, savedNames, turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after }, { fresh: true });
const SANDBOX = { hash: "#tools&at=1s", stored: ["panel"], reducedMotion: "reduce" };

const card = (page) => page.getByRole("dialog", { name: "Captions" });
const field = (page, name = "Caption") => card(page).getByRole("textbox", { name, exact: true });
const row = (page, words) => card(page).getByRole("listitem").filter({ hasText: words });

async function caption(page, words) {
  await button(page, "Captions …").click();
  await field(page).fill(words);
  await button(page, "Save caption").click();
  await row(page, words).waitFor();
  await button(card(page), "Close").click();
}

async function reload(page) {
  await settled(page);
  await page.reload();
  await settled(page);
}

test("a run is saved from its first caption, with later actions, and is one story in both modes", async (t) => {
  const page = await openPage(t, SANDBOX);
  await button(page, /^Write x/).click();
  assert.deepEqual(await savedNames(page), []);
  await caption(page, "Mine.");
  await turn(page, true);
  await turn(page, false);
  await button(page, "Add server").click();
  const written = await scenario(page);
  const { digest } = await state(page);
  await page.close();

  const later = await page.context().newPage();
  await later.goto(openPage.server.url(SANDBOX.hash));
  await button(later, "Crash leader").click();
  assert.deepEqual(await savedNames(later), ["Mine."]);
  await later.keyboard.press("'");
  await button(later, /^Mine/).click();
  await settled(later);
  assert.equal((await state(later)).digest, digest);
  assert.equal(await scenario(later), written);
  await command(later, "seek", { t: 2_000_000 });
  await caption(later, "More.");
  assert.deepEqual(await savedNames(later), ["More."]);
});

test("an action before a caption leaves the captioned version saved, and the page leads to it", async (t) => {
  const page = await openPage(t, SANDBOX);
  await caption(page, "Mine.");
  await new Author(page).press(/^Step back/, /^Step back/, /^Step back/, /^Write x/);
  await page.getByText(/The version with them stays saved/).waitFor();
  await caption(page, "Other.");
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
  await caption(page, "Old first.");
  await command(page, "seek", { t: 2_000_000 });
  await caption(page, "Old last.");
  const reworded = (await scenario(page)).replaceAll("Old", "New");
  await page.getByRole("tab", { name: "Text" }).click();
  await page.getByRole("textbox", { name: "Text of this run" }).fill(reworded);
  await page.getByText(/The version with them stays saved/).waitFor();
  assert.deepEqual(await savedNames(page), ["New last.", "Old last."]);
  await page.getByRole("tab", { name: "Events" }).press(";");
  await page.locator("#story-says", { hasText: "New" }).waitFor();
});

test("drafts survive Escape, Share and a reload, and Undo brings a removed caption back", async (t) => {
  const run = "raft 1\nservers 3\nat 100ms note A note.\nat 200ms stop A stop.\npoint S1\n";
  const page = await openPage(t, { ...SANDBOX, hash: `#text=${encodeURIComponent(run)}&at=1s` });
  const drafts = () =>
    card(page)
      .getByRole("textbox")
      .evaluateAll((all) => all.map(({ value }) => value));
  const written = await scenario(page);
  await button(page, "Captions …").click();
  await field(page).pressSequentially("Half a ");
  for (const words of ["A note.", "A stop."]) {
    await button(row(page, words), "Edit caption").click();
    await field(page, "Edit caption").last().fill(`${words} And`);
  }
  const typed = ["Half a ", "A note. And", "A stop. And"];
  await page.keyboard.press("Escape");
  await button(page, "Captions …").click();
  assert.deepEqual(await drafts(), typed);
  await button(page, "Share the story").click();
  await page.locator("#share-link").waitFor();
  await reload(page);
  await button(page, "Captions …").click();
  await card(page).getByText("Saved", { exact: true }).waitFor();
  assert.deepEqual(await drafts(), typed);
  await axe(page);

  for (const left of [["Half a ", "A stop. And"], ["Half a "]]) {
    await button(card(page), "Remove").click();
    await settled(page);
    assert.deepEqual(await drafts(), left);
  }
  await new Author(page).press("Undo", "Undo", "Redo", "Undo");
  assert.deepEqual(await drafts(), typed);
  await button(card(page), "Cancel").click();
  await row(page, "A note.").waitFor();
  await button(card(page), "Close").click();
  assert.equal(await scenario(page), written);
  assert.equal((await state(page)).t, 1_000_000);

  await page.evaluate(() => void Object.defineProperty(window, "localStorage", { value: null }));
  await button(page, "Crash leader").click();
  await page.getByText("This story is not saved.").waitFor();
  await button(page, "Captions …").click();
  await button(card(page), "Save it as a file").waitFor();
});
