// Studying with the course: returning to a chapter, pausing and inspecting it, and the terms of captions.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, command, openLink, state } from "./lib/play.mjs";
import { loadAnew } from "./lib/reuse.mjs";

const openPage = pages({ before, after });

const link = (page, name) => page.getByRole("link", { name }).first();
const says = (page, words) => page.locator("#stop-says", { hasText: words }).waitFor();
const term = (page, hasText) => page.locator(".sentence [data-term]", { hasText });

test("Continue, Learn and the contents return to the stop of a chapter, and a story completes none", async (t) => {
  const page = await openPage(t, { reducedMotion: "reduce", hash: "#lesson=one-server&stop=2" });
  await button(page, "Crash S1").click();
  await says(page, "S1 has crashed.");
  await loadAnew(page, page.url().split("#")[0]);
  await page.locator(".resume", { hasText: "Chapter 1 of 21" }).click();
  await says(page, "S1 has crashed.");

  await button(page, "Leave the course").click();
  const announcement = page.locator(".notices > [aria-live]");
  await command(page, "play");
  await announcement.filter({ hasText: /S\d/ }).waitFor({ state: "attached" });
  await link(page, /^Learn/).click();
  await says(page, "S1 has crashed.");
  assert.equal(await announcement.textContent(), "");

  await button(page, /^Chapter 1 of 21/).click();
  await page.getByRole("heading", { name: "Part 2: Raft in production" }).waitFor();
  await page.locator(".contents a:focus", { hasText: "One server" }).press("Enter");
  await says(page, "S1 has crashed.");

  await openLink(page, "#demo=first-election&stop=end");
  await page.waitForFunction(() => localStorage["raft-playground.done"]);
  await page.keyboard.press("o");
  await page.locator("[data-story=first-election] .done").waitFor();
  await page.getByText("0 of 21 chapters done").waitFor();

  await openLink(page, "#lesson=copies&stop=8");
  await button(page, "← Back").click();
  await page.waitForURL(/#lesson=copies&stop=7/);
  await loadAnew(page, page.url().split("#")[0]);
  await page.locator(".resume", { hasText: "Chapter 2 of 21" }).click();
  await page.waitForURL(/#lesson=copies&stop=7/);

  // Neither that finished chapter nor the first stop of another one replaces the stored stop.
  await openLink(page, "#lesson=old-leader");
  await says(page, "S1 is the leader of term 1.");
  await button(page, "Leave the course").click();
  assert.equal(await link(page, /^Learn/).getAttribute("href"), "#lesson=one-server&stop=3");
});

test("a chapter pauses between two stops, shows what it has introduced, and replays", async (t) => {
  const page = await openPage(t, { hash: "#lesson=old-leader&stop=3" });
  const card = page.locator(".card-place > section");
  const atStop = await state(page);
  await page.locator("#picture-summary", { hasText: "S1 is isolated." }).waitFor({ state: "attached" });
  await command(page, "speed", { value: 0.001 });
  await button(page, "Replay this step").click();
  await button(page, "Pause").click();
  await button(page, "Resume").waitFor();
  const paused = await state(page);
  assert.ok(paused.t < atStop.t && !paused.playing);
  assert.equal(await page.locator("#stop-says").textContent(), "");

  await button(page, /^S3 /).click();
  assert.match(await card.innerText(), /S3 follower.*term\s1.*voted for\sS1/s);
  assert.doesNotMatch(await card.innerText(), /commit/);
  await axe(page);
  await page.keyboard.press("Escape");
  await page.locator("#server-3[aria-expanded=false]:focus").waitFor();
  await button(page, "Resume").click();
  await button(page, "Pause").click();
  await button(page, "Skip the motion").click();
  await says(page, "Two leaders, from two terms.");
  assert.equal((await state(page)).digest, atStop.digest);

  await openLink(page, "#lesson=the-log&stop=2");
  await button(page, /^Copy, from S1 to S2/).press("Enter");
  assert.match(await card.innerText(), /Copy S1 to S2.*carries\sx=1/s);
  assert.doesNotMatch(await card.innerText(), /term|entr/i);
});

test("a term opens by touch and by keyboard, unless it would give an answer away", async (t) => {
  const phone = { viewport: { width: 390, height: 844 }, touch: true, reducedMotion: "reduce" };
  const page = await openPage(t, { ...phone, hash: "#lesson=old-leader&stop=3" });
  const definition = page.getByRole("dialog", { name: "Term" });
  await term(page, "terms").tap();
  assert.match(await definition.innerText(), /at most one leader.*paper §5\.1/s);
  await axe(page);
  await page.locator(".dashes").tap();
  await definition.waitFor({ state: "detached" });

  await term(page, "terms").press("Space");
  await page.locator("#definition:focus").press("Escape");
  await page.locator("[data-term]:focus").press("Enter");
  await page.locator("#definition:focus").press("Tab");
  await page.locator("a:focus", { hasText: "§5.1" }).press("Tab");
  await page.locator("a:focus", { hasText: "See it in a story" }).press("Enter");
  await page.waitForURL(/#demo=terms/);
  await link(page, "Back to the chapter").tap();
  await says(page, "Two leaders, from two terms.");

  await openLink(page, "#lesson=old-leader&stop=4");
  await says(page, "The old leader speaks first.");
  assert.equal(await term(page, "").count(), 0);

  await openLink(page, "#demo=learner-promotion&stop=1");
  await page.locator(".story-question").waitFor();
  assert.match(await page.locator(".story-caption").innerText(), /learner/);
  assert.equal(await term(page, "").count(), 0);
  await openLink(page, "#demo=learner-promotion&stop=2");
  await term(page, "").first().waitFor();
});

test("the summary of a chapter names the RPC, and quotes its rule's place in the paper", async (t) => {
  const page = await openPage(t, { hash: "#lesson=who-may-lead&stop=13" });
  await button(page, "Chapter summary").click();
  await page
    .getByRole("region", { name: "Chapter summary" })
    .getByText("In the paper: RequestVote RPC, step 2")
    .waitFor();
});

test("a screen reader meets each message of a chapter once", async (t) => {
  const page = await openPage(t, { hash: "#lesson=who-may-lead&stop=9" });
  await button(page, "Vote request, from S1 to S3").waitFor();
  assert.equal((await page.getByRole("main").ariaSnapshot()).match(/from S1 to S3/g).length, 1);
});
