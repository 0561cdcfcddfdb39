// The library: its doors, its questions, and the way into the course.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const firstChapter = (page) => page.getByRole("region", { name: "Chapter 1 of 12 · One server" });

describe("the library", () => {
  const focused = (page) => page.evaluate(() => (document.activeElement.ariaLabel ?? document.activeElement.innerText).trim());

  const library = async (t, options) => {
    const page = await openPage(t, options);
    await page.keyboard.press("o");
    await page.getByRole("dialog", { name: "Course and scenarios" }).waitFor();
    return page;
  };

  test("the doors lead to all scenarios", async (t) => {
    const page = await library(t);
    const door = (name) => page.getByRole("dialog").getByRole("button", { name });
    for (const [name, topic, scenario] of [
      ["Learn Raft", "Snapshots", /^A snapshot for a server that was disconnected/],
      ["Play and break", "Commitment", /^Exercise: the end of Figure 8/],
      ["Problems of real clusters", "Running a cluster", /^A slow disk makes the cluster lose its leader/],
      ["Play and break", "Elections", /^Broken: two votes in one term/],
    ]) {
      await door(new RegExp(`^${name}`)).click();
      await page.locator("details", { has: page.getByRole("button", { name: scenario, includeHidden: true }) }).locator("summary", { hasText: topic }).click();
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
      await page.getByText("All chapters and extras").click();
      await axe(page);
      await button(page, /^1 One server/).click();
      await firstChapter(page).waitFor();
      await axe(page);
    });
  }

  test("no sideways scrolling on a narrow page", async (t) => {
    const page = await library(t, { viewport: { width: 320, height: 700 } });
    const over = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok((await over()) <= 0);
    await button(page, "Start the course").click();
    await firstChapter(page).waitFor();
    assert.ok((await over()) <= 0);
  });
});
