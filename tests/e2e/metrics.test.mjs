// The metrics equal those of the command line, and follow the time that is shown.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { goTo, raftlab, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const LOAD = "raft 1\nservers 5\nset latency 1ms\nset load 15000/s\nset snapshot-every 2000\nat 0ms timeout S1\n";

/** The leader crashes, whoever it is, and clients write before and after. */
const CRASH =
  "raft 1\nclients 2\nwhen leader write x=1\nafter 300ms crash leader\nwrite y=1 by C2\nafter 500ms write x=2\n";

/** A length of time in the words of the page. */
const length = (us) => {
  if (us < 1_000) return `${us} µs`;
  if (us < 10_000) return `${Math.floor(us / 1_000)}.${Math.floor((us % 1_000) / 100)} ms`;
  if (us < 1_000_000) return `${Math.floor(us / 1_000)} ms`;
  return `${Math.floor(us / 1_000_000)}.${Math.floor((us % 1_000_000) / 100_000)} s`;
};

/** The row of a metric, whose name begins with these words. */
const row = (page, words) => page.getByRole("row", { name: new RegExp(`^${words}`) });

/** The metrics panel of the scenario with the crash, one second after its start. */
async function openCrash(t) {
  const hash = `#text=${encodeURIComponent(CRASH)}`;
  const page = await openPage(t, { stored: ["panel"], hash: `${hash}&at=1s` });
  await page.getByRole("tab", { name: "Metrics" }).click();
  await page.getByText("Until 1.0 s of simulated time.").waitFor();
  return { page, hash };
}

test("many seeds: the values are those of the command line, and each opens its run", async (t) => {
  const { page, hash } = await openCrash(t);
  await page.getByRole("button", { name: "Run 100 seeds" }).press("Enter");
  await page.getByRole("status").getByText("100 runs until 1.0 s of simulated time.").waitFor({ timeout: 120_000 });
  const { total } = JSON.parse(raftlab("run", "--seeds", "0..100", "--until", "1s", "--json", hash));
  for (const { metric, p50, max } of total.metrics.filter(({ metric }) => /leaderless|commit/i.test(metric))) {
    const title = {
      leaderless: "Time without a leader",
      longestLeaderless: "Longest time without a leader",
      commitP50: "Commit latency (p50)",
      commitP99: "Commit latency (p99)",
    }[metric];
    const cell = (head, { value, seed }) =>
      page.getByRole("button", {
        name: `${title}, ${head}: ${length(value)}. Opens the run with seed ${seed}`,
        exact: true,
      });
    await cell("Median", p50).waitFor();
    await cell("Worst", max).waitFor();
  }
  const bars = page.getByRole("group", { name: "Runs by metric: Time without a leader" }).getByRole("button");
  const names = await bars.evaluateAll((bars) => bars.map((bar) => bar.getAttribute("aria-label")));
  const runs = names.map((name) => Number(/: (\d+) runs/.exec(name)[1]));
  assert.equal(runs.reduce((a, b) => a + b), 100, names.join("\n"));
  await axe(page);

  const { seed, value } = total.metrics[0].max;
  await page.getByRole("button", { name: /^Time without a leader, Worst: / }).press("Enter");
  await row(page, `Time without a leader ${length(value)} total`).waitFor();
  assert.equal((await state(page)).t, 1_000_000);
  assert.match(await scenario(page), new RegExp(`^seed ${seed}$`, "m"));
  // The bar that was open continues with its next run.
  const bar = bars.nth(runs.findIndex((n) => n > 1));
  const next = /seed (\d+)$/.exec(await bar.getAttribute("aria-label"))[1];
  await bar.press("Enter");
  assert.match(await scenario(page), new RegExp(`^seed ${next}$`, "m"));
  assert.notEqual(/seed (\d+)$/.exec(await bar.getAttribute("aria-label"))[1], next);
});

