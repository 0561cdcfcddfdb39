// Presenting to an audience: sections, the keys of a clicker, and full screen.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, leader, play, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const SECTIONS = `raft 1
title A lecture
at 200ms mark one
at 900ms mark two
at 1s crash leader
at 1.5s mark three
`;
const LECTURE = `#text=${encodeURIComponent(SECTIONS)}`;

const at = (page, what, t) => until(page, what, (now) => now.t === t && !now.playing);

test("a clicker's keys go from section to section, and hold there", async (t) => {
  const page = await openPage(t, { hash: LECTURE });
  await play(page);
  for (const [n, t] of [200_000, 900_000, 1_500_000].entries()) {
    await page.keyboard.press("PageDown");
    await at(page, `section ${n + 1}`, t);
  }
  for (const t of [900_000, 200_000, 0]) {
    await page.keyboard.press("PageUp");
    await at(page, "the section before", t);
  }
  await frames(page, 10);
  assert.equal((await state(page)).t, 0, "time stands still");
});

test("in a presentation, a clicker moves a live run and a story, whichever control has the focus", async (t) => {
  const controls = ":is(button, select, input, a[href], [tabindex='0']):visible:not(:disabled)";
  const time = async (page) => (await state(page)).t;
  const fromEachControl = async (page, checkKeys) => {
    const count = await page.locator(controls).count();
    assert.ok(count > 3);
    // Most controls are parts of the picture, so every list and slider is tried, and some of the rest.
    for (const control of await page.locator(`${controls}:is(select, input, [role=slider])`).all()) await checkKeys(control);
    for (const control of [page.locator(controls).first(), page.locator(controls).last()]) await checkKeys(control);
  };

  const live = await openPage(t, { hash: "#tools&at=1s", reducedMotion: "reduce" });
  await button(live, "Crash leader").click();
  await button(live, "Present").click();
  await live.locator("[data-layout=present]").waitFor();
  await fromEachControl(live, async (control) => {
    await control.press("PageDown");
    await until(live, "the next leader", (now) => now.t > 1_000_000 && leader(now) && !now.playing);
    await control.press("PageUp");
    await at(live, "the crash", 1_000_000);
  });
  await live.keyboard.press("PageDown");
  await live.keyboard.press("PageDown");
  await until(live, "the run plays on", (now) => now.playing);

  const story = await openPage(t, { hash: "#demo=leader-crash&stop=1", reducedMotion: "reduce" });
  const first = await time(story);
  const view = story.getByRole("combobox", { name: "View of the story" });
  await view.selectOption({ label: "Roles" });
  const checkKeys = async (control) => {
    await control.press("PageDown");
    await story.locator("#story-count", { hasText: /^2 of/ }).waitFor({ state: "attached" });
    await story.keyboard.press("PageUp");
    await at(story, "the first stop", first);
  };
  await checkKeys(view);
  assert.equal(await view.inputValue(), "1");
  await button(story, "Present").click();
  await story.locator("[data-layout=present]").waitFor();
  await checkKeys(story.locator(controls).last());
});

test("a clicker's keys for a blank screen blank a presentation, and any key brings it back", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s" });
  await page.keyboard.press(";");
  await rootIs(page, ["projector", "", true]);
  const cover = () => page.evaluate(() => getComputedStyle(document.body, "::after").backgroundColor);
  for (const [blanks, returns] of [["b", "b"], [".", "PageDown"]]) {
    await page.keyboard.press(blanks);
    assert.equal(await cover(), "rgb(0, 0, 0)");
    await page.keyboard.press(returns);
    assert.equal(await cover(), "rgba(0, 0, 0, 0)");
    await rootIs(page, ["projector", "", true]);
    await at(page, "the same moment", 1_000_000);
  }
});

test("sections are among what one can go to", async (t) => {
  const page = await openPage(t, { hash: LECTURE });
  await page.keyboard.press("f");
  await page.getByRole("combobox", { name: "Kind of event" }).selectOption({ label: "a section begins" });
  await button(page, /^Next ›/).click();
  await at(page, "the first section", 200_000);
});

