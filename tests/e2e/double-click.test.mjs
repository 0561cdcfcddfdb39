// A double click never runs two different commands.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { settled } from "./lib/place.mjs";
import { button, scenario } from "./lib/play.mjs";
import { Author } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

/** Double-clicks as a person does, so that the page can change in between. Returns the controls that got a click. */
async function doubleClick(page, control) {
  await page.evaluate(() => {
    const name = ({ target }) => (target.closest("button, a") ?? target).textContent.trim();
    window.clicked = [];
    window.noteClick ??= (event) => window.clicked.push(name(event));
    document.addEventListener("click", window.noteClick, true);
  });
  await control.hover();
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await frames(page, 4);
  }
  return page.evaluate(() => window.clicked);
}

/** The labels that stand for one command. */
const commandOf = (label) =>
  label
    .replace(/^Write x=\d+$/, "Write")
    .replace(/^(Start →|Next →|Continue|Skip the motion)$/, "Next")
    .replace(/^.?\s*(Play|Play all|Pause)$/, "Play");

const SCREENS = {
  "the home page": ["", [/^Write x/, /^Play|^Pause/, /^Help/]],
  "a story": ["#demo=leader-crash", ["Start →", /^(Play all|Pause)/, "Share"]],
  "a chapter": ["#lesson=one-server&stop=2", [/^Help/]],
  "a level": ["#level=anyone", [/^Time out/, "Share"]],
  "Make a story": ["#tools&at=1s", ["Keep this stop", "Edit caption", "Save caption", "Add a stop", "Cancel"]],
  "the whiteboard": ["#board=figure-7", [/^Time out/, "Keep this stop", "Edit caption", "Save caption", "Remove stop"]],
};

for (const [screen, [hash, buttons]] of Object.entries(SCREENS)) {
  test(`a double click runs one command: ${screen}`, async (t) => {
    const page = await openPage(t, { hash, stored: ["panel"] });
    if (screen === "Make a story") await button(page, screen).click();
    for (const name of buttons) {
      await settled(page);
      const clicked = await doubleClick(page, button(page, name));
      assert.equal(new Set(clicked.map(commandOf)).size, 1, `${name}: ${clicked}`);
      if (await page.locator("dialog[open]").count()) await page.keyboard.press("Escape");
    }
  });
}

test("a double click that skips a chapter's motion answers no question", async (t) => {
  const page = await openPage(t, { hash: "#lesson=one-server&stop=2" });
  await page.getByRole("button", { name: /^Crash/ }).click();
  assert.deepEqual(await doubleClick(page, button(page, "Skip the motion")), ["Skip the motion"]);
});

test("both clicks on Write and on Next count", async (t) => {
  const sandbox = await openPage(t, { hash: "#tools&at=1s", reducedMotion: "reduce" });
  await doubleClick(sandbox, button(sandbox, /^Write x/));
  assert.equal((await scenario(sandbox)).match(/at 1s write/g).length, 2);

  const story = await openPage(t, {
    hash: `#text=${encodeURIComponent("raft 1\nat 1s stop A.\nat 2s stop B.\nat 3s stop C.\n")}&stop=1`,
  });
  assert.deepEqual(await doubleClick(story, button(story, "Next →")), ["Next →", "Skip the motion"]);
});

test("stops of one moment stay apart for the reader, with the caption that was only typed", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s", stored: ["panel"], reducedMotion: "reduce" });
  const author = new Author(page);
  await author.press("Make a story");
  await author.type("Caption", "Who leads?");
  await doubleClick(page, button(page, "Keep this stop"));
  await author.press("Add a stop");
  await author.keep("Think.");
  await author.press("Add a stop");
  await author.type("Caption", "The one with the crown.");
  await author.press("Link");

  const reader = await openPage(t, { url: await page.locator("#share-link").inputValue(), reducedMotion: "reduce" });
  for (const [index, caption] of ["Who leads?", "Think.", "The one with the crown."].entries()) {
    if (index > 0) await reader.keyboard.press("PageDown");
    await reader.locator("#story-says").getByText(caption, { exact: true }).waitFor();
    await page
      .getByRole("button", { name: `Stop ${index + 1}: ${caption}`, includeHidden: true })
      .waitFor({ state: "attached" });
  }
});
