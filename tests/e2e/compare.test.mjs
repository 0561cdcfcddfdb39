// Compare: runs that are chosen on the page, with the result first, played on one clock, and shared as a link.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { button, command, openLink, openSettings, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";

const openPage = pages({ before, after });

const dialogOf = (page) => page.getByRole("dialog", { name: "Compare", exact: true });

/** Returns the label of the chosen option of a list. */
const chosen = (dialog, name) => dialog.getByRole("combobox", { name }).locator("option:checked").textContent();

/** The three cells of a row of what was measured. */
const measured = (dialog, name) =>
  dialog
    .getByRole("region", { name: "Metrics of the whole runs" })
    .getByRole("row", { name: new RegExp(`^${name}`) })
    .getByRole("cell")
    .allInnerTexts();

const WORK = "raft 1\nservers 3\nset latency 20ms\nset bandwidth 1MB/s\nset entry-size 16KiB\nset load 40/s\nset batch 1\n";

test("the result comes first, and the pictures, the charts and the clock fit the screen", async (t) => {
  const page = await openPage(t, { hash: "#trial=pipelining&at=3s", viewport: { width: 1280, height: 800 } });
  await openSettings(page, "Compare …");
  const dialog = dialogOf(page);
  await dialog.getByRole("heading", { name: /^Pipelined commits [23],\d{3} writes\/s, and stop-and-wait 2,1\d\d\.$/ }).waitFor();
  const charts = dialog.getByRole("group", { name: "Writes over time" });
  const lines = await charts.locator(".load-line").evaluateAll((all) => all.map((line) => line.getAttribute("d")));
  assert.equal(new Set(lines.filter(Boolean)).size, 4, "each chart has a line for each run");
  assert.equal(await dialog.getByRole("table").count(), 0, "the other figures are folded");
  assert.ok(await dialog.locator(".dialog-body").evaluate((body) => body.scrollHeight <= body.clientHeight));
});

test("two values are chosen, played on one clock and measured", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(WORK)}&at=0ms` });
  await openSettings(page, "Compare …");
  const dialog = dialogOf(page);
  assert.equal(await chosen(dialog, "Runs to compare"), "Replication");
  await dialog.getByRole("combobox", { name: "First" }).selectOption("Pipelined");
  await dialog.getByRole("combobox", { name: "Second" }).selectOption("Streaming");
  assert.equal(await chosen(dialog, "Writes"), "Writes of this run");
  await dialog.getByRole("region", { name: "Pipelined" }).waitFor();
  await dialog.getByRole("region", { name: "Streaming" }).waitFor();
  await axe(page);
  const clock = dialog.getByRole("slider", { name: "Time in all runs" });
  const now = async () => Number(await clock.inputValue());
  await dialog.getByRole("combobox", { name: "Speed of all runs" }).selectOption("10×");
  await dialog.getByRole("button", { name: "Play" }).click();
  await poll("time runs", now, (at) => at > 1_000);
  await dialog.getByRole("button", { name: "Pause" }).click();
  await dialog.getByRole("button", { name: "Play" }).waitFor();
  await staysTheSame(page, now, "time stands still");
  await button(dialog, "First difference").click();
  await dialog.getByText(/^Identical for (one event|\d+ events)/).waitFor();
  await button(dialog, "More figures").click();
  const [pipelined, streaming, apart] = await poll(
    "heartbeats of streams are on time",
    () => measured(dialog, "heartbeat latency, p99"),
    ([, second]) => /^(19|20|21) ms$/.test(second.trim()),
  );
  assert.notEqual(pipelined.trim(), streaming.trim());
  assert.match(apart, /^−\d+ %$/);
  const [first, second] = await measured(dialog, "entries committed");
  assert.ok(Number(first) > 20 && Number(second) > 20, `${first} and ${second} entries`);
  await axe(page);
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  assert.equal((await state(page)).t, 0, "the run itself stays where it was");
});

test("the commits per second of a late load leave out the time before it", async (t) => {
  const text = "raft 1\nat 10s set load 100/s\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=0ms&compare=servers.3.5` });
  const dialog = dialogOf(page);
  await button(dialog, "More figures").click();
  const writes = dialog.getByRole("region", { name: /^Writes of the load from 10\.\d+ s on$/ });
  await writes.getByRole("row", { name: "commits per second 100 100 =" }).waitFor();
  assert.equal(await dialog.getByRole("row", { name: /^commits per second/ }).count(), 1);
  await axe(page);
});

