// An instructor makes a story, links to its stops from a text, and corrects the story later.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { arrivesAt } from "./lib/inline.mjs";
import { notes } from "./lib/notes.mjs";
import { button, command, link } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { embedCode, stopLink } from "./lib/share.mjs";
import { Author, keepStop } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const RUN = "raft 1\nservers 3\nat 0ms timeout S1\nafter 500ms crash S1\n";

const idField = (page) => page.getByRole("textbox", { name: "Id for your links" });
const idIn = (code) => / id="([^"]+)"/.exec(code)[1];

async function type(field, text) {
  await field.fill(text);
  await field.press("Tab");
}

/** Makes a story with two stops in the sandbox, and leaves the editor at the last one. */
async function makeStory(t) {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(RUN)}&at=1s` });
  for (const [time, caption] of [
    [100_000, "S1 leads."],
    [600_000, "It has crshed."],
  ]) {
    await command(page, "seek", { t: time });
    await keepStop(page, caption);
  }
  return page;
}

async function openShare(page, title) {
  await page.getByRole("button", { name: "Embed", exact: true }).click();
  await page.getByRole("button", { name: /^Component/, pressed: true }).waitFor();
  await type(page.getByRole("textbox", { name: "Title", exact: true }), title);
}

async function embedInline(page, title) {
  await openShare(page, title);
  await page.getByRole("checkbox", { name: "Inline in my text" }).check();
  return embedCode(page, "Component");
}

async function publish(t, body) {
  const site = await serveSite({ "/": notes(body) });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: "h1", viewport: { width: 700, height: 1000 } });
}

test("an old link works after the caption and the title are corrected", async (t) => {
  const author = await makeStory(t);
  const first = await embedInline(author, "A crsh");
  assert.match(first, / stop="1" /);
  const oldLink = await stopLink(author, 2);
  await axe(author);
  await author.keyboard.press("Escape");

  await author.reload();
  await new Author(author).press("Stop 2: It has crshed.", "Edit caption");
  await new Author(author).keep("The leader has crashed.");
  await openShare(author, "The leader crashes");
  const corrected = await embedCode(author, "Component");
  assert.notEqual(corrected, first);

  const page = await publish(t, `${oldLink}<div>${corrected}</div>`);
  await arrivesAt(page, idIn(first), "S1 leads.");
  await link(page, "It has crshed").click();
  await arrivesAt(page, idIn(first), "The leader has crashed.");
});

test("two embeds of one story have their own ids and options, also the next time", async (t) => {
  const author = await makeStory(t);
  await embedInline(author, "A crash");
  await type(idField(author), "two words");
  await author.getByRole("alert").getByText("“two words” is not an id.").waitFor();
  await type(idField(author), "crash");
  const upper = [await embedCode(author, "Component"), await stopLink(author, 2)];

  await button(author, "Add another embed of this story").click();
  await author.getByRole("combobox", { name: "Starts at" }).first().selectOption("2");
  await author.getByRole("checkbox", { name: "With the captions" }).check();
  const lower = [await embedCode(author, "Component"), await stopLink(author, 1)];
  assert.deepEqual([idIn(upper[0]), idIn(lower[0])], ["crash", "crash-2"]);

  const page = await publish(t, [...upper, ...lower].map((part) => `<div>${part}</div>`).join(""));
  await arrivesAt(page, "crash", "S1 leads.");
  await arrivesAt(page, "crash-2", "It has crshed.");
  await link(page, "S1 leads").last().click();
  await arrivesAt(page, "crash-2", "S1 leads.");
  await arrivesAt(page, "crash", "S1 leads.");
  await link(page, "It has crshed").click();
  await arrivesAt(page, "crash", "It has crshed.");

  await author.keyboard.press("Escape");
  await openShare(author, "A crash");
  assert.equal(await embedCode(author, "Component"), upper[0]);
  await author.getByRole("combobox", { name: "Your embeds of this story" }).selectOption({ label: "crash-2" });
  assert.equal(await embedCode(author, "Component"), lower[0]);
});
