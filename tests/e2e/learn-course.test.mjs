// The course and the library: all lessons by keyboard, saved progress, and search in the library.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, state, until } from "./lib/play.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after });

const LESSONS = [
  "First election",
  "What is a term?",
  "Split vote",
  "A write, step by step",
  "The longer log does not win",
  "The leader crashes",
  "A minority cannot decide",
  "Logs that differ",
  "On a majority, and not committed",
  "Break it yourself",
  "Raft or Paxos?",
];

const strip = (page, number) =>
  page.getByRole("region", { name: new RegExp(`^Lesson ${number} of 11 · ${LESSONS[number - 1].replace("?", "\\?")}`) });

/** Returns the lessons that the browser remembers as done. */
const done = (page) => page.evaluate(() => (localStorage.getItem("raft-playground.done") ?? "").split(" ").filter(Boolean));

/** Lets simulated time run fast, whatever happens. */
async function hurry(page) {
  for (let n = 0; n < 5; n += 1) await page.keyboard.press("+");
}

/** Answers the current question with its first answers. */
async function answer(page) {
  const answers = page.locator(".talk .answers button");
  const ordered = await page.getByText("Choose the answers in the right order.").count();
  for (let n = 0, presses = ordered ? await answers.count() : 1; n < presses; n += 1) await answers.nth(n).click();
  const give = page.getByRole("button", { name: "Submit answer" });
  if (await give.count()) await give.click();
}

/** Continues and answers until the lesson has ended. Returns the texts that stood. */
async function walk(page, number) {
  const goOn = page.locator("#lesson-go-on");
  const end = page.locator("#lesson-main");
  const texts = [];
  for (let n = 0; n < 30; n += 1) {
    await goOn.filter({ hasText: "Continue" }).or(end).waitFor({ timeout: 60_000 });
    const text = await page.locator("#stop-says").innerText();
    if (await end.count()) return [...texts, text];
    texts.push(text);
    assert.equal((await done(page)).length, number - 1, "the result of the lesson was not shown yet");
    if ((await goOn.innerText()) === "Continue without an answer") {
      await answer(page);
      // The run can have the answer, and shows it first.
      await goOn.getByText("Continue", { exact: true }).waitFor({ timeout: 60_000 });
      await page.locator(".talk .answered b").getByText(/^(Right|Wrong)\./).waitFor();
      assert.equal(await page.evaluate(() => document.activeElement.id), "lesson-go-on");
    }
    await page.waitForTimeout(150);
    assert.equal((await state(page)).playing, false, "the text stands");
    assert.equal(await page.locator("#stop-says").innerText(), text);
    await page.keyboard.press("Enter");
  }
  throw new Error(`lesson ${number} has no end`);
}

test("all lessons with Continue and answers alone, and the progress is kept", { timeout: 400_000 }, async (t) => {
  const page = await openPage(t, { hash: "#lesson=first-election" });
  for (let number = 1; number < 10; number += 1) {
    await strip(page, number).waitFor();
    await page.waitForFunction(() => document.activeElement.id === "lesson-go-on");
    await hurry(page);
    const texts = await walk(page, number);
    assert.ok(texts.length > 4, texts.join("\n"));
    assert.equal((await done(page)).length, number);
    await button(page, "Next lesson").click();
  }
  // The tenth is an exercise: two timers run out, one after the other.
  await strip(page, 10).waitFor();
  await hurry(page);
  await button(page, /^Continue$/).click();
  await page.locator("#stop-says").getByText(/^Make two servers leaders/).waitFor();
  for (const key of ["1", "t", "2", "t"]) await page.keyboard.press(key);
  await button(page, /^Continue$/).click();
  await page.locator("#lesson-main").getByText("Next lesson").click();
  await strip(page, 11).waitFor();
  await page.waitForFunction(() => document.activeElement.id === "lesson-go-on");
  await hurry(page);
  await walk(page, 11);
  await button(page, "More exercises").waitFor();
  assert.equal((await done(page)).length, 11);

  await page.reload();
  await page.waitForSelector("html[data-boot=ready]");
  await page.keyboard.press("o");
  await page.getByText("11 of 11 lessons done").waitFor();
});

test("after an own action, the way back leads to the same moment", async (t) => {
  const page = await openPage(t, { hash: "#lesson=first-election" });
  await hurry(page);
  await button(page, /^Continue$/).click();
  await button(page, /^Continue$/).waitFor();
  const { t: at } = await state(page);
  const text = await page.locator("#stop-says").innerText();
  await page.keyboard.press("1");
  await page.keyboard.press("c");
  await page.getByText("You changed the run.").waitFor();
  await button(page, /^Continue$/).click();
  await until(page, "the changed run goes on", (now) => now.t > at + 100_000);
  await button(page, "Back to the lesson").click();
  await until(page, "the moment of the action", (now) => now.t === at && !now.playing);
  await page.locator("#stop-says").getByText(text).waitFor();
  assert.deepEqual(await done(page), []);
});

