// Branches: an action in the past starts a new one, and the old one stays reachable.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, goTo, inWords, leader, openSettings, pause, playUntil, scenario, scrubTo, speed, state, until } from "./lib/play.mjs";
import { names, openSaved, save } from "./lib/saved.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

test("what was done in the past leaves the other future, and it can be gone back to", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&at=585ms" });
  const before = await state(page);
  const parted = await scrubTo(page, 0.5);
  assert.ok(parted < 585_000, `${parted} µs is in the past`);
  await page.keyboard.press("w");
  await button(page, "1 other branch").click();
  const list = page.getByRole("dialog", { name: "Other branches" });
  await list.getByRole("button", { name: new RegExp(`from ${inWords(parted)}, played until`) }).click();
  await until(page, "the place where they part", ({ t }) => t === parted);
  // Along the way that was seen the end is where it was.
  await page.keyboard.press("End");
  await until(page, "the end", ({ t }) => t >= 585_000);
  assert.equal((await state(page)).digest, before.digest);
  await button(page, "1 other branch").click();
  await list.getByRole("button", { name: /^write x=2/ }).click();
  await goTo(page, 400_000);
  assert.notEqual((await state(page)).digest, before.digest);
  await button(page, "1 other branch").click();
  const forget = list.getByRole("button", { name: /^Delete the branch/ });
  const forgotten = (await forget.getAttribute("aria-label")).replace(/^Delete the branch “(.*)”$/, "$1");
  await forget.click();
  await button(page, "1 other branch").waitFor({ state: "detached" });
  // A branch that was deleted by accident can be restored.
  await list.getByText(`“${forgotten}” is deleted.`).waitFor();
  await page.waitForFunction(() => document.activeElement?.textContent === "Undo");
  await page.keyboard.press("Enter");
  await button(page, "1 other branch").waitFor();
  await forget.click();
  await button(page, "1 other branch").waitFor({ state: "detached" });
});

test("branches and their names survive a reload, a rule, Undo, and saving under the same name", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=first-election&at=900ms", reducedMotion: "reduce" });
  const fields = page.getByRole("textbox", { name: /^Name of (this|the) branch/ });
  const branchNames = async () => {
    await button(page, "1 other branch").click();
    await fields.first().waitFor();
    const found = await fields.evaluateAll((all) => all.map((field) => field.value));
    await page.keyboard.press("Escape");
    return found;
  };
  const reload = async () => {
    await settled(page);
    await page.reload();
    await settled(page);
  };

  await goTo(page, 600_000);
  await button(page, "Crash leader").click();
  await button(page, "1 other branch").click();
  await fields.first().fill("crash");
  await fields.last().fill("calm");
  await page.keyboard.press("Escape");
  await button(page, /^Undo$/).click();
  assert.deepEqual(await branchNames(), ["calm", "crash"]);

  await page.getByRole("tab", { name: "Rules" }).click();
  await page.getByRole("switch", { name: "One vote per term" }).click();
  await reload();
  assert.deepEqual(await branchNames(), ["calm", "crash"]);

  await openSaved(page);
  await save(page, "both");
  await button(page, /^both/).click();
  await reload();
  await openSaved(page);
  await save(page, "both");
  assert.deepEqual(await names(page), ["both"]);
  await button(page, /^both.*1 other branch/).click();
  await settled(page);
  assert.deepEqual(await branchNames(), ["calm", "crash"]);
});

test("several changes can be redone without a keyboard", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s", reducedMotion: "reduce" });
  for (let writes = 0; writes < 2; writes += 1) await button(page, /^Write x/).click();
  const written = await scenario(page);
  for (const name of [/^Undo$/, /^Undo$/, "Redo", "Redo"]) await button(page, name).click();
  assert.equal(await scenario(page), written);
});