test("many seeds stop when the reader wants it", async (t) => {
  const { page } = await openCrash(t);
  await page.getByRole("combobox", { name: "Number of seeds" }).selectOption("1000");
  await page.getByRole("button", { name: "Run 1000 seeds" }).click();
  await page.getByText(/^\d+ of 1000 runs counted$/).waitFor();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  const told = page.getByRole("status").getByText(/^\d+ runs until 1.0 s/);
  const end = await staysTheSame(page, () => told.textContent(), "it has ended");
  assert.ok(Number.parseInt(end) < 1_000, end);
});

test("a row of the metrics opens its chart, and the files are like those of the command line", async (t) => {
  const { page, hash } = await openCrash(t);
  const file = async (name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).first().click()]);
    return readFile(await download.path(), "utf8");
  };
  const json = raftlab("run", "--metrics", "--until", "1s", hash);
  assert.deepEqual(JSON.parse(await file("Save as JSON")), JSON.parse(json));
  assert.equal(await file("Save as CSV"), raftlab("run", "--metrics", "--csv", "--until", "1s", hash));
  const { commits } = JSON.parse(json);
  await row(page, `Commit latency ${length(commits.p50)} median ${length(commits.p99)} p99`).getByRole("button").click();
  const chart = page.getByRole("figure");
  await chart.getByText(`Minimum ${length(commits.min)}, mean ${length(commits.mean)}, maximum ${length(commits.max)}.`).waitFor();
  assert.match(await chart.locator("path").getAttribute("d"), /^M\d+ 100v-/);
  assert.equal(await row(page, "(Write latency|Messages waiting at paused)").count(), 0, "they have no data");
  await axe(page);
});

test("the panel shows what the command line measures, and follows the moment", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&at=585ms" });
  await page.getByRole("tab", { name: "Metrics" }).click();
  await page.getByText("Until 585 ms of simulated time.").waitFor();
  const measured = JSON.parse(raftlab("run", "--metrics", "--until", "585ms", "core/library/scenarios/leader-crash.raft"));
  await row(page, `Time without a leader ${length(measured.leaderless)} total`).waitFor();
  await row(page, `Election time ${length(measured.elections.p50)} median`).getByRole("button").click();
  await page.getByText(`in 2 of ${measured.campaigns} started elections`).waitFor();
  assert.equal(await row(page, "S\\d \\d+ now").count(), 4, "each follower has its lag");
  await goTo(page, 300_000);
  await page.getByText(/in 1 of \d+ started elections/).waitFor();
});

test("the page simulates fifteen thousand writes a second", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(LOAD)}&at=0ms` });
  const { servers } = await goTo(page, 2_000_000);
  assert.ok(Math.max(...servers.map(({ commit }) => commit)) > 20_000, "the writes are committed");
});

test("the charts of a load lead to its changes, and have the figures of the command line", async (t) => {
  const text = "raft 1\nset load 200/s\nat 0ms timeout S1\nat 1500ms set load 500/s\nat 3s set batch 32\nset window 8\nset network auto\nat 4800ms crash S1\n";
  const hash = `#text=${encodeURIComponent(text)}`;
  const page = await openPage(t, { stored: ["panel"], hash: `${hash}&at=6s` });
  const charts = page.getByRole("region", { name: "Time" }).getByRole("group", { name: "Writes over time" });
  await charts.getByText("500 offered").waitFor();
  const rows = raftlab("run", "--writes", "--from", "5s", "--until", "6s", hash).trim().split("\n").slice(1);
  const committed = rows.reduce((sum, row) => sum + Number(row.split(",")[3]), 0);
  await charts.getByText(`${committed} committed`).waitFor();
  await axe(page);

  await charts.getByRole("button", { name: /^Messages in flight 8: go to 3.0 s/ }).waitFor();
  await charts.getByRole("button", { name: "500 writes/s: go to 1.5 s" }).press("Enter");
  await charts.getByText(/^(19|20)\d committed/).waitFor();
  const mark = await charts.getByRole("button", { name: /^S1 crashes/ }).boundingBox();
  await page.mouse.click(mark.x - 3, mark.y + 60);
  await until(page, "the crash", (now) => now.t === 4_800_000);
  const knob = await page.locator("#scrub .knob").boundingBox();
  assert.ok(Math.abs(knob.x + knob.width / 2 - mark.x) < 2, "the charts and the scrub bar have one axis");
});

