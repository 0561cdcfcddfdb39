// Recent work: a student never presses Save, and loses nothing.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button, raftlab } from "./lib/play.mjs";
import { dialog, openSaved } from "./lib/saved.mjs";

const openPage = pages({ before, after }, { fresh: true });

const linkTo = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines].join("\n"))}&in=exercise`;

const CRASH = linkTo(
  "title Homework 1",
  "servers 3",
  "goal S1 is down",
  "at 0ms timeout S1",
  'at 200ms ask text "Why did S1 win?"',
);
const RULE = linkTo(
  "title Homework 2",
  "servers 4",
  "rule majority = voters / 2",
  "goal rule majority",
  'at 0ms ask text "Why is half too few?"',
);

const answer = (page) => page.getByRole("textbox", { name: "Your answer" });
const rule = (page) => page.locator("#rule-answer");

/** Closes the tab at once, and opens a link in a new one. */
async function comeBack(page, hash) {
  const next = await page.context().newPage();
  await page.close({ runBeforeUnload: true });
  await next.goto(openPage.server.url(hash));
  await next.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await settled(next);
  return next;
}

async function playAtHome(page) {
  const home = await comeBack(page, "");
  await home.keyboard.press("w");
  return home;
}

async function openMyWork(page) {
  const offer = button(page, "Open my work");
  const { y, height } = await offer.boundingBox();
  assert.ok(y >= 0 && y + height <= page.viewportSize().height, "the offer is in view");
  await offer.click();
  await offer.waitFor({ state: "detached" });
}

/** Returns the row of the grader for the link in *Share*. */
async function handIn(page, homework) {
  await button(page, /^Share/).click();
  await page.getByText("Your solution: send this link").waitFor();
  assert.equal(await page.locator(".share-gap").count(), 0);
  const link = await page.locator("#share-link").inputValue();
  return String(raftlab("grade", homework, link, "--csv"));
}

for (const [device, options] of [
  ["desktop", {}],
  ["phone", { viewport: { width: 375, height: 667 }, touch: true }],
]) {
  test(`on a ${device}, two homeworks are handed in whole after three sittings`, { timeout: 180_000 }, async (t) => {
    let page = await openPage(t, { ...options, hash: CRASH, reducedMotion: "reduce" });
    await answer(page).fill("Its timer");
    page = await comeBack(page, RULE);
    await rule(page).fill("voters / 2 +");
    page = await playAtHome(page);

    page = await comeBack(page, CRASH);
    assert.equal(await answer(page).inputValue(), "");
    await axe(page);
    await openMyWork(page);
    assert.equal(await answer(page).inputValue(), "Its timer");
    await answer(page).fill("Its timer ran out first.");
    await button(page, "Save answer").click();
    await button(page, /^S1 /).click();
    await button(page, /^Crash/).click();
    page = await comeBack(page, RULE);
    await openMyWork(page);
    assert.equal(await rule(page).inputValue(), "voters / 2 +");
    await rule(page).fill("voters / 2 + 1");
    await button(page, "Check this rule").click();
    await page.locator("#rule-step-says[data-right=true]").waitFor();
    page = await playAtHome(page);

    page = await comeBack(page, RULE);
    await openMyWork(page);
    await button(page, "Answer it").click();
    await answer(page).fill("Two halves can each elect one.");
    assert.match(await handIn(page, RULE), /solved.*Two halves can each elect one\./);
    page = await comeBack(page, CRASH);
    await openMyWork(page);
    assert.match(await handIn(page, CRASH), /solved.*Its timer ran out first\./);
  });
}

test("Saved work lists the recent work, and deletes, restores and opens it", async (t) => {
  let page = await openPage(t, { hash: CRASH, reducedMotion: "reduce" });
  await answer(page).fill("Mine");
  page = await comeBack(page, "#tools");
  await openSaved(page);
  await axe(page);

  await button(page, /^Delete: Homework 1/).click();
  await page.locator(".recent-work").waitFor({ state: "detached" });
  await page.locator("#kept-undo").click();
  await button(page, /^Homework 1/).click();
  await dialog(page).waitFor({ state: "detached" });
  assert.equal(await answer(page).inputValue(), "Mine");
});
