// The sandbox holds still: tabs, cards, the story editor and notices move neither the servers nor the bar.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command } from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const run = (time, ...lines) => `#text=${encodeURIComponent(["raft 1", ...lines].join("\n"))}&at=${time}`;
const ELECTION = ["set latency 10ms", "at 0ms timeout S1"];
// The write is on its way to the follower on the leader's side of the wall.
const WALL = run("115ms", ...ELECTION, "at 60ms partition S1 S2 | S3 S4 S5", "at 100ms write x=1");
const WIDE_TABS = ["Text", "Code"];
const SERVERS = ".picture .server .face";
const BAR = ".bar > button, .pops > button";

async function openRun(t, hash, width, height, reducedMotion = "reduce") {
  const page = await openPage(t, { hash, viewport: { width, height }, reducedMotion, stored: ["tools"] });
  await atRest(page);
  return page;
}

async function boxes(page, selector) {
  await frames(page);
  const all = await page.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  return all.filter(({ width }) => width > 0);
}

async function assertUnmoved(page, selector, earlier, step) {
  const now = await boxes(page, selector);
  assert.equal(now.length, earlier.length, `${step}: the number of ${selector}`);
  const distance = Math.max(...now.map(({ x, y }, n) => Math.hypot(x - earlier[n].x, y - earlier[n].y)));
  assert.ok(distance <= 2, `${step} moves ${selector} by ${distance} px`);
}

async function assertServersInView(page, step) {
  const [frame, ...servers] = await boxes(page, `.picture-frame, ${SERVERS}`);
  const top = Math.max(frame.top, 0);
  const bottom = Math.min(frame.bottom, page.viewportSize().height);
  assert.equal(servers.filter((server) => server.top >= top && server.bottom <= bottom).length, 5, step);
}

const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const card = (page) => page.locator(".message-card");

async function openCard(page) {
  await button(page, /, from S1 to S2/).press("Enter");
  await card(page).waitFor();
}

const closeCard = (page) => button(card(page), "Close").click();

for (const [width, height] of [
  [1280, 800],
  [1366, 650],
  [820, 1180],
  [390, 844],
  [390, 664],
]) {
  test(`at ${width}×${height}, tabs, cards and the editor leave the servers and the bar alone`, async (t) => {
    const page = await openRun(t, WALL, width, height);
    const isDesktop = width >= 1200;
    const bar = await boxes(page, BAR);
    const atStart = await boxes(page, SERVERS);
    const check = async (step, servers) => {
      if (isDesktop) await assertUnmoved(page, SERVERS, servers, step);
      await assertUnmoved(page, BAR, bar, step);
      await assertServersInView(page, step);
      assert.deepEqual(await screenFaults(page), [], step);
    };
    const checkWithCard = async (step, servers) => {
      await check(step, servers);
      await openCard(page);
      await check(`a card over ${step}`, servers);
      await closeCard(page);
    };

    await openCard(page);
    await check("a card", atStart);
    const names = await page.getByRole("tab").allTextContents();
    assert.ok(names.length >= 7, "the tabs stay in view above a card");
    for (const name of names) {
      await tab(page, name).click();
      await checkWithCard(name, WIDE_TABS.includes(name) ? await boxes(page, SERVERS) : atStart);
      assert.equal(await tab(page, name).getAttribute("aria-selected"), "true");
    }

    await button(page, "Make a story").click();
    await checkWithCard("the editor", atStart);
    await openCard(page);
    await button(page, "Keep this stop").click();
    await check("a kept stop", atStart);

    await button(page, /^Tools$/).click();
    await button(page, "Show the space-time diagram").click();
    await assertServersInView(page, "the diagram");
    for (const time of [20_000, 110_000]) {
      await command(page, "seek", { t: time });
      await frames(page);
      const [diagram, timeline] = await page
        .locator("#st-hand, #scrub-hand .knob")
        .evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).map(({ left, right }) => (left + right) / 2));
      assert.ok(Math.abs(diagram - timeline) <= 2, `${time} µs is at ${diagram} px and at ${timeline} px`);
    }
  });
}