test("overwritten writes are marked as lost, and the new leader's commits count", async (t) => {
  const steps = "at 0ms timeout S1\nat 1s isolate S3\nat 3s crash S1\ncrash S2\nwipe S2\nrestart S2\nheal\ntimeout S3\n";
  const text = `raft 1\nservers 3\nset load 100/s\n${steps}`;
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=4800ms` });
  const charts = page.getByRole("region", { name: "Time" }).getByRole("group", { name: "Writes over time" });
  await charts.getByText("saved, then lost").waitFor();
  await charts.getByText(/^(9|10)\d committed/).waitFor();
  await page.getByRole("tab", { name: "Metrics" }).click();
  await page.getByRole("button", { name: "Failed writes" }).click();
  await page.getByText(/Lost writes that a leader had already committed: (19|20)\d\./).waitFor();
});

test("the writes of a load are counted apart from those of the clients", async (t) => {
  const text = "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms write x=1\nat 1s crash S2\ncrash S3\nset load 20/s\n";
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=2s` });
  await page.getByRole("tab", { name: "Metrics" }).click();
  const section = (hasText) => page.getByRole("rowgroup").filter({ hasText });
  await row(section("Writes of the load"), "Committed writes 0 total").waitFor();
  await row(section("All writes"), "Committed entries 2 total").waitFor();
});

test("the charts name the repair behind a recovery, and have no point with commits before it", async (t) => {
  const outage = "at 0ms crash S1\ncrash S2\nat 1s add S4\nat 4550ms restart S2\ntimeout S3\n";
  const text = `raft 1\nservers 3\nset load 20/s\n${outage}`;
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=9s` });
  const repair = page.getByRole("button", { name: /^S2 restarts: go to/ });
  assert.match(await repair.getAttribute("title"), /^S2 restarts .*\nadd S4 /);

  const points = async (selector) => {
    const path = await page.locator(selector).first().getAttribute("d");
    return [...path.matchAll(/[ML]([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
  };
  const [restart] = await points(".load-marks path");
  const firstCommits = (await points(".load-line")).find(({ y }) => y < 100);
  assert.ok(firstCommits.x > restart.x, `${firstCommits.x} is after ${restart.x}`);
});

test("with the diagram and many faults, the charts keep their names and the picture its servers", async (t) => {
  const faults = "after 200ms crash S5\nafter 200ms restart S5\n".repeat(20);
  const text = `raft 1\nservers 5\nset load 10/s\nat 0ms timeout S1\nat 500ms write x=1\n${faults}`;
  const page = await openPage(t, { stored: ["panel", "diagram"], hash: `#text=${encodeURIComponent(text)}&at=9s` });
  const marks = page.getByRole("group", { name: "Writes over time" }).getByRole("button");
  await marks.nth(3).waitFor();
  const boxes = await marks.evaluateAll((all) => all.map((mark) => mark.getBoundingClientRect().toJSON()));
  assert.ok(boxes.slice(1).every((box, before) => box.left >= boxes[before].right), JSON.stringify(boxes));
  await page.locator(".space-time").waitFor();
  await page.waitForFunction(() => {
    const bottom = (selector) => document.querySelector(selector).getBoundingClientRect().bottom;
    return bottom("#server-5") <= bottom(".picture-box");
  });
});

test("a link to a late moment of a busy run shows its progress, and can play from the start", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(LOAD)}&at=3600s` });
  const progress = page.getByRole("progressbar", { name: "Replaying the run up to 3600.0 s …" });
  await progress.waitFor();
  await until(page, "some progress", (now) => now.t > 5_000_000, 60_000);
  await page.getByRole("button", { name: "Play from the start" }).click();
  await until(page, "the start", (now) => now.playing && now.t < 5_000_000);
  await progress.waitFor({ state: "detached" });
});
