// A playing sandbox holds still, and its embed looks like it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command, leader, state, until } from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";
import { embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after });

const run = (time, ...lines) =>
  `#text=${encodeURIComponent(["raft 1", "at 0ms timeout S1", ...lines].join("\n"))}&at=${time}&in=tools`;

async function openRun(t, hash, width, height, query = "") {
  const page = await openPage(t, { query, hash, viewport: { width, height }, reducedMotion: "reduce" });
  await atRest(page);
  return page;
}

/** Shows the moments of a time range in milliseconds, and returns the distinct results of a function. */
async function valuesBetween(page, from, to, step, read) {
  const values = new Set();
  for (let millis = from; millis <= to; millis += step) {
    await command(page, "seek", { t: millis * 1_000 });
    await frames(page);
    values.add(JSON.stringify(await read()));
  }
  return [...values].map((value) => JSON.parse(value));
}

const corners = (locator) =>
  locator.evaluateAll((all) =>
    all.map((it) => it.getBoundingClientRect()).flatMap(({ x, y, width }) => (width > 0 ? [[x, y]] : [])),
  );

for (const [width, height] of [
  [1920, 1080],
  [1440, 900],
]) {
  test(`at ${width}×${height}, a client's card stays while it looks for the new leader`, async (t) => {
    const hash = run("210ms", "at 200ms crash S1", "at 205ms write x=1", "at 220ms timeout S5");
    const page = await openRun(t, hash, width, height);
    const places = await valuesBetween(page, 210, 1_010, 50, () => corners(page.locator("#client-1 .face")));
    assert.equal(places.length, 1, JSON.stringify(places));
    assert.equal(leader(await state(page)).id, "S5");
    await page.locator("#client-1", { hasText: "saved" }).waitFor();
  });
}

test("“What happened” keeps its place through an election", async (t) => {
  for (const [width, height] of [
    [1440, 900],
    [390, 844],
  ]) {
    const page = await openRun(t, run("190ms", "at 200ms crash S1"), width, height);
    if (width < 1200) await button(page, /^Tools$/).click();
    const heading = page.getByRole("heading", { name: "What happened" });
    await heading.waitFor();

    const seen = await valuesBetween(page, 190, 550, 10, async () => ({
      y: (await heading.boundingBox()).y,
      text: await page.locator(".cluster-card > p:visible").innerText(),
      isCut: await page.locator(".cluster-card > p:visible").evaluate((it) => it.scrollHeight > it.clientHeight),
    }));
    assert.ok(leader(await state(page)), "the election is over");
    assert.ok(seen.length >= 3, "the hint and several reasons");
    assert.equal(new Set(seen.map(({ y }) => y)).size, 1, JSON.stringify(seen));
    assert.ok(!seen.some(({ isCut }) => isCut), JSON.stringify(seen));
  }
});

test("the bar restarts each server that is down, and its other buttons stay", async (t) => {
  const page = await openRun(t, run("100ms", "at 50ms crash S4"), 1280, 800);
  const others = page.locator(".bar button:not(.restart)");
  const bar = page.getByRole("region", { name: "Controls" });
  await button(bar, "Crash leader").click();
  for (const id of ["S1", "S4"]) await button(bar, `Restart ${id}`).click();
  await until(page, "all servers are up", (now) => now.servers.every(({ role }) => role !== "down"));
  assert.equal(await button(bar, "Restart").getAttribute("aria-disabled"), "true");

  for (const [width, height] of [
    [1280, 800],
    [900, 700],
    [844, 390],
    [667, 375],
    [390, 844],
    [320, 568],
  ]) {
    await page.setViewportSize({ width, height });
    const places = await valuesBetween(page, 40, 60, 20, () => corners(others));
    assert.equal(places.length, 1, `${width} px: ${JSON.stringify(places)}`);
    await button(bar, "Restart S4").waitFor();
    assert.deepEqual(await screenFaults(page, { inView: ".bar button" }), [], `${width} px`);
  }
});

test("the card of a dropped message offers Play on only in a pause", async (t) => {
  const page = await openRun(t, run("5ms"), 1280, 800);
  for (const key of ["m", "d"]) await page.keyboard.press(key);
  await button(page, "Play on").waitFor();
  await button(page, /^Play$/).click();
  await button(page, "Play on").waitFor({ state: "detached" });
  await button(page, /^Pause$/).click();
  await button(page, "Play on").waitFor();
});

const GROWN = run("605ms", "at 100ms add S6", "at 580ms write x=1");
const logsOf = async (page) => ({
  rails: await page.locator(".picture .rail").count(),
  marks: await page.locator(".log-row .next").count(),
  counted: await page.locator(".picture .counted-entry").allTextContents(),
});

test("the embed from Share has its author's picture, one play button and the main actions", async (t) => {
  const author = await openRun(t, GROWN, 1280, 800);
  const shown = await logsOf(author);
  assert.deepEqual(shown, { rails: 0, marks: 0, counted: ["x=1"] });
  const url = new URL(/src="([^"]+)"/.exec(await embedCode(author, "Iframe"))[1]);

  for (const width of [760, 390]) {
    const embed = await openRun(t, url.hash, width, 588, url.search);
    assert.deepEqual(await logsOf(embed), shown);
    const names = await embed
      .locator("button:visible")
      .evaluateAll((all) => all.map((it) => it.ariaLabel ?? it.textContent));
    const actions = ["Write x=2", "Crash leader", "Restart", "Partition …", "Heal links"];
    assert.deepEqual(names, ["Step back", "Play", "Step forward", ...actions]);
    assert.ok((await embed.getByRole("slider", { name: "Time" }).boundingBox()).width > width / 2);

    const places = await corners(embed.locator(".bar button"));
    for (const name of ["Crash leader", "Partition …", /^Partition$/]) await button(embed, name).click();
    assert.deepEqual(await corners(embed.locator(".bar button")), places);
    assert.deepEqual(await screenFaults(embed), []);
    await axe(embed);
    for (const name of ["Restart S1", "Heal links"]) await button(embed, name).click();
    await embed.locator(".picture .wall").waitFor({ state: "detached" });
  }
});

test("released embed code keeps its poster, its buttons and its marks", async (t) => {
  const embed = await openRun(t, GROWN, 760, 588, "?embed=1&view=rows,legend&controls=step,play,clock,scrub,faults");
  await button(embed, /^Play: /).waitFor();
  const actions = ["Go to …", "Write x=2", "Crash leader", "Partition …", "Add server", "More …", "Settings"];
  assert.deepEqual(await embed.locator(".pops > button").allTextContents(), actions);
  assert.deepEqual(await logsOf(embed), { rails: 1, marks: 5, counted: [] });
});

test("a long reason of the cluster is not cut", async (t) => {
  const text =
    "raft 1\nservers 15\nat 1s crash S1\ncrash S2\ncrash S3\ncrash S4\npartition S5 S6 | S7 S8 S9 | S10 S11 S12 | S13 S14 S15\n";
  const page = await openPage(t, {
    hash: `#text=${encodeURIComponent(text)}&at=3s&in=tools`,
    stored: ["tools", "panel"],
  });
  await page.getByRole("tab", { name: "Inspect" }).click();
  const reason = page.locator(".cluster-card > .inspect-reason");
  const { shown, whole } = await reason.evaluate((it) => ({ shown: it.clientHeight, whole: it.scrollHeight }));
  assert.ok(whole > 100, "it has more than four lines");
  assert.equal(shown, whole);
});