test("a link opens the same comparison at the same moment", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent("raft 1\n")}&at=0ms` });
  await page.keyboard.press("r");
  const dialog = dialogOf(page);
  await dialog.getByRole("combobox", { name: "Runs to compare" }).selectOption("Number of servers");
  await dialog.getByRole("combobox", { name: "First" }).selectOption({ label: "3 servers" });
  await dialog.getByRole("combobox", { name: "Second" }).selectOption({ label: "5 servers" });
  await dialog.getByRole("combobox", { name: "Writes" }).selectOption({ label: "100 writes/s" });
  await dialog.getByRole("heading", { name: /^The cluster of \d servers/ }).waitFor();
  await dialog.getByRole("slider", { name: "Time in all runs" }).press("End");
  await button(dialog, "More figures").click();
  const rows = () => measured(dialog, "messages");
  const here = await poll("both are measured", rows, ([, , apart]) => /^\+[5-9]\d %$|^\+1\d\d %$/.test(apart));
  const five = dialog.getByRole("region", { name: "5 servers" }).getByRole("img", { name: /S5: \w+, term \d+, last index \d{3}, commit index \d{3}$/ });
  await five.waitFor();
  assert.deepEqual(await five.locator("text.name").allTextContents(), ["S1", "S2", "S3", "S4", "S5"]);
  await dialog.getByRole("row", { name: "S5 condition does not exist exists" }).waitFor();
  await button(dialog, "Copy link").click();
  const link = await dialog.getByRole("textbox", { name: "Link to this comparison" }).inputValue();
  assert.match(link, /&compare=servers\.3\.5\.100$/);
  const other = await openPage(t, { hash: new URL(link).hash });
  const there = dialogOf(other);
  await there.getByRole("region", { name: "3 servers" }).waitFor();
  assert.equal(await chosen(there, "Writes"), "100 writes/s");
  assert.equal(await there.getByRole("slider", { name: "Time in all runs" }).inputValue(), "5000");
  await button(there, "More figures").click();
  await poll("the same numbers", () => measured(there, "messages"), (row) => row.join() === here.join());
});

test("what makes no sense for one of the two is said", async (t) => {
  const text = "raft 1\nat 1s crash S5\nat 2s restart S5\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=0ms&compare=servers.3.5` });
  const dialog = dialogOf(page);
  await dialog.getByRole("alert").getByText(/cannot repeat this run: .*S5/).waitFor();
  await axe(page);
  await dialog.getByRole("combobox", { name: "First" }).selectOption({ label: "7 servers" });
  await dialog.getByRole("region", { name: "7 servers" }).waitFor();
  const odd = await openPage(t, { hash: "#demo=first-election&compare=colour.red.blue", wait: "[role=alert]" });
  await odd.getByRole("alert").getByText(/compare=colour\.red\.blue/).waitFor();
});

test("on a phone, in the dark", async (t) => {
  const hash = "#demo=leader-crash&at=600ms&compare=pre-vote.off.on.20";
  const phone = await openPage(t, { hash, viewport: { width: 320, height: 640 }, colorScheme: "dark", touch: true });
  const dialog = dialogOf(phone);
  await dialog.getByRole("region", { name: "with PreVote" }).waitFor();
  const wide = await dialog.evaluate((element) => element.scrollWidth - element.clientWidth);
  assert.ok(wide <= 0, `${wide} px too wide`);
  await axe(phone);
});