test("a write, a partition and a branch move no button of the bar", async (t) => {
  for (const [width, height] of [
    [1280, 800],
    [900, 700],
    [390, 664],
  ]) {
    const page = await openRun(t, run("100ms", ...ELECTION, "at 200ms crash S5"), width, height);
    const bar = await boxes(page, BAR);
    assert.ok(bar.every(({ right }) => right <= width));
    await button(page, /^Write x/).click();
    await button(page, "Partition …").click();
    await button(page, /^Partition$/).click();
    await assertUnmoved(page, BAR, bar, "a partition");
    await button(page, "Heal links").click();
    await assertUnmoved(page, BAR, bar, "healing");
  }
});

test("a tab keeps its scroll position and its unsaved text under a card", async (t) => {
  const page = await openRun(t, WALL, 1280, 540);
  await tab(page, "Rules").click();
  const pane = page.locator("#pane");
  await pane.getByRole("switch").last().scrollIntoViewIfNeeded();
  const scrolled = await pane.evaluate((pane) => pane.scrollTop);
  assert.ok(scrolled > 0);
  await openCard(page);
  await closeCard(page);
  assert.equal(await pane.evaluate((pane) => pane.scrollTop), scrolled);

  await tab(page, "Text").click();
  await pane.locator("textarea").fill("raft 1\nhalf a li");
  await openCard(page);
  await closeCard(page);
  assert.equal(await pane.locator("textarea").inputValue(), "raft 1\nhalf a li");
});

test("the servers slide when the panel folds, and it stays folded", async (t) => {
  const page = await openRun(t, WALL, 1280, 800, "no-preference");
  const slides = page.waitForFunction(() => document.querySelector(".picture[data-sliding]"));
  await button(page, /^Tools$/).click();
  await slides;
  await page.reload();
  assert.equal(await button(page, /^Tools$/).getAttribute("aria-expanded"), "false");
});

test("a violation has the caption's place until Continue, and the header reopens it", async (t) => {
  const lines = ["servers 3", "bug double-vote", ...ELECTION, "at 0ms timeout S2"];
  const page = await openRun(t, run("15ms", ...lines), 1280, 800);
  const frame = await boxes(page, ".picture-frame");
  await button(page, /^Play$/).click();
  const caption = page.locator(".caption-place");
  await caption.getByText("Election Safety is violated").waitFor();
  const facts = page.locator("#violation-card");
  await facts.waitFor();
  assert.deepEqual(await boxes(page, ".picture-frame"), frame);

  await button(caption, "Continue").click();
  await caption.locator(".says").waitFor();
  await facts.waitFor({ state: "detached" });
  await button(page.getByRole("banner"), /is violated/).click();
  await facts.waitFor();
});

test("the story editor replaces the card of a violation", async (t) => {
  const lines = ["servers 3", "bug double-vote", ...ELECTION, "at 0ms timeout S2"];
  const page = await openRun(t, run("1s", ...lines), 1280, 800);
  const facts = page.locator("#violation-card");
  await facts.waitFor();

  await button(page, "Make a story").click();
  await page.getByRole("tabpanel", { name: "Story" }).waitFor();
  await facts.waitFor({ state: "detached" });
});

test("with 15 servers, a card changes neither the places nor the scale of clicks", async (t) => {
  const page = await openRun(t, run("6ms", "servers 15", ...ELECTION), 1366, 650);
  const servers = await boxes(page, SERVERS);
  await openCard(page);
  await assertUnmoved(page, SERVERS, servers, "a card");
  await closeCard(page);
  await assertUnmoved(page, SERVERS, servers, "closing it");
  // Clicks are converted with this scale, so it must be the one on the screen.
  const error = await page
    .locator(".picture")
    .evaluate((svg) => (svg.dataset.scale ?? 1000) * svg.getScreenCTM().a - 1000);
  assert.ok(Math.abs(error) < 5, `the scale is wrong by ${error} ‰`);
});
