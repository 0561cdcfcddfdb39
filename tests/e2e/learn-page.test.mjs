// The course as one page to read: text and stills without a script, and a still that becomes the live lesson.

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";
import { course } from "./lib/shipped.mjs";

const openPage = pages({ before, after }, { fresh: true });

/** The picture of the passage that tells a stop. */
const still = (page, stop) => page.locator(`.passage:has(#${stop}) a.still`);

const namesOfPart = (index) => course().filter(({ part }) => part === index).map(({ name }) => name);

describe("the course as one page", { skip: DRAFT }, () => {
  for (const [path, first] of [["course/", /^Raft exists to keep one promise/], ["course/zh-Hans.html", /^Raft 的存在/]]) {
    test(`${path} has each lesson without a script, and loads at most 150 KB with gzip`, async (t) => {
      const files = [];
      const prepare = (page) => page.on("request", (request) => files.push(request.url().slice(openPage.server.url("").length)));
      const page = await openPage(t, { path, wait: "h1", prepare, viewport: { width: 390, height: 844 }, context: { javaScriptEnabled: false } });
      assert.deepEqual(await page.locator("h2").evaluateAll((all) => all.map(({ id }) => id).filter((id) => id !== "summary")), namesOfPart(0));
      assert.match(await page.locator("p:has(#one-server-1)").innerText(), first);
      assert.match(await still(page, "copies-6").textContent(), /S2.*x=1/);
      assert.match(await still(page, "copies-6").getAttribute("href"), /#lesson=copies&stop=6$/);
      // Each of the 144 stops keeps its anchor, and each of the 16 wrong rules is an aside.
      const anchors = await page.locator("p > span[id]").evaluateAll((all) => all.map(({ id }) => id));
      assert.deepEqual([anchors.length, new Set(anchors).size, await page.locator(".wrong-rule").count()], [144, 144, 16]);
      if (path.includes("zh")) assert.deepEqual((await page.locator(".passage p").allInnerTexts()).filter((text) => /[a-z]+ [a-z]+ [a-z]+/.test(text)), []);
      assert.equal(await page.locator("html").evaluate((html) => html.scrollWidth), 390);
      const sizes = [...files, "course/live-stills.js"].map((file) => join(DIST, file.replace(/\/$/, "/index.html"))).map((file) => (statSync(`${file}.gz`, { throwIfNoEntry: false }) ?? statSync(file)).size);
      const sum = sizes.reduce((a, b) => a + b);
      t.diagnostic(`${sum} bytes`);
      assert.ok(files.length >= 4 && sum <= 150_000, `${sum} bytes in ${files}`);
    });
  }

  for (const [path, title, priced] of [["course/", "Raft in production", /^Works, at a price/], ["course/zh-Hans.html", "生产环境中的 Raft", /^可行，但有代价/]]) {
    test(`${path} leads to part two, which tells trade-offs from mistakes`, async (t) => {
      const page = await openPage(t, { path, wait: "h1", viewport: { width: 390, height: 844 } });
      await page.getByRole("link", { name: title }).last().click();
      await page.getByRole("heading", { name: title, level: 1 }).waitFor();
      await page.waitForLoadState();
      assert.deepEqual(await page.locator("h2").evaluateAll((all) => all.map(({ id }) => id)), [...namesOfPart(1), "summary"]);
      assert.deepEqual([await page.locator(".wrong-rule").count(), await page.locator(".wrong-rule", { hasText: priced }).count()], [11, 6]);
      if (path.includes("zh")) assert.deepEqual((await page.locator(".passage p").allInnerTexts()).filter((text) => /[a-z]+ [a-z]+ [a-z]+/.test(text)), []);
      assert.equal(await page.locator("html").evaluate((html) => html.scrollWidth), 390);
    });
  }

  test("the essay is at most 35 screens long", async (t) => {
    const page = await openPage(t, { path: "course/", wait: "h1", viewport: { width: 1280, height: 800 } });
    const screens = await page.evaluate(() => document.documentElement.scrollHeight / innerHeight);
    t.diagnostic(`${screens} screens`);
    assert.ok(screens > 10 && screens <= 35, `${screens} screens`);
  });

  test("a pressed still becomes the lesson at its stop", async (t) => {
    // The page brings its own policy, which allows its frames.
    const server = await servePage({ policy: null });
    t.after(() => server.close());
    const page = await openPage(t, { url: server.url("course/"), wait: "h1", reducedMotion: "reduce" });
    await still(page, "one-leader-6").click();
    await page.frameLocator("iframe").getByRole("button", { name: "Next chapter" }).waitFor();
    await still(page, "one-leader-1").click();
    const live = page.frameLocator("iframe");
    await live.getByRole("button", { name: "Heal the network" }).click();
    await live.getByText("The walls are gone.").waitFor();
    assert.equal(await page.locator("iframe").count(), 1);
  });

  test("axe is silent on its first lessons, and the library links to it", async (t) => {
    const page = await openPage(t, { path: "course/", wait: "h1", colorScheme: "dark" });
    await page.evaluate(() => document.querySelectorAll("#the-log ~ .passage").forEach((stop) => stop.remove()));
    await axe(page);
    const app = await openPage(t, { hash: "#library=course" });
    assert.equal(await app.getByRole("link", { name: "Read the course as one page" }).getAttribute("href"), "course/");
  });
});
