// The first steps of the README, with the labels and the scenario that it prints, and a first experiment.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { drop } from "./lib/logs.mjs";
import { examples, manual } from "./lib/manual.mjs";
import { button, command, leader, link, speed, state, until } from "./lib/play.mjs";
import { says } from "./lib/viewer.mjs";

const openPage = pages({ before, after }, { fresh: true });

const PATIENCE = 60_000;
const LATE_MICROS = 30_000_000;

test("the first steps of the README work as written", { timeout: 300_000 }, async (t) => {
  const [, steps] = /^## First steps$(.*?)^## /ms.exec(manual("README.md"));
  const labels = new Set([...steps.matchAll(/\*(.+?)\*/g)].map(([, label]) => label));
  const [write, resume, followReply, backTo, crash, library, topic, start, next, answer, toEnd, ...untried] = labels;
  assert.deepEqual(untried, []);

  const paused = await openPage(t, { reducedMotion: "reduce" });
  await button(paused, resume).click();
  await until(paused, "a leader", leader, PATIENCE);
  await button(paused, write).click({ timeout: PATIENCE });
  await command(paused, "pause");

  const page = await openPage(t);
  const caption = (words) => page.locator("main .says", { hasText: words }).waitFor({ timeout: PATIENCE });

  const first = leader(await until(page, "a leader", leader, PATIENCE));
  await button(page, write).click({ timeout: PATIENCE });
  await caption("hears “saved”");
  // The steps also work for a reader who lets the run play for minutes.
  await command(page, "seek", { t: LATE_MICROS });
  await until(page, "a late moment", (now) => now.t >= LATE_MICROS, PATIENCE);
  await page.locator(".cell", { hasText: "x=2" }).first().click();
  await page.locator(".inspect-reason", { hasText: "is committed" }).waitFor();
  const [, historyLine] = /envelope after "(.+?)"/.exec(steps);
  await button(page.getByRole("listitem").filter({ hasText: historyLine }), /^Show the message/).click();
  const card = page.locator(".message-card");
  await card.getByText("x=2, term").waitFor();
  await card.getByText("Is term at least currentTerm?").waitFor();
  await page.locator(".flight.selected").waitFor();
  await button(card, followReply).click();
  await card.getByText(`Is ${first.id} still the leader?`).waitFor();
  await button(card, backTo.replace(" …", "")).click();
  await button(page.locator(".inspect-card"), "Close").click();

  await button(page, crash).click();
  await caption("still has x=2");
  assert.notEqual(leader(await state(page)).id, first.id);

  await link(page, library).click();
  await link(page, topic).click();
  await page.getByRole("main", { name: topic }).locator(".card-title").first().click();
  await button(page, start).click();
  await page.waitForURL(/#demo=first-election&stop=1$/, { timeout: PATIENCE });
  await button(page, next).click();
  await page.waitForURL(/#demo=first-election&stop=2$/, { timeout: PATIENCE });
  await button(page, answer).click();
  await page.getByRole("main").getByText("The right answer is: 3.").waitFor();

  await page.emulateMedia({ reducedMotion: "reduce" });
  await drop(page, "story.raft", examples("README.md")[0]);
  await page.getByRole("heading", { name: "The leader crashes" }).first().waitFor();
  await button(page, start).click();
  await says(page, "The leader is down.");
  await button(page, toEnd).click();
  await page.getByRole("heading", { name: "The end" }).waitFor();
  await until(page, "the next leader", leader, PATIENCE);
});

test("a write is saved while the proposed partition stays", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t);
  await link(page, "Sandbox").click();
  await button(page, "Partition …").waitFor();
  await until(page, "a leader", leader, PATIENCE);

  await button(page, "Partition …").click();
  await button(page, "Partition").click();
  await button(page, /^Write x=/).click();
  await speed(page, "1×");

  await page.getByRole("main").getByText("saved").first().waitFor({ timeout: PATIENCE });
});
