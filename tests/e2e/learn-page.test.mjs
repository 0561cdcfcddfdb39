// The course as one page to read: text and stills without a script, and a still that becomes the live lesson.

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";
import { course } from "./lib/shipped.mjs";

const openPage = pages({ before, after }, { fresh: true });

describe("the course as one page", { skip: DRAFT }, () => {
  for (const [path, first] of [["course/", /^One server, one promise/], ["course/zh-Hans.html", /^一台服务器/]]) {
    test(`${path} has each lesson without a script, and loads at most 150 KB with gzip`, async (t) => {
      const files = [];
      const prepare = (page) => page.on("request", (request) => files.push(request.url().slice(openPage.server.url("").length)));
      const page = await openPage(t, { path, wait: "h1", prepare, viewport: { width: 390, height: 844 }, context: { javaScriptEnabled: false } });
      assert.deepEqual(await page.locator("h2").evaluateAll((all) => all.map(({ id }) => id).filter((id) => id !== "summary")), course().map(({ name }) => name));
      assert.match(await page.locator("#one-server-1 h3").innerText(), first);
      assert.match(await page.locator("#copies-6 svg").textContent(), /S2.*x=1/);
      assert.match(await page.locator("#copies-6 a.still").getAttribute("href"), /#lesson=copies&stop=6$/);
      assert.equal(await page.locator("html").evaluate((html) => html.scrollWidth), 390);
      const sizes = [...files, "course/live-stills.js"].map((file) => join(DIST, file.replace(/\/$/, "/index.html"))).map((file) => (statSync(`${file}.gz`, { throwIfNoEntry: false }) ?? statSync(file)).size);
      const sum = sizes.reduce((a, b) => a + b);
      t.diagnostic(`${sum} bytes`);
      assert.ok(files.length >= 4 && sum <= 150_000, `${sum} bytes in ${files}`);
    });
  }

  test("a pressed still becomes the lesson at its stop", async (t) => {
    // The page brings its own policy, which allows its frames.
    const server = await servePage({ policy: null });
    t.after(() => server.close());
    const page = await openPage(t, { url: server.url("course/"), wait: "h1", reducedMotion: "reduce" });
    await page.locator("#one-leader-1 a.still").click();
    const live = page.frameLocator("iframe");
    await live.getByRole("button", { name: "Cut the network" }).click();
    await live.getByText("The network is cut.").waitFor();
    await page.locator("#one-leader-3 a.still").click();
    await live.getByRole("button", { name: "Repair the network" }).waitFor();
    assert.equal(await page.locator("iframe").count(), 1);
  });

  test("axe is silent on its first lessons, and the library links to it", async (t) => {
    const page = await openPage(t, { path: "course/", wait: "h1", colorScheme: "dark" });
    await page.evaluate(() => document.querySelectorAll("#the-log ~ .stop").forEach((stop) => stop.remove()));
    await axe(page);
    const app = await openPage(t);
    await app.keyboard.press("o");
    assert.equal(await app.getByRole("link", { name: "Read the course as one page" }).getAttribute("href"), "course/");
  });
});