test("another future is named, gone back to, and compared with", async (t) => {
  const page = await openPage(t, { hash: "#demo=first-election&at=900ms" });
  await pause(page);
  const before = await state(page);
  assert.ok(leader(before), "somebody leads");
  const parted = await scrubTo(page, 0.7);
  assert.ok(parted > 300_000 && parted < 900_000, `${parted} µs is in the past`);
  await button(page, "Crash leader").click();
  await speed(page, "1×");
  await playUntil(page, parted + 500_000);
  await button(page, /other branch/).click();
  const card = page.getByRole("dialog", { name: "Other branches" });
  const name = card.getByRole("textbox", { name: /^Name of the branch/ });
  await name.fill("nobody crashes");
  await name.press("Enter");
  await axe(page);
  await card.getByRole("button", { name: /^Compare with/ }).click();
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  await dialog.getByText(new RegExp(`^Identical for (one event|\\d+ events), until ${inWords(parted)}`)).waitFor();
  await dialog.getByRole("region", { name: "nobody crashes" }).waitFor();
  await button(dialog, "More figures").click();
  await dialog.getByRole("rowheader", { name: "Cluster leader" }).waitFor();
  await axe(page);
  await dialog.getByRole("combobox", { name: "Runs to compare" }).selectOption({ label: "PreVote" });
  await dialog.getByRole("region", { name: "with PreVote" }).waitFor();
  await page.keyboard.press("Escape");
  await button(page, /other branch/).click();
  await card.getByRole("button", { name: /^without “crash leader”/ }).first().click();
  const taken = await until(page, "the old future", (now) => now.t === parted);
  assert.equal(leader(taken).id, leader(before).id);
});

test("a notice undoes an action in the past, and Ctrl+Z undoes captions, settings and clicks in turn", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=first-election&at=900ms" });
  const moment = async () => {
    const { t, digest, playing } = await state(page);
    return { t, digest, playing };
  };
  const returnsTo = (then) => until(page, "the earlier moment", (now) => now.t === then.t && now.digest === then.digest && !now.playing);
  const written = await scenario(page);
  await goTo(page, 600_000);
  const first = await moment();
  await button(page, "Crash leader").click();
  const notice = page.getByRole("status").filter({ hasText: "Your change replaced the run after 600.0 ms." });
  await axe(page);
  await button(notice, "Undo").click();
  await returnsTo(first);
  await button(page, "1 other branch").waitFor({ state: "detached" });
  await page.keyboard.press("End");
  await until(page, "the old future", (now) => now.t === 900_000);

  const beforeCaption = await moment();
  await keepStop(page, "Look.");
  await goTo(page, 1_000_000);
  const beforeSetting = await moment();
  const slider = (await openSettings(page)).getByRole("slider", { name: "Lost messages" });
  await slider.click();
  await speed(page, "1×");
  await button(page, /^Play$/).click();
  await until(page, "a later time", (now) => now.t > 1_100_000);
  await slider.press("Control+z");
  await returnsTo(beforeSetting);
  await button(page, "Undo").click();
  await returnsTo(beforeCaption);
  await page.getByRole("tab", { name: "Story" }).click();
  await page.getByText("Use these 4 stops as").waitFor();
  await page.keyboard.press("Control+y");
  await page.getByText("Use these 5 stops as").waitFor();
  assert.match(await scenario(page), /stop Look\./);

  // The caption returns to its field, from where sharing would keep it.
  await button(page, "Undo").click();
  await button(page, /^Cancel$/).click();
  await page.getByRole("tab", { name: "Story" }).focus();
  assert.equal(await scenario(page), written);
});

test("a finger undoes a setting on a phone", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s", viewport: { width: 390, height: 844 }, touch: true });
  const settings = await openSettings(page);
  await button(settings, "Pipelined").tap();
  await button(page, "Undo").tap();
  await settings.getByRole("button", { name: "Stop-and-wait", pressed: true }).waitFor();
});

test("on a tablet, a second tap on Write does not hit Undo", async (t) => {
  const page = await openPage(t, { viewport: { width: 700, height: 900 }, hash: "#demo=leader-crash&at=585ms&in=tools" });
  const write = page.locator(".pops").getByRole("button", { name: /^Write / });
  const before = await write.boundingBox();
  await write.click();
  await page.locator("#undo[aria-disabled=false]").waitFor();
  assert.deepEqual(await write.boundingBox(), before);
});
