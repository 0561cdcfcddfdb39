// Going from place to place: the browser's history, reloads, and the ways back.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { makeMoves } from "./lib/game.mjs";
import { eventually, fragment, place, settled } from "./lib/place.mjs";
import { button, link, openLink } from "./lib/play.mjs";

const openPage = pages({ before, after }, { fresh: true });

const visit = (t, hash, more) => openPage(t, { reducedMotion: "reduce", hash, ...more });
const current = (page) => settled(page).then(() => place(page));
const entries = (page) => page.evaluate(() => history.length);
const headline = (page) => page.getByText("Five servers agree");

async function shows(page, expected) {
  await settled(page);
  assert.deepEqual(await eventually(() => place(page), expected), expected);
}

test("an action replaces the URL, survives a reload, and leaves a way back to the linked moment", async (t) => {
  const page = await visit(t, "#demo=leader-crash&at=300ms");
  const [linked, count] = [await current(page), await entries(page)];
  await button(page, "Crash leader").click();
  const crashed = await current(page);
  assert.notEqual(crashed.digest, linked.digest);
  assert.equal(await entries(page), count);
  await page.reload();
  await shows(page, crashed);
  await link(page, "Back to the original run").click();
  await shows(page, linked);
});

test("the home page has real links, Back and the logo return to it, and the title names each place", async (t) => {
  const page = await visit(t, "");
  const home = await current(page);
  for (const [name, url, title] of [
    [/^Learn/, "#lesson=one-server", /^Chapter 1 of 21/],
    [/^Play/, "#level=first-write", /^Level 1/],
    [/^Library/, "#library", /^Library/],
  ]) {
    assert.equal(await link(page, name).getAttribute("href"), url);
    await link(page, name).click();
    assert.equal(await fragment(page), url);
    assert.match(await page.title(), title);
    await page.goBack();
    await shows(page, home);
    assert.equal(await page.title(), "Raft Playground");
  }
  for (const goHome of [() => page.goBack(), () => link(page, "Raft Playground").click()]) {
    await link(page, /^Sandbox/).click();
    assert.equal((await current(page)).layout, "tools");
    await goHome();
    await shows(page, home);
  }
});

test("a typed rule survives a reload, and the home page does not take its run", async (t) => {
  const page = await visit(t, "");
  const home = await current(page);
  await openLink(page, "#demo=majority");
  const field = page.locator("#rule-answer");
  await field.fill("voters / 2 +");
  await settled(page);
  await page.reload();
  assert.equal(await field.inputValue(), "voters / 2 +");
  await button(page, "Leave the course").click();
  await headline(page).waitFor();
  await shows(page, home);
});

test("an exercise that is opened from a level survives a reload, and leads back to the level", async (t) => {
  const page = await visit(t, "#level=16");
  const level = await current(page);
  await button(page, /^Level 16/).click();
  await button(page, "Exercises in the library").click();
  await link(page, /^Exercise:/).click();
  const exercise = await current(page);
  assert.equal(exercise.layout, "exercise");
  await page.reload();
  await shows(page, exercise);
  await axe(page);
  await link(page, "Back to the level").click();
  await shows(page, level);
});

test("the map and its level are two entries of the history", async (t) => {
  const page = await visit(t, "#play");
  await button(page, "Start the game").and(page.locator(":focus")).click();
  const level = await current(page);
  assert.deepEqual([level.layout, level.dialog], ["level", ""]);
  await page.goBack();
  await button(page, "Start the game").waitFor();
  await page.goForward();
  await shows(page, level);
});

test("the name of a chapter opens the chapters, and a presentation keeps its layout in an experiment", async (t) => {
  const page = await visit(t, "#lesson=one-server");
  await button(page, /^Chapter 1 of 21/).click();
  await link(page.locator(".library"), /^2 /).click();
  assert.equal(await fragment(page), "#lesson=copies");
  await button(page, /^Help/).click();
  await button(page, "Present").click();
  await settled(page);
  await button(page, "Experiment from here").click();
  await button(page, /^Play$/).waitFor();
  assert.equal((await current(page)).layout, "present");
  await link(page, "Back to the chapter").click();
  await page.locator("[data-layout=present] #lesson").waitFor();
});

test("the offer to continue goes with the first edit", async (t) => {
  const prepare = (page) =>
    page.addInitScript(() => localStorage.setItem("raft-playground.last", "#text=raft%201%0A&at=1s"));
  const page = await visit(t, "", { prepare });
  const offer = page.getByTitle("Continue where you left off?");
  await button(page, /^Play$/).click();
  await offer.waitFor();
  await page.keyboard.press("w");
  await offer.waitFor({ state: "detached" });
});

test("a win that the browser cannot store comes with its link, and Play then opens the map", async (t) => {
  const page = await visit(t, "#level=anyone&moves=w11s12t3");
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await makeMoves(page, "s23");
  await page
    .getByRole("alert")
    .getByText(/Copy the link now.*#solved=anyone\.w11s12t3s23\.end/)
    .waitFor();
  await link(page, "Raft Playground").click();
  assert.equal(await link(page, /^Play/).getAttribute("href"), "#play");
});

test("the card of a crash is in front of a dialog, and has the link to the run", async (t) => {
  const page = await visit(t, "#demo=leader-crash&at=300ms", { allow: /unreachable/ });
  await button(page, /^Help/).click();
  await page.getByRole("dialog").waitFor();
  await page.evaluate(() => reportError(new WebAssembly.RuntimeError("unreachable")));
  const run = link(page, "Open the last valid state");
  await run.click({ trial: true });
  assert.match(await run.getAttribute("href"), /#demo=leader-crash&at=300ms$/);
});

test("the first screen of a phone has the name, Learn, Play, Library and Sandbox", async (t) => {
  const page = await visit(t, "", { viewport: { width: 390, height: 844 } });
  for (const part of [
    page.locator(".brand b"),
    link(page, /^Learn/),
    link(page, /^Play/),
    link(page, /^Library/),
    link(page, /^Sandbox/),
    page.locator(".deed-button"),
  ]) {
    const { x, y, width, height } = await part.boundingBox();
    assert.ok(x + width <= 390 && y + height <= 844, String(part));
  }
});
