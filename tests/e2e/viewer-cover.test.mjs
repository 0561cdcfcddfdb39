// The two ends of a story in the viewer: its cover and introduction, and the way to the next story.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { fragment } from "./lib/place.mjs";
import { button, command, link, state } from "./lib/play.mjs";
import { hiddenParts, says } from "./lib/viewer.mjs";

const openPage = pages({ before, after });

const MINORITY = "#demo=minority-leader-and-heal";
const EMBED = { query: "?embed=1", viewport: { width: 640, height: 588 }, reducedMotion: "reduce" };

const text = (...lines) => `#text=${encodeURIComponent(["raft 1", "servers 3", ...lines].join("\n"))}`;
const cover = (page) => page.getByRole("img", { name: "Preview of the story" });
const count = (page, words) => page.locator("#story-count").getByText(words).waitFor();

async function pictureWords(page) {
  await frames(page, 3);
  return (await page.locator(".picture text").allTextContents()).join(" ");
}

/** Opens a link in the same page, and returns the words of its picture. */
async function load(page, link) {
  assert.equal((await command(page, "load", { link })).ok, true, link);
  return pictureWords(page);
}

test("a click on the cover fades to the beginning and plays to stop 1, and Back returns to it", async (t) => {
  const page = await openPage(t, { hash: MINORITY });
  await button(page, "Start →").waitFor();
  const covered = await pictureWords(page);
  assert.match(covered, /leader/);
  assert.match(await page.locator("#picture-summary").textContent(), /is the leader/);
  assert.equal(await fragment(page), MINORITY);
  await axe(page);

  await page.locator(".picture-frame").evaluate((frame) => {
    const words = () => [...frame.querySelectorAll("text")].map((text) => text.textContent).join(" ");
    globalThis.faded = [];
    frame.addEventListener("transitionrun", ({ target }) => target === frame && globalThis.faded.push(words()));
  });
  const { x, y, width, height } = await page.locator("#server-1 .face").boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.locator(".story-caption").waitFor();
  await count(page, /^1 of/);
  assert.equal(await page.locator(".menu, .card-place").count(), 0);
  assert.equal(await page.evaluate(() => globalThis.faded[0]), covered);

  await button(page, "← Back").click();
  await cover(page).waitFor();
  assert.equal(await pictureWords(page), covered);
  await button(page, "Present").click();
  await button(page, "End the presentation").waitFor();
  await cover(page).waitFor();
});

test("the cover shows the first question as open, even after its answer", async (t) => {
  const page = await openPage(t, EMBED);
  const asked = await load(page, "#demo=double-vote&stop=2");
  assert.equal(await load(page, "#demo=double-vote"), asked);
  await page.locator("#story-next").press("End");
  await count(page, "The end");
  await button(page, "Again").click();
  assert.equal(await pictureWords(page), asked);
});

test("an author's story shows its first stop, and given logs or a distant stop keep the beginning", async (t) => {
  const page = await openPage(t, EMBED);
  for (const [hash, stop] of [
    [text("at 400ms stop One.", "at 500ms crash S1", "stop Two."), 1],
    ["#demo=figure-7", 0],
    [text("at 60s stop Late."), 0],
  ]) {
    assert.equal(await load(page, hash), await load(page, `${hash}&stop=${stop}`), hash);
  }
});

test("the cover changes no state, and each command that moves the run removes it", async (t) => {
  const page = await openPage(t, { ...EMBED, hash: `${MINORITY}&stop=0`, reducedMotion: "no-preference" });
  const beginning = await state(page);
  for (const [name, fields] of [["play"], ["next"], ["step", { n: 1 }], ["seek", { t: 0 }]]) {
    await load(page, MINORITY);
    await cover(page).waitFor();
    assert.deepEqual(await state(page), beginning);
    // The pause comes during the fade.
    await Promise.all([command(page, name, fields), command(page, "pause")]);
    await cover(page).waitFor({ state: "detached" });
  }
});

test("the keyboard skips the servers of a cover, and selecting one shows the beginning", async (t) => {
  const page = await openPage(t, { hash: MINORITY });
  await page.locator("#server-1").focus();
  assert.equal(await page.locator(".picture :focus").count(), 0);
  await page.keyboard.press("1");
  await cover(page).waitFor({ state: "detached" });
  assert.match(await pictureWords(page), /term 0/);
});

test("a stop, a moment, starts-at-stop, an exercise, a chapter, poster=0 and an exam have no cover", async (t) => {
  const atStop = text("about A story.", "starts-at-stop", "at 400ms stop One.");
  for (const [query, links] of [
    ["?embed=1", [`${MINORITY}&stop=0`, `${MINORITY}&at=0ms`, atStop, "#demo=two-leaders", "#lesson=copies"]],
    ["?embed=1&poster=0", [MINORITY]],
    ["?embed=1&exam=1", [MINORITY]],
  ]) {
    const page = await openPage(t, { ...EMBED, query });
    for (const hash of links) {
      assert.match(await load(page, hash), /S1/);
      assert.equal(await cover(page).count(), 0, query + hash);
    }
  }
});

test("only an opening question is bold, and a bug is stated once", async (t) => {
  const page = await openPage(t, { ...EMBED, hash: "#demo=stale-leader-ignored" });
  const bold = () => page.locator(".introduction b").textContent();
  assert.equal(await bold(), "Why answer a leader whose term is outdated?");
  assert.equal(await page.getByText("A leader of an older term gets no reply.").count(), 1);

  await load(page, text("about S1 waits. For what?", "at 1ms stop One."));
  await says(page, "S1 waits. For what?");
  assert.equal(await bold(), "");
});

test("the stops after a question share one line, which leads to the first of them", async (t) => {
  const hash = text('at 1ms ask "Ready?" (Yes) No', "at 2ms stop Two.", "at 3ms stop Three.", "at 4ms stop Four.");
  const page = await openPage(t, { hash });
  const lines = page.getByRole("navigation", { name: "Stops" }).getByRole("button");
  assert.deepEqual(await lines.allTextContents(), ["1 Ready?", "2–4 After the question"]);
  await lines.last().click();
  await count(page, "2 of 4");
  assert.equal(await lines.count(), 4);
});

test("Next story follows the reader's list or else the topic, and an embed does not offer it", async (t) => {
  const page = await openPage(t, { hash: "#demo=first-election&stop=end", viewport: { width: 390, height: 844 } });
  await link(page, "Next story").click();
  await cover(page).waitFor();
  assert.equal(await fragment(page), "#demo=terms");

  await command(page, "load", { link: "#library" });
  await page.locator("[data-story=first-election] .card-title").click();
  for (const name of ["write-and-commit", "leader-crash"]) {
    await button(page, "Start →").press("End");
    await link(page, "Next story").click();
    await cover(page).waitFor();
    assert.equal(await fragment(page), `#demo=${name}`);
  }

  await load(page, "#demo=double-vote&stop=end");
  assert.deepEqual(await hiddenParts(page), []);

  const embed = await openPage(t, { ...EMBED, hash: "#demo=first-election&stop=end" });
  await count(embed, "The end");
  assert.equal(await embed.getByText("Next story").count(), 0);
});
