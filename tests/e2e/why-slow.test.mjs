// "Why are writes slow?". `tests/it/bottleneck.rs` checks the answers themselves.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { weigh, weighed } from "./lib/memory.mjs";
import { button, command, openSettings, play, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const QUESTION = "Why are writes slow?";
const WAIT = { timeout: 60_000 };

/** @param {import("playwright-core").Page} page */
const panel = (page) => page.getByRole("tabpanel", { name: "Inspect" });

test("with the mouse alone: overload the cluster, ask why, compare, apply and undo", async (t) => {
  const text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nat 0ms timeout S1\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&in=tools` });
  const settings = await openSettings(page);
  await play(page);
  // The middle of the slider is a few hundred writes per second, and this cluster commits 50.
  await settings.getByRole("slider", { name: "Writes per second" }).click();
  await page.locator(".load-limits").getByRole("button", { name: QUESTION }).click(WAIT);
  await panel(page)
    .getByText(/^The cluster commits 50 of \d+ writes\/s, because stop-and-wait sends only 1 entry per round trip\.$/)
    .waitFor(WAIT);
  assert.equal((await state(page)).playing, true);
  assert.equal(await page.locator(".why-slow:visible").count(), 1);
  await axe(page);

  const batch = panel(page).getByRole("button", { name: /^\d+ entries per message/ });
  await batch.click();
  await panel(page).getByText("Now: Entries per message 1").waitFor();
  const [name, entries] = /** @type {string[]} */ (
    /^(\d+) entries per message/.exec((await batch.textContent()) ?? "")
  );
  await button(panel(page), "Compare").click();
  const comparison = page.getByRole("dialog");
  await comparison.getByRole("region", { name: "No change" }).waitFor(WAIT);
  await comparison
    .getByRole("heading", { name: new RegExp(`^The run “${name}” commits \\d+ writes/s, and the run “No change” 50`) })
    .waitFor(WAIT);
  await page.goBack();
  await comparison.waitFor({ state: "detached" });

  await button(panel(page), "Apply").click();
  await panel(page)
    .getByText(/^The cluster keeps up with \d+ writes\/s|^Writes take/)
    .waitFor(WAIT);
  assert.ok((await scenario(page)).includes(`set batch ${entries}\n`));

  await button(page, /^Undo/).click();
  await panel(page)
    .getByText(/^The cluster commits 50 of/)
    .waitFor(WAIT);
  const undone = await scenario(page);
  assert.ok(undone.includes("set load") && !undone.includes(`set batch ${entries}\n`), undone);
});

test("without load the answer offers some, and then Ask and the charts lead to it", async (t) => {
  const text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset window 1\nat 0ms timeout S1\n";
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=100ms&in=tools` });
  const answer = panel(page).getByText("The cluster commits 50 of 3,000 writes/s, because");
  await button(page, "More questions").click();
  await panel(page).getByRole("combobox", { name: "Question", exact: true }).selectOption({ label: QUESTION });
  await button(panel(page), "Add 3,000 writes/s").click();
  await answer.waitFor(WAIT);

  await page.getByRole("tab", { name: "Events" }).click();
  await page.locator("#question").fill("why is it so slow");
  await page.getByRole("option").first().getByText(QUESTION).click();
  await answer.waitFor(WAIT);

  await page.getByRole("tab", { name: "Events" }).click();
  // Only one of the two places shows the link at a time.
  await page.locator(".load-limits, .hint").getByRole("button", { name: QUESTION }).click();
  await answer.waitFor(WAIT);
});

test("the cause of a flapping link appears before its cure, which comes from a replay", async (t) => {
  const flaps = [1, 2, 3, 4].map((second) => `at ${second}s isolate S3\nafter 600ms heal\n`).join("");
  const text = `raft 1\nservers 3\nset backtrack term\nset load 1000/s\nat 0ms timeout S1\n${flaps}`;
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=5s&in=tools` });
  const searching = page.waitForFunction(() => document.querySelector(".slow-answer ~ label > progress"), null, WAIT);
  await button(page, QUESTION).click(WAIT);
  await searching;
  await panel(page).getByText("writes/s, because S3 keeps being cut off.").waitFor();
  await panel(page).getByText("Measured from 2.5 s to 5.0 s.").waitFor();
  await panel(page).getByText("this period would have had:").waitFor(WAIT);
  assert.equal(await panel(page).getByRole("progressbar").count(), 0);
  await button(panel(page), /^PreVote/).click();
  await button(panel(page), "Apply").click();
  assert.ok((await scenario(page)).includes("set pre-vote on"));
});

test("the link stays in view under a warning", async (t) => {
  const text = "raft 1\nservers 3\nset latency 400ms\nset load 100/s\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=8s&in=tools` });
  await page.getByRole("note").filter({ hasText: "No leader for" }).waitFor(WAIT);
  await button(page, QUESTION).click();
  await panel(page).getByText("Nothing commits, because messages travel for up to 400 ms.").waitFor(WAIT);
});

test("the link stays in view on a small phone with Settings open", async (t) => {
  const text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset load 200/s\nat 0ms timeout S1\n";
  const hash = `#text=${encodeURIComponent(text)}&at=3s&in=tools`;
  const page = await openPage(t, { hash, viewport: { width: 390, height: 664 } });
  await (await openSettings(page)).getByRole("slider").first().waitFor();
  // A locator's click would scroll to it.
  const link = await button(page, QUESTION).boundingBox();
  assert.ok(link);
  await page.mouse.click(link.x + link.width / 2, link.y + link.height / 2);
  await page.getByText("The cluster commits 50 of 200 writes/s, because").first().waitFor(WAIT);
});

test("a heavy load whose writes overtake each other at a blocking disk keeps the page's memory small", async (t) => {
  const text = `raft 1
set ordered-links on
set latency 1ms
set fsync 1ms
set disk-blocks on
set snapshot-every 10000
set replication pipelined
set window 64
set load 15000/s
at 0ms timeout S1
`;
  const page = await openPage(t, {
    hash: `#text=${encodeURIComponent(text)}&in=tools`,
    prepare: weighed,
    paused: true,
  });
  await command(page, "seek", { t: 6_000_000 });
  await until(page, "the sixth second", ({ t }) => t === 6_000_000, WAIT.timeout);
  assert.ok((await state(page)).servers.some(({ commit }) => commit > 80_000));

  // Anything that each keyframe keeps for each write needs twice as much by now.
  const { wasm } = await weigh(page);
  assert.ok(wasm < 130, `${wasm} MB`);
});
