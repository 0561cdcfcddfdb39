// The library: its topics and cards, the ways to it and back, and the cards at the end of a story.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { chooseSection, openLibrary, picturesDrawn } from "./lib/library.mjs";
import { eventually, fragment, place, settled } from "./lib/place.mjs";
import { button, link, openLink, until } from "./lib/play.mjs";
import { shippedScenarios } from "./lib/shipped.mjs";

const openPage = pages({ before, after });

const visit = (t, hash, more) => openPage(t, { reducedMotion: "reduce", hash, ...more });
const card = (page, name) => page.locator(`[data-story=${name}]`);
const targets = (links) => links.evaluateAll((all) => all.map((link) => link.getAttribute("href")));

test("the topics lead to every scenario, and each story has a picture", async (t) => {
  const page = await visit(t, "#library");
  await page.getByRole("main", { name: "Start here" }).waitFor();
  const linked = [];
  for (const topic of await page.locator(".topics a").allTextContents()) {
    await chooseSection(page, topic);
    await picturesDrawn(page);
    linked.push(...(await targets(page.locator(".card-title, .related"))));
  }
  assert.deepEqual([...shippedScenarios().keys()].filter((name) => !linked.includes(`#demo=${name}`)), []);
});

for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
  test(`three clicks lead from the home page to the code of an embed, at ${viewport.width} px`, async (t) => {
    const page = await visit(t, "", { viewport });
    for (const [topic, story] of [
      ["Snapshots", /^Embed: A snapshot for a server/],
      ["Elections", /^Embed: Split vote$/],
      ["Clients and reads", /^Embed: A stale read/],
    ]) {
      await link(page, /^Library/).click();
      await chooseSection(page, topic);
      const title = (await button(page, story).getAttribute("aria-label")).replace("Embed: ", "");
      await button(page, story).click();
      const code = await page.locator(".forms textarea").first().inputValue();
      assert.ok(code.startsWith("<iframe") && code.includes(title), code);
      await page.keyboard.press("Escape");
      await link(page, "Raft Playground").click();
    }
  });
}

test("a story's end leads to its related items, and its topic opens at its card", async (t) => {
  const page = await visit(t, "#library=commitment");
  await card(page, "figure-8").click();
  await page.locator("#story-next").waitFor();
  await page.keyboard.press("End");
  await link(page, /^More stories/).waitFor();
  assert.deepEqual(await targets(page.locator(".ways-onward a")), [
    "#demo=committed-survives",
    "#demo=commit-old-term",
    "#level=figure-8",
    "#lesson=still-lost",
    "#library=commitment",
  ]);
  await link(page, /^Without the rule/).click();
  assert.equal(await fragment(page), "#demo=commit-old-term");
  await button(page, /^Library/).click();
  await card(page, "commit-old-term").locator(":focus").waitFor();
  await link(card(page, "commit-old-term"), "With the rule").click();
  assert.equal(await fragment(page), "#demo=figure-8");
  await page.goBack();
  await card(page, "figure-8").locator(":focus").waitFor();
});

test("closing the library returns to the run, story, lesson, level or whiteboard as it was", async (t) => {
  const page = await visit(t, "");
  for (const hash of ["#tools&at=1s", "#demo=figure-8&stop=2", "#lesson=copies&stop=3", "#level=anyone&moves=w11", "#demo=leader-crash&at=300ms&in=board"]) {
    await openLink(page, hash);
    await settled(page);
    const left = await place(page);
    await openLibrary(page, "Snapshots");
    assert.equal(await fragment(page), "#library=snapshots");
    for (const key of ["c", "End", "Escape"]) await page.keyboard.press(key);
    assert.deepEqual(await eventually(() => place(page), left), left, hash);
    await page.locator(".picture .server").first().waitFor();
    await settled(page);
  }
});

test("the home page offers the run that waited behind the library", async (t) => {
  const page = await visit(t, "#tools&at=1s");
  await button(page, "Crash leader").click();
  const { digest } = await place(page);
  await openLibrary(page);
  await page.goto("about:blank");
  await page.goto(openPage.server.url());
  await page.locator(".resume").click();
  await until(page, "the same run", (now) => now.digest === digest);
});

test("a frequent question opens the run at the moment that answers it", async (t) => {
  const page = await visit(t, "#library=network-faults");
  await link(page, /^Can there be two leaders/).click();
  await until(page, "the moment", (now) => now.t === 520_000 && !now.playing);
});

test("the released URLs of the dialog open the page, and an unknown topic is an error", async (t) => {
  const page = await visit(t, "#problems");
  await page.getByRole("main", { name: "Running a cluster" }).waitFor();
  await openLink(page, "#demo=leader-crash&at=300ms&dialog=library");
  await page.getByRole("main", { name: "Start here" }).waitFor();
  await button(page, "Close the library").click();
  assert.equal(await fragment(page), "#demo=leader-crash&at=300ms");
  await openLink(page, "#library=nothing");
  await page.getByRole("alert").getByText("library=nothing").waitFor();
});

for (const [colorScheme, width] of [["light", 1280], ["dark", 320]]) {
  test(`axe is silent and nothing scrolls sideways, ${colorScheme} at ${width} px`, async (t) => {
    const page = await visit(t, "#library", { colorScheme, viewport: { width, height: 800 } });
    const check = async () => {
      await axe(page);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    };
    for (const section of ["Snapshots", "Saved work"]) await chooseSection(page, section).then(check);
    await chooseSection(page, "Start here");
    await check();
    await link(page, "All chapters and practice").click();
    await page.evaluate(() => scrollTo(0, 0));
    await check();
    await link(page, /^1 One server/).click();
    await page.getByRole("region", { name: /^Chapter 1 of/ }).waitFor();
    await check();
  });
}

test("Back from a frequent question returns to its link, or to the search that found it", async (t) => {
  const page = await openPage(t, { hash: "#library", reducedMotion: "reduce" });
  await chooseSection(page, "Elections");
  const question = page.getByRole("region", { name: "Frequent questions" }).getByRole("link").nth(2);
  const scrolled = () => page.evaluate(() => Math.round(scrollY));
  const leaveAndReturn = async (leave) => {
    await leave();
    await page.locator(".library").waitFor({ state: "detached" });
    await settled(page);
    await page.goBack();
  };

  await question.scrollIntoViewIfNeeded();
  const top = await scrolled();
  assert.ok(top > 0);
  await leaveAndReturn(() => question.click());
  await question.and(page.locator(":focus")).waitFor();
  assert.equal(await scrolled(), top);

  const search = page.getByRole("combobox", { name: /^Ask a question/ });
  await search.fill("split vote");
  const found = await page.getByRole("option").first().innerText();
  await leaveAndReturn(() => page.getByRole("option").first().click());
  await eventually(() => page.getByRole("option").first().innerText(), found);
  assert.equal(await search.inputValue(), "split vote");
});
