// Two clusters that differ in one setting: chosen on the page, played on one clock, measured, and shared as a link.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { button, openSettings, state } from "./lib/play.mjs";

const openPage = pages({ before, after });

const dialogOf = (page) => page.getByRole("dialog", { name: "Compare two runs" });

/** The three cells of a row of what was measured. */
const measured = (dialog, name) =>
  dialog
    .getByRole("region", { name: "Metrics up to this time" })
    .getByRole("row", { name: new RegExp(`^${name}`) })
    .getByRole("cell")
    .allInnerTexts();

/** Waits until what is read is so. */
async function settled(page, what, read, holds) {
  const end = Date.now() + 30_000;
  for (;;) {
    const now = await read();
    if (holds(now)) return now;
    if (Date.now() > end) throw new Error(`not: ${what}; it is ${JSON.stringify(now)}`);
    await page.waitForTimeout(50);
  }
}

const WORK = "raft 1\nservers 3\nset latency 20ms\nset bandwidth 1MB/s\nset entry-size 16KiB\nset load 40/s\nset batch 1\n";

test("protocols are chosen, played on one clock and measured", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(WORK)}&at=0ms` });
  await openSettings(page, "Replication and snapshots");
  await button(page, "Compare protocols …").click();
  const dialog = dialogOf(page);
  assert.equal(await dialog.locator(".dialog-body").evaluate((body) => body.scrollTop), 0, "it opens at its top");
  assert.equal(await dialog.getByRole("combobox", { name: "Runs to compare" }).inputValue(), "replication");
  await dialog.getByRole("combobox", { name: "First" }).selectOption({ label: "pipelined" });
  await dialog.getByRole("combobox", { name: "Second" }).selectOption({ label: "streaming" });
  assert.equal(await dialog.getByRole("combobox", { name: "Writes" }).inputValue(), "", "the run has writes of its own");
  await dialog.getByRole("region", { name: "pipelined" }).waitFor();
  await dialog.getByRole("region", { name: "streaming" }).waitFor();
  await axe(page);
  const clock = dialog.getByRole("slider", { name: "Time in all runs" });
  const now = async () => Number(await clock.inputValue());
  await dialog.getByRole("combobox", { name: "Speed of all runs" }).selectOption("10×");
  await dialog.getByRole("button", { name: "Play all" }).click();
  await settled(page, "time runs", now, (at) => at > 1_000);
  await dialog.getByRole("button", { name: "Pause all" }).click();
  await dialog.getByRole("button", { name: "Play all" }).waitFor();
  await staysTheSame(page, now, "time stands still");
  await dialog.getByRole("button", { name: "End" }).click();
  await settled(page, "the end", now, (at) => at >= 5_000);
  const [pipelined, streaming, apart] = await settled(
    page,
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

test("a link opens the same comparison at the same moment", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent("raft 1\n")}&at=0ms` });
  await page.keyboard.press("r");
  const dialog = dialogOf(page);
  await dialog.getByRole("combobox", { name: "Runs to compare" }).selectOption("servers");
  await dialog.getByRole("combobox", { name: "First" }).selectOption({ label: "3 servers" });
  await dialog.getByRole("combobox", { name: "Second" }).selectOption({ label: "5 servers" });
  await dialog.getByRole("combobox", { name: "Writes" }).selectOption({ label: "100 per second" });
  await dialog.getByRole("button", { name: "End" }).click();
  const rows = () => measured(dialog, "messages");
  const here = await settled(page, "both are measured", rows, ([, , apart]) => /^\+[5-9]\d %$|^\+1\d\d %$/.test(apart));
  const five = dialog.getByRole("region", { name: "5 servers" }).getByRole("img");
  assert.match(await five.getAttribute("aria-label"), /S5: \w+, term \d+, last index \d{3}, commit index \d{3}$/);
  assert.deepEqual(await five.locator("text.name").allTextContents(), ["S1", "S2", "S3", "S4", "S5"]);
  assert.ok((await five.getByText("differs").count()) >= 2, "the first cluster has no S4 and no S5");
  const link = await dialog.getByRole("textbox", { name: "Link to this comparison" }).inputValue();
  assert.match(link, /&compare=servers\.3\.5\.100$/);
  const other = await openPage(t, { hash: new URL(link).hash });
  const there = dialogOf(other);
  await there.getByRole("region", { name: "3 servers" }).waitFor();
  assert.equal(await there.getByRole("combobox", { name: "Writes" }).inputValue(), "100");
  await settled(other, "the same numbers", () => measured(there, "messages"), (row) => row.join() === here.join());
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
  await openSettings(page, "Replication and snapshots");
  await button(page, "Raft beside Paxos …").click();
  const dialog = dialogOf(page);
  const inVotes = () => measured(dialog, "Entries sent to candidates");
  await settled(page, "only votes of Paxos carry entries", inVotes, ([raft, paxos]) => Number(raft) === 0 && Number(paxos) > 0);
  assert.equal(await dialog.getByText(/^differs/).count(), 0, "other terms are no news between two protocols");
  const untilCommit = () => measured(dialog, "Longest time until the next commit");
  await settled(page, "both wait for a commit", untilCommit, (cells) => cells.slice(0, 2).every((cell) => parseFloat(cell) > 0));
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
  await dialog.getByRole("button", { name: "End" }).click();
  const now = async () => Number(await dialog.getByRole("slider", { name: "Time in all runs" }).inputValue());
  await settled(page, "the end", now, (at) => at >= 5_000);
  assert.equal(await dialog.getByText(/^With Raft, some steps|the later steps do not happen/).count(), 0);
});
