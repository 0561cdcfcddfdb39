// "More questions" on a card: a question, the facts of its answer with links to their events, and the steps that would change it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { goesOn, pictures } from "./lib/pace.mjs";
import { button, leader, play, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const CRASH = "#demo=leader-crash&at=585ms";
const panel = (page) => page.getByRole("group", { name: "Answer" });
const question = (page) => panel(page).getByRole("combobox", { name: "Question", exact: true });
const asks = (page) => question(page).evaluate((select) => select.selectedOptions[0].textContent);
const facts = (page) => panel(page).getByRole("listitem").allTextContents();

test("why is S2 not leader, after a crash: facts, each a way to its event, and back", async (t) => {
  const page = await openPage(t, { hash: CRASH });
  await page.keyboard.press("2");
  await button(page, "More questions").click();
  assert.equal(await asks(page), "Why is S2 not the leader?");
  const lines = await facts(page);
  assert.ok(lines.length >= 2, lines.join("; "));
  assert.ok(lines.some((line) => /§/.test(line)), lines.join("; "));
  await axe(page);
  const before = await state(page);
  await panel(page).getByRole("list").getByRole("button").last().click();
  assert.ok((await state(page)).t < before.t, "to an earlier event");
  assert.deepEqual(await facts(page), lines, "the answer stays");
  await panel(page).getByRole("button", { name: /^Back to 585/ }).click();
  assert.equal((await state(page)).t, before.t);
  await page.keyboard.press("Escape");
  await panel(page).waitFor({ state: "detached" });
});

test("what would it take: steps, done one by one, and S2 leads", async (t) => {
  const page = await openPage(t, { hash: CRASH });
  const before = await state(page);
  assert.notEqual(leader(before)?.id, "S2");
  await page.keyboard.press("2");
  await page.keyboard.press("/");
  await panel(page).getByRole("button", { name: "What would it take?" }).click();
  const act = panel(page).getByRole("button", { name: "Run these steps" });
  await act.waitFor();
  const steps = await panel(page).locator("ol.steps").getByRole("listitem").allTextContents();
  assert.match(steps[0], /S2's election timer expires/);
  await axe(page);
  await act.press("Enter");
  const now = await until(page, "S2 leads", (now) => leader(now)?.id === "S2");
  assert.equal(now.t, before.t, "without time going on");
  await panel(page).getByText(/^S2 becomes the leader of term/).waitFor();
  // The steps are part of the run and of its link.
  await button(page, /^Share/).click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  const again = await openPage(t, { hash: link.slice(link.indexOf("#")) });
  assert.equal(leader(await until(again, "S2 leads there too", leader)).id, "S2");
});

test("why is the entry of an old term not committed, in figure 8", async (t) => {
  // (c): S1 leads term 4, and its entry of term 2 is on a majority.
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=figure-8&in=tools" });
  for (let n = 0; n < 60; n++) {
    const now = await state(page);
    if (now.servers.filter(({ log }) => log[1]?.term === 2 || log[1] === 2).length >= 3) break;
    await page.keyboard.press("n");
  }
  await page.locator(".cell", { has: page.locator(".num", { hasText: /^(term |t)?2$/ }) }).first().click();
  await button(page, "More questions").click();
  assert.equal(await asks(page), "Why is entry 2 not committed?");
  const lines = await facts(page);
  assert.ok(lines.some((line) => /§5\.4\.2/.test(line)), lines.join("; "));
  await page.locator(".cell", { has: page.locator(".num", { hasText: /^(term |t)?3$/ }) }).first().click();
  await button(page, "More questions").click();
  await panel(page).getByText(/Logs differ at entry 2\. This answer is about the entry of term 2, not of term 3/).waitFor();
});

test("the page goes on while a way is looked for", async (t) => {
  const text = "raft 1\nservers 9\nclients 2\nset latency 20ms\nat 0ms timeout S1\nat 100ms write x=1\nat 200ms crash S1\nat 210ms partition S2 S3 S4 | S5 S6 S7 | S8 S9\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=220ms` });
  await page.keyboard.press("9");
  await page.keyboard.press("/");
  const seen = await pictures(page);
  await panel(page).getByRole("button", { name: "What would it take?" }).click();
  await panel(page).getByText(/achieves? this:|The search found no/).waitFor();
  goesOn(t, await seen());
});

test("why is nobody leader, from the cluster's card; another question from the list", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=figure-8&at=330ms" });
  await button(page, "More questions").click();
  await question(page).waitFor();
  const all = await question(page).locator("option").allTextContents();
  assert.ok(all.length > 3 && all.some((text) => /not the leader/.test(text)), all.join("; "));
  await question(page).selectOption({ label: all.at(-1) });
  assert.equal(await asks(page), all.at(-1));
  await page.getByRole("tab", { name: "Metrics" }).click();
  await panel(page).waitFor({ state: "detached" });
});

test("a client that waits, and a search that is stopped by closing", async (t) => {
  const text = "raft 1\nservers 5\nclients 1\nset latency 10ms\nat 0ms timeout S1\nat 100ms isolate S1\nat 110ms write x=1 to S1\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=140ms` });
  await page.keyboard.press("/");
  assert.equal(await asks(page), "Why does C1 wait?");
  await panel(page).getByRole("button", { name: "What would it take?" }).click();
  await page.keyboard.press("Escape");
  await panel(page).waitFor({ state: "detached" });
  await play(page);
  await until(page, "time goes on", (now) => now.t > 150_000);
});
