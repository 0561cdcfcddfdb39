// Moving through time: to events of a kind, to a typed time, and until a condition holds.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { button, leader, pause, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const CRASH = "#demo=leader-crash&at=0ms";

test("next and previous events of a kind, by button and by key", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: CRASH });
  await pause(page);
  await button(page, "Go to …").click();
  const card = page.getByRole("dialog", { name: "Go to an event" });
  await card.getByRole("combobox", { name: "Kind of event" }).selectOption({ label: "a leader is elected" });
  await card.getByRole("button", { name: "Next ›" }).click();
  await card.getByText(/^At .*: a leader is elected\.$/).waitFor();
  const first = await state(page);
  assert.ok(leader(first), "somebody leads");
  await card.getByRole("button", { name: "Next ›" }).click();
  const second = await until(page, "the next election", (now) => now.t > first.t);
  assert.notEqual(leader(second).id, leader(first).id);
  await card.getByRole("button", { name: "Close" }).click();
  await page.keyboard.press("[");
  await until(page, "the first election", (now) => now.t === first.t && now.digest === first.digest);
  await page.keyboard.press("]");
  await until(page, "the second election", (now) => now.digest === second.digest);
});

test("a moment is written down as the clock shows it or the language does; another text is refused", async (t) => {
  const page = await openPage(t, { hash: CRASH });
  await page.keyboard.press("f");
  const card = page.getByRole("dialog", { name: "Go to an event" });
  const field = card.getByRole("textbox", { name: "Go to this time" });
  for (const [text, at] of [["1.5s", 1_500_000], ["820.3 ms", 820_300], ["0ms", 0], ["250us", 250]]) {
    await field.fill(text);
    await card.getByRole("button", { name: "Go" }).click();
    await until(page, text, (now) => now.t === at && !now.playing);
  }
  for (const text of ["soon", "12", "25000000s", "<b>"]) {
    await field.fill(text);
    await field.press("Enter");
    await card.getByText(`“${text}” is not a time. Write a number and its unit`).waitFor();
    assert.equal(await field.getAttribute("aria-invalid"), "true");
  }
  await axe(page);
  assert.equal((await state(page)).t, 250, "it stays where it was");
  // A long search shows its progress and can be cancelled.
  await field.fill("20000s");
  await field.press("Enter");
  await card.getByText(/^Searching: 20000\.000 s … /).waitFor();
  await card.getByRole("button", { name: "Cancel" }).click();
  await staysTheSame(page, async () => (await state(page)).t, "the search has ended");
});

test("until a condition holds; a slip is shown at its word; what does not happen is said", async (t) => {
  const page = await openPage(t, { hash: CRASH });
  await pause(page);
  await page.keyboard.press("f");
  const card = page.getByRole("dialog", { name: "Go to an event" });
  const field = card.getByRole("combobox", { name: "Condition" });
  await field.fill("S1 is ledaer");
  await field.press("Enter");
  await card.getByRole("alert").getByText('did you mean "leader"?').waitFor();
  const selected = await field.evaluate((input) => input.value.slice(input.selectionStart, input.selectionEnd));
  assert.equal(selected, "ledaer");
  await axe(page);
  await field.fill("commit >= 1 on all");
  await field.press("Enter");
  await card.getByText(/^At .*: commit >= 1 on all\.$/).waitFor();
  const there = await state(page);
  assert.ok(there.servers.every((server) => server.commit >= 1));
  await field.fill("violated election-safety within 5s");
  await field.press("Enter");
  await card.getByText(/did not happen within 5\.0 s/).waitFor();
  assert.equal((await state(page)).t, there.t + 5_000_000);
  await card.getByRole("combobox", { name: "Simulated time limit" }).selectOption({ label: "1 hour" });
  await field.fill("violated election-safety");
  await field.press("Enter");
  await card.getByRole("button", { name: "Cancel" }).click();
  await staysTheSame(page, async () => (await state(page)).t, "the search has ended");
});

test("a search that finds nothing leaves the timeline as it was, so the next action makes no branch", async (t) => {
  const page = await openPage(t, { hash: `#text=${encodeURIComponent("raft 1\nservers 3\n")}&at=1s&in=tools` });
  const timeline = page.getByRole("slider").first();
  await until(page, "the moment of the link", (now) => now.t === 1_000_000);
  const length = await timeline.getAttribute("aria-valuemax");
  await button(page, "Go to …").click();
  const card = page.getByRole("dialog", { name: "Go to an event" });
  await button(card, "Next ›").click();
  await card.getByText("Not in the next 10 minutes: a leader is elected.").waitFor();
  await button(card, "Close").click();
  assert.equal((await state(page)).t, 1_000_000);
  assert.ok(length);
  assert.equal(await timeline.getAttribute("aria-valuemax"), length);

  await button(page, /^Crash leader/).click();
  await button(page, /^Restart S/).waitFor();
  assert.equal(await button(page, /other branch/).count(), 0);

  // The crash leads to an election, so the result of the search is no longer true.
  await button(page, "Go to …").click();
  await button(card, "Next ›").waitFor();
  assert.equal(await card.getByText("Not in the next 10 minutes").count(), 0);
});
