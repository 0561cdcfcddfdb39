// What is shared is what is on the screen: after steps back, late in a long run, and right after typing.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, command, state, until } from "./lib/play.mjs";
import { chooseForm, embedCode, exportedText } from "./lib/share.mjs";

const openPage = pages({ before, after });

const LONG_SEEK = 120_000;

const linkTo = (lines, moment) => `#text=${encodeURIComponent(`raft 1\n${lines}\n`)}&${moment}`;
const roles = ({ servers }) => servers.map(({ role }) => role);

async function pressKeys(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

/** Presses and releases the mouse on a control, with time between them for the page to rebuild it. */
async function pressAndRelease(page, control) {
  await control.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await control.boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await page.mouse.up();
}

async function openInlineForm(t, options = {}) {
  const context = { permissions: ["clipboard-read", "clipboard-write"] };
  const page = await openPage(t, { hash: "#demo=terms", context, ...options });
  await chooseForm(page, "Component");
  await page.getByRole("checkbox", { name: "Inline in my text" }).check();
  return page;
}

test("an export ends at the shown event of its time", async (t) => {
  const page = await openPage(t, { hash: linkTo("at 1s crash S1\nat 1s crash S2", "at=1s&in=tools") });
  await button(page, "Step back").click();
  await button(page, "Share").click();

  const transcript = await exportedText(page, "transcript as text");
  assert.match(transcript, /S1 crashes/);
  assert.doesNotMatch(transcript, /S2 crashes/);
});

test("a link from By hand opens its moment after more than 100,000 events", async (t) => {
  const lines = "seed 3\nset heartbeat 5ms\nat 69s crash leader\nat 70s write x=1";
  const author = await openPage(t, { hash: linkTo(lines, "at=71s") });
  await until(author, "the end of the seek", (now) => now.t === 71_000_000, LONG_SEEK);
  await author.getByRole("switch", { name: "By hand" }).click();
  await button(author, /^Time out: /).waitFor();
  await pressKeys(author, "1", "c");
  const shown = await until(author, "two servers down", (now) => roles(now).filter((it) => it === "down").length === 2);

  await button(author, "Share").click();
  const url = await author.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  assert.ok(Number(/&event=(\d+)/.exec(url)[1]) > 100_000, url);

  const recipient = await openPage(t, { url });
  const opened = await until(recipient, "the author's moment", (now) => now.digest === shown.digest, LONG_SEEK);
  assert.deepEqual(opened, shown);
});

test("a link's time bounds its event, and the page answers on the way to a far time", async (t) => {
  const page = await openPage(t, { hash: linkTo("servers 3", "at=1s&event=99999999999") });
  assert.equal((await state(page)).t, 1_000_000);

  await command(page, "load", { link: linkTo("set load 1000/s", "at=80000s&event=99999999999") });
  assert.ok((await state(page)).t < 80_000_000_000);
  assert.equal((await command(page, "seek", { t: 300_000 })).value.t, 300_000);
});

test("the first click on Copy after typing copies the new code", async (t) => {
  const page = await openInlineForm(t, { hash: linkTo("at 1s stop Look.\nat 2s stop Later.", "at=1s&in=tools") });
  const copy = page
    .locator(".field", { has: page.locator("#share-embed") })
    .last()
    .getByRole("button", { name: /^Cop/ });

  for (const [name, typed] of [
    ["Id for your links", "my-terms"],
    ["Title", "My terms"],
  ]) {
    await page.getByRole("textbox", { name, exact: true }).fill(typed);
    await pressAndRelease(page, copy.first());
    await copy.getByText("Copied").first().waitFor();
    assert.match(await page.evaluate(() => navigator.clipboard.readText()), new RegExp(`="${typed}"`));
    await copy.getByText("Copied").waitFor({ state: "detached" });
  }
});

test("Share says that an id is new, and a component that is no longer inline stays so", async (t) => {
  const page = await openInlineForm(t);
  const inline = page.getByRole("checkbox", { name: "Inline in my text" });
  await page.getByText("This id is new.").waitFor();
  const first = await embedCode(page, "Component");
  await inline.uncheck();

  await page.reload();
  await chooseForm(page, "Component");
  assert.equal(await inline.isChecked(), false);
  await inline.check();
  assert.equal(await embedCode(page, "Component"), first);
  assert.equal(await page.getByText("This id is new.").count(), 0);
});

test("with a full storage, Share does not promise to remember the id", async (t) => {
  const refuseWrites = () => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  };
  const page = await openInlineForm(t, { prepare: (page) => page.addInitScript(refuseWrites) });
  await page.getByText("This browser cannot store the id.").waitFor();
  await button(page, "Links for your text").click();
  assert.doesNotMatch(await page.locator(".stop-links").innerText(), /remembers/);
});

test("Share during a seek links to its goal, and the seek goes on", async (t) => {
  const page = await openPage(t, { hash: linkTo("set load 1000/s\nset replication pipelined", "at=8000s&in=tools") });
  await page.locator("#clock", { hasText: "8000" }).waitFor();
  await button(page, "Share").click();

  const link = page.getByRole("textbox", { name: "Link", exact: true });
  assert.match(await link.inputValue(), /&at=8000s$/);
  await page.getByText(/This link opens the same run at 8000/).waitFor();
  assert.match(await embedCode(page, "Iframe"), /&at=8000s"/);
  const reached = (await state(page)).t;
  assert.ok(reached < 8_000_000_000);
  await until(page, "a later moment", (now) => now.t > reached);
});

test("Play during a seek plays from its goal", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s" });
  await page.locator("#open-more").waitFor();
  const lines = "set load 1000/s\nset replication pipelined";
  // Play does not wait for the reply, because a fast machine could end the seek in the meantime.
  const [, played] = await Promise.all([
    command(page, "load", { link: linkTo(lines, "at=60s&in=tools") }),
    command(page, "play"),
  ]);
  assert.ok(played.value.t < 60_000_000, "the seek is under way");
  assert.match(await page.locator("#clock").innerText(), /^60/);
  await until(page, "a moment after the goal", (now) => now.t > 60_000_000 && now.playing, LONG_SEEK);
});