test("a reader who continues without an answer reads the right one, by button and by key", async (t) => {
  for (const skip of [(page) => button(page, "Continue without an answer").click(), (page) => page.keyboard.press(" ")]) {
    const page = await openPage(t, { hash: "#lesson=first-election" });
    const answers = page.getByRole("group", { name: /^How many votes/ });
    while (!(await answers.count())) {
      await page.locator("#lesson-go-on").click();
      await until(page, "it waits", ({ playing }) => !playing, 60_000);
    }
    await skip(page);
    await page.getByText("The right answer is: 3.").waitFor();
    await page.getByText(/^Three of five are a majority/).waitFor();
  }
});

test("a lesson has the whole width for its picture, one filled button, and a way back to each text", async (t) => {
  const page = await openPage(t, { hash: "#lesson=leader-crash" });
  const picture = await page.locator(".picture-box").boundingBox();
  assert.ok(picture.width >= 1200 && picture.height >= 550, JSON.stringify(picture));
  assert.ok(await button(page, "← Back").isDisabled());
  await hurry(page);
  const texts = new Map();
  while (texts.size < 3) {
    await page.locator("#lesson-go-on").click();
    const { t: at } = await until(page, "a text", ({ playing }) => !playing, 60_000);
    if (!texts.has(at)) texts.set(at, await page.locator("#stop-says").innerText());
    assert.ok((await page.locator("button.primary").count()) <= 1);
    assert.deepEqual(await page.locator(".picture-box").boundingBox(), picture, "the picture stays where it is");
  }
  for (const [at, text] of [...texts].reverse().slice(1)) {
    await button(page, "← Back").click();
    await until(page, "the text before", (now) => now.t === at && !now.playing);
    assert.equal(await page.locator("#stop-says").innerText(), text);
  }
});

test("a lesson has an address, and the way back leads to the one before", async (t) => {
  // An old link with a number opens the lesson that it opened before.
  const page = await openPage(t, { hash: "#lesson=4" });
  await strip(page, 3).waitFor();
  assert.equal((await state(page)).playing, false);
  await button(page, "Next lesson").click();
  await strip(page, 4).waitFor();
  await page.goBack();
  await strip(page, 3).waitFor();
  await button(page, "Leave the course").click();
  await strip(page, 3).waitFor({ state: "detached" });
});

test("a lesson that there is not is refused in words", async (t) => {
  const page = await openPage(t, { hash: "#lesson=12" });
  await page.getByRole("alert").getByText("The course has 11 lessons.").waitFor();
});

test("in a sandboxed frame, where nothing can be kept", async (t) => {
  const host = await serveHost(openPage.server.url("#lesson=terms"), { width: 1000, height: 800 });
  t.after(() => host.close());
  const page = await openPage(t, { url: host.url, wait: null });
  const frame = page.frameLocator("iframe");
  await frame.getByRole("button", { name: "Next lesson" }).click();
  await frame.getByRole("region", { name: /^Lesson 3 of 11/ }).waitFor();
  await frame.getByRole("button", { name: "Continue", exact: true }).click();
  await frame.getByRole("button", { name: "Pause" }).first().waitFor();
});

describe("the library", () => {
  const focused = (page) => page.evaluate(() => (document.activeElement.ariaLabel ?? document.activeElement.innerText).trim());

  const library = async (t, options) => {
    const page = await openPage(t, options);
    await page.keyboard.press("o");
    await page.getByRole("dialog", { name: "Course and scenarios" }).waitFor();
    return page;
  };

  test("four doors lead to all scenarios", async (t) => {
    const page = await library(t);
    const door = (name) => page.getByRole("dialog").getByRole("button", { name });
    for (const [name, topic, scenario] of [
      ["Learn Raft", "Snapshots", /^A snapshot for a server that was disconnected/],
      ["Exercises", "Commitment", /^Exercise: the end of Figure 8/],
      ["Problems of real clusters", "Running a cluster", /^A slow disk makes the cluster lose its leader/],
      ["Broken on purpose", "Elections", /^Broken: two votes in one term/],
    ]) {
      await door(new RegExp(`^${name}`)).click();
      await page.locator("summary", { hasText: topic }).click();
      await door(scenario).waitFor();
      await axe(page);
    }
    await door(/^Broken: two votes in one term/).click();
    await page.getByRole("banner").getByText("Broken: two votes in one term").waitFor();
  });

  test("a frequent question opens the run at the moment that answers it", async (t) => {
    const page = await library(t);
    await page.locator("summary", { hasText: "Frequent questions" }).click();
    await button(page, /^Can there be two leaders/).click();
    await until(page, "the moment", (now) => now.t === 520_000 && !now.playing);
  });

  for (const colorScheme of ["light", "dark"]) {
    test(`axe is silent, ${colorScheme}`, async (t) => {
      const page = await library(t, { colorScheme, viewport: { width: 1280, height: 1100 } });
      await page.getByText("All lessons").click();
      await axe(page);
      await button(page, /^1 First election/).click();
      await strip(page, 1).waitFor();
      await axe(page);
    });
  }

  test("no sideways scrolling on a narrow page", async (t) => {
    const page = await library(t, { viewport: { width: 320, height: 700 } });
    const over = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok((await over()) <= 0);
    await button(page, "Start the course").click();
    await strip(page, 1).waitFor();
    assert.ok((await over()) <= 0);
  });
});