const root = (page) =>
  page.evaluate(() => {
    const { theme, present } = document.documentElement.dataset;
    return { theme, present, full: document.fullscreenElement !== null };
  });

const rootIs = (page, expected) =>
  page.waitForFunction(
    ([theme, present, full]) => {
      const { dataset } = document.documentElement;
      const now = [dataset.theme ?? null, dataset.present ?? null, document.fullscreenElement !== null];
      return JSON.stringify(now) === JSON.stringify([theme, present, full]);
    },
    expected,
  );

test("Present is large, fills the screen and shows no hand; once more, and all is as before", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=figure-8&at=200ms" });
  const hand = page.getByText("fixed times");
  await hand.waitFor();
  await axe(page);
  await page.keyboard.press(";");
  await rootIs(page, ["projector", "", true]);
  await hand.waitFor({ state: "hidden" });
  await axe(page);
  await page.keyboard.press(";");
  await rootIs(page, [null, null, false]);
  await hand.waitFor();
  assert.deepEqual(await root(page), { theme: undefined, present: undefined, full: false });
});

test("a presentation shows servers, logs and one text, readable from the last row, with the answers of a question", async (t) => {
  const ask = 'at 300ms ask "Who can win?" (S1) S2';
  const text = ["raft 1", "servers 3", "at 0ms timeout S1", ask, "because S1 asked first.", "at 400ms note Now S1 leads.", ""];
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text.join("\n"))}&in=tools` });
  await until(page, "it asks", (now) => now.t === 300_000 && !now.playing);
  await page.keyboard.press(";");
  const speech = page.getByRole("region", { name: "What happens" });
  const size = (of) => of.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom);
  const onFullHd = 1920 / (await page.evaluate(() => innerWidth));
  assert.ok((await size(speech.getByText("Who can win?"))) * onFullHd >= 28);
  await page.locator(".picture-box .log-row").nth(2).locator(".cell").waitFor();
  assert.equal(await page.getByRole("tab").count(), 0, "no tools");
  const strip = await speech.boundingBox();
  assert.ok(strip.y + strip.height <= (await page.evaluate(() => innerHeight)) + 1, "the text is in the window");
  await speech.getByRole("button", { name: "S1" }).click();
  await speech.getByText("S1 asked first.").waitFor();
  await button(page, "Next →").click();
  await speech.getByText("Now S1 leads.").waitFor();
  await button(page, "End the presentation").click();
  await page.getByRole("tab", { name: "Events" }).last().waitFor();
});

test("Present and the whole screen are in the help, too", async (t) => {
  const page = await openPage(t, { stored: ["tools"], query: "?theme=dark" });
  const press = async (name) => {
    await page.keyboard.press("?");
    await page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
  };
  await press("Full screen");
  await rootIs(page, ["dark", null, true]);
  await page.keyboard.press(".");
  await rootIs(page, ["dark", null, false]);
  await press("Present");
  await rootIs(page, ["projector", "", true]);
  await press("Present");
  await rootIs(page, ["dark", null, false]);
});

test("where the browser gives no full screen, that is said, and presenting goes on without", async (t) => {
  const prepare = (page) => page.addInitScript(() => (Element.prototype.requestFullscreen = undefined));
  const page = await openPage(t, { stored: ["tools"], prepare });
  await page.keyboard.press(".");
  await page.getByText("This browser does not allow full screen.").waitFor();
  await button(page, "Dismiss").click();
  await page.keyboard.press(";");
  await rootIs(page, ["projector", "", false]);
  assert.equal(await page.getByRole("alert").count(), 0);
});

test("a run that is left to chance shows no hand, and neither does a figure", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await until(page, "time runs", (now) => now.t > 200_000);
  assert.equal(await page.getByText("fixed times").isVisible(), false);
  const figure = await openPage(t, { query: "?embed=1", hash: "#demo=figure-8" });
  assert.equal(await figure.getByText("fixed times").isVisible(), false);
});
