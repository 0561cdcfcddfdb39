// Settings of the cluster: timeouts and their effect on elections, replication, and the network.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, openSettings, leader, scenario, scrubTo, skipElection, speed, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const RUN = `#text=${encodeURIComponent("raft 1\nservers 5\nset latency 10ms\nat 400ms note the end\n")}&at=300ms`;

const dials = (page) => openSettings(page, "Elections", "Measure 1,000 elections");
const counted = (card) => card.getByRole("status").filter({ hasText: /Of 1000 elections/ }).waitFor();
const bars = (card) =>
  card
    .getByRole("group", { name: "Runs by election time" })
    .getByRole("button")
    .evaluateAll((all) => all.map((one) => one.getAttribute("aria-label")));

const LEADER = `#text=${encodeURIComponent("raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n")}&at=300ms`;

test("a thousand runs are counted, the same each time, and none of them holds up the page", async (t) => {
  const page = await openPage(t, { hash: RUN });
  // The progress texts, one per slice of the work.
  await page.evaluate(() => {
    window.counts = new Set();
    const note = () => window.counts.add(/\d+ of 1000 runs counted/.exec(document.body.textContent)?.[0]);
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  const card = await dials(page);
  await counted(card);
  const told = await page.evaluate(() => window.counts.size);
  t.diagnostic(`${told} counts on the way`);
  assert.ok(told >= 5, `${told} counts on the way`);
  const names = await bars(card);
  const runs = names.map((name) => Number(/: (\d+) runs/.exec(name)[1]));
  assert.equal(names.length, 12);
  assert.equal(runs.reduce((sum, n) => sum + n, 0), 1_000);
  await axe(page);
  await button(page, /^Tools$/).click();
  await card.waitFor({ state: "detached" });
  const again = await dials(page);
  await counted(again);
  assert.deepEqual(await bars(again), names);
});

test("by keyboard: a thumb moves, the runs are counted anew, a warning says what is wrong, and it is put to use", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const card = await dials(page);
  await counted(card);
  assert.equal(await card.getByRole("listitem").count(), 0);
  const before = await bars(card);
  const least = card.getByRole("slider", { name: "Election timeout, minimum" });
  await least.focus();
  for (let n = 0; n < 3; n += 1) await page.keyboard.press("PageDown");
  await card.getByText(/can pass between two heartbeats|round trip takes up to/).first().waitFor();
  await counted(card);
  assert.notDeepEqual(await bars(card), before);
  await axe(page);
  // A thumb pushes the other before it.
  const most = card.getByRole("slider", { name: "Election timeout, maximum" });
  await most.focus();
  await page.keyboard.press("Home");
  assert.equal(await least.inputValue(), await most.inputValue());
  await most.blur();
  assert.match(await scenario(page), /set election-timeout 10ms\n/);
});

test("a bar opens the run that it counted", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const card = await dials(page);
  await counted(card);
  const bar = card.getByRole("group", { name: "Runs by election time" }).getByRole("button").nth(1);
  const [, from, to, seed] = /^(\d+) ms to (\d+) ms: .* seed (\d+)$/.exec(await bar.getAttribute("aria-label"));
  await bar.click();
  await page.getByText(`How long until there is a new leader? Seed ${seed}`).first().waitFor();
  const now = await state(page);
  assert.ok(leader(now));
  assert.ok(now.t >= Number(from) * 1_000 && now.t < Number(to) * 1_000, `${now.t} ${from} ${to}`);
});

test("how servers replicate can be changed while they run", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await skipElection(page);
  const card = await openSettings(page, "Elections");
  await button(card, /^Streaming$/).click();
  await card.getByLabel("PreVote").check();
  await button(page, /^Tools$/).click();
  await speed(page, "1×");
  await page.locator(".picture .stream").waitFor({ state: "attached" });
  await openSettings(page);
  assert.ok(await card.getByLabel("PreVote").isChecked());
  assert.deepEqual((await state(page)).violations, []);
});

test("the network of all: what a link carries, and what gets lost", async (t) => {
  const page = await openPage(t, { hash: LEADER });
  const card = await openSettings(page, "Network and disks");
  const lost = card.getByRole("textbox", { name: "Lost messages" });
  await lost.fill("100");
  await lost.press("Tab");
  const carried = card.getByRole("textbox", { name: "Bandwidth per link" });
  await carried.fill("8 kB/s");
  await carried.blur();
  const text = await scenario(page);
  assert.match(text, /set loss 100%/);
  assert.match(text, /set bandwidth 8/);
  await button(page, /^Play$/).click();
  // Nobody hears of the leader any more.
  await until(page, "somebody stands", (now) => now.servers.some(({ role }) => role === "candidate"));
  await button(page, /^Pause$/).click();
  await scrubTo(page, 0.1);
  await until(page, "before that all was well", (now) => Boolean(leader(now)));
});