test("Raft beside Paxos: seven numbers for one run and for 1,000 seeds, and the run of Paxos alone", async (t) => {
  const text = "raft 1\nservers 3\nset heartbeat 140ms\nat 0ms timeout S1\nat 60ms isolate S3\nwrite x=1\nat 140ms crash S1\nheal\ntimeout S3\n";
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}&at=1s` });
  await openSettings(page, "Compare …");
  const dialog = dialogOf(page);
  await dialog.getByRole("combobox", { name: "Runs to compare" }).selectOption("Raft and Multi-Paxos");
  await button(dialog, "More figures").click();
  const inVotes = () => measured(dialog, "Entries sent to candidates");
  await poll("only votes of Paxos carry entries", inVotes, ([raft, paxos]) => Number(raft) === 0 && Number(paxos) > 0);
  assert.equal(await dialog.getByText(/^differs/).count(), 0, "other terms are no news between two protocols");
  const untilCommit = () => measured(dialog, "Longest time until the next commit");
  await poll("both wait for a commit", untilCommit, (cells) => cells.slice(0, 2).every((cell) => parseFloat(cell) > 0));
  assert.equal(await dialog.getByText(/some steps cannot happen/).count(), 0);

  await button(page, "Run both with 1,000 seeds").click();
  const failed = dialog.getByRole("region", { name: "Metrics of 1,000 seeds" }).getByRole("row", { name: /^Failed elections, median/ });
  await failed.waitFor({ timeout: 120_000 });
  assert.deepEqual((await failed.getByRole("cell").allInnerTexts()).slice(0, 2).map(Number), [1, 0]);
  await dialog.getByRole("row", { name: /^Longest time until the next commit, median/ }).waitFor();
  await axe(page);

  await button(page, "Watch Multi-Paxos").click();
  await button(page, "Beside Raft …").waitFor();
  await page.getByText(/S2 votes for S3 in term 3, and sends entr/).first().waitFor({ timeout: 60_000 });
  await page.keyboard.press("!");
  await page.getByRole("switch", { name: "One owner per term" }).click();
  await page.getByText(/This rule of Multi-Paxos is off/).waitFor();
});

test("Figure 8 runs to its end with Multi-Paxos, and the page names the changed steps", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&at=0ms&compare=protocol.raft.multi-paxos" });
  const dialog = dialogOf(page);
  await dialog.getByText(/^With Multi-Paxos, some steps cannot happen as they are written: .*"when S\d log = /).waitFor();
  await dialog.getByRole("heading", { name: /Raft.*Multi-Paxos|Multi-Paxos.*Raft/ }).waitFor();
  assert.equal(await dialog.getByText(/With Raft, some steps|the later steps do not happen/).count(), 0);
});

const LATE_FAULT = "raft 1\nservers 3\nset load 1000/s\nat 0ms timeout S1\nat 20s cut S1->S3\ncut S2->S3\n";

/** Waits for the end of the measurement, and returns its sentence and the line about its scope. */
async function result(page) {
  await dialogOf(page).getByRole("heading", { name: /PreVote/, level: 3 }).waitFor();
  return dialogOf(page).locator(".compare-result > :is(h3, p)").allInnerTexts();
}

async function copiedLink(page) {
  await dialogOf(page).locator(".compare-result > button").click();
  return new URL(await page.getByRole("textbox", { name: "Link to this comparison" }).inputValue()).hash;
}

test("the link of a long run gives its author's sentence, wherever the clock is", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(LATE_FAULT)}&at=30s` });
  await until(page, "the end of the seek", (now) => now.t === 30_000_000);
  await openSettings(page, "Compare …");
  await dialogOf(page).getByRole("combobox", { name: "Runs to compare" }).selectOption("PreVote");
  const said = await result(page);
  assert.match(said[0], /^The cluster with PreVote/);
  assert.deepEqual(await result(await openPage(t, { hash: await copiedLink(page) })), said);
  await dialogOf(page).getByRole("slider", { name: "Time in all runs" }).press("Home");
  assert.deepEqual(await result(await openPage(t, { hash: await copiedLink(page) })), said);
});

test("behind each dialog of a URL, a long run reaches its moment", async (t) => {
  const page = await openPage(t, { paused: true });
  const dialogs = ["compare-settings", "modes", "teach", "play", "server-logs", "grade", "grade-exam", "practice"];
  for (const [index, name] of dialogs.entries()) {
    const millis = 100_000 + index;
    await openLink(page, `#sandbox&at=${millis}ms&dialog=${name}`);
    await until(page, `the moment behind ${name}`, (now) => now.t === millis * 1_000);
    await page.locator("dialog[open]").waitFor();
  }
});

test("branches that differ twice say so, and Back closes the comparison without losing Undo", async (t) => {
  const page = await openPage(t, { hash: "#sandbox&at=2s" });
  await button(page, "Crash leader").click();
  await command(page, "seek", { t: 1_000_000 });
  await button(page, /^Write x/).click();
  await page.keyboard.press("r");
  await dialogOf(page).getByText(/^The runs differ in more than one change\..*“write x=1.*“crash leader”/).waitFor();
  assert.equal(await button(dialogOf(page), "Copy link").count(), 0);
  await page.goBack();
  await dialogOf(page).waitFor({ state: "detached" });
  await page.locator("#undo[aria-disabled=false]").waitFor();
});
