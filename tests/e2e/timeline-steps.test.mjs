// The buttons Step back and Step forward go from change to change.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, state } from "./lib/play.mjs";

const openPage = pages({ before, after });

const run = (...lines) => `#text=${encodeURIComponent(["raft 1", "servers 3", "at 0ms timeout S1", ...lines, ""].join("\n"))}`;
const WRITE = run("at 2s write x=1", "at 3s stop Look.", 'at 4s ask "Who leads?" (S1) S2');

/** What the page shows of servers and clients. */
const shown = async (page) => {
  const clients = await page.getByRole("button", { name: /^C1 / }).evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel));
  return JSON.stringify([(await state(page)).servers, clients]);
};

const press = async (page, name) => {
  await button(page, name).click();
  return state(page);
};

test("each press shows a change, skips the heartbeats, and is undone by the other button", async (t) => {
  const page = await openPage(t, { hash: `${WRITE}&at=1s` });
  const way = [];
  for (let now = await state(page); !now.servers.every(({ commit }) => commit === 2); way.push(now)) {
    const before = await shown(page);
    now = await press(page, "Step forward");
    assert.notEqual(await shown(page), before, `at ${now.t} µs`);
    assert.equal(now.playing, false);
  }
  assert.equal(way[0].t, 2_000_000, "the first change is the request");
  assert.ok(way.length >= 7 && way.length <= 9, `${way.length} presses`);
  for (const earlier of way.reverse().slice(1)) assert.equal((await press(page, "Step back")).digest, earlier.digest);
});

test("a press ends at a text and at a question, and is short when nothing changes any more", async (t) => {
  const page = await openPage(t, { hash: `${WRITE}&at=2.5s` });
  assert.equal((await press(page, "Step forward")).t, 3_000_000);
  await page.locator("#stop-says").getByText("Look.").waitFor();
  assert.equal((await press(page, "Step forward")).t, 4_000_000);
  await page.getByRole("group", { name: "Who leads?" }).waitFor();
  const { t: later } = await press(page, "Step forward");
  assert.ok(later > 4_000_000 && later < 4_100_000, `${later} µs`);
  assert.equal((await press(page, "Step back")).t, 3_000_000);
});

test("the start has both buttons after the first action", async (t) => {
  const page = await openPage(t);
  assert.equal(await button(page, "Step back").count(), 0);
  await button(page, "Write x=2").click({ timeout: 60_000 });
  const longest = ({ servers }) => Math.max(...servers.map(({ log }) => log.length));
  // The run plays until the first step, so on a busy machine the leader already has the write.
  for (let n = 0, now = await press(page, "Step forward"); longest(now) >= 3; n += 1) {
    assert.ok(n < 40, "the steps lead back before the write");
    now = await press(page, "Step back");
  }
  for (let n = 0; longest(await press(page, "Step forward")) < 3; n += 1) assert.ok(n < 12, "the leader stores the write");
  await page.locator(".says").filter({ hasText: "must store on a majority" }).waitFor();
  assert.equal(longest(await press(page, "Step back")), 2);
});
