// The page without a network: it opens, plays, updates and can be installed.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { launch, open } from "./lib/browser.mjs";
import { button, pause, state, step, until } from "./lib/play.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";

describe("without a network", { skip: DRAFT }, () => {
  let browser;
  let folder;
  let server;
  before(async () => {
    // A folder of its own, for a new version to be put there.
    folder = mkdtempSync(join(tmpdir(), "playground-"));
    cpSync(DIST, folder, { recursive: true });
    [browser, server] = await Promise.all([launch(), servePage({ root: folder })]);
  });
  after(async () => {
    await browser?.close();
    await server?.close();
    if (folder) rmSync(folder, { recursive: true });
  });

  const ALLOW = { context: { serviceWorkers: "allow" } };
  const ready = (page) => page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  const controlled = (page) => page.waitForFunction(() => navigator.serviceWorker.controller !== null);

  test("the page opens and plays, scenarios, searches and films included", async (t) => {
    const { page, problems, close } = await open(browser, server, { ...ALLOW, stored: ["tools"] });
    t.after(close);
    await page.keyboard.press("Escape");
    await controlled(page);
    await page.context().setOffline(true);
    await page.goto("about:blank");
    await page.goto(server.url("?lang=zh#demo=figure-8"));
    await ready(page);
    await page.getByRole("button", { name: "分享" }).waitFor();
    await page.goto("about:blank");
    await page.goto(server.url());
    await ready(page);
    await until(page, "time runs", (now) => now.t > 300_000);
    await button(page, /^Crash (the )?leader/).click();
    await pause(page);
    await button(page, "Share").click();
    await page.getByRole("combobox", { name: "Other formats" }).selectOption({ label: "servers at the end, as SVG" });
    await button(page, "Create a PNG").click();
    await page.getByRole("link", { name: "Save the PNG" }).waitFor();
    assert.deepEqual(await problems(), []);
  });

  test("reference pages open on a host that redirects to addresses without .html", async (t) => {
    const clean = await servePage({ root: folder, clean: true });
    t.after(clean.close);
    const { page, problems, close } = await open(browser, clean, ALLOW);
    t.after(close);
    await page.keyboard.press("Escape");
    await controlled(page);
    const opens = async (path) => {
      await page.goto(clean.url(path));
      await page.getByRole("heading", { level: 1 }).waitFor();
    };
    await opens("docs/embed.html");
    await page.context().setOffline(true);
    for (const path of ["docs/embed.html", "docs/embed", "docs/"]) await opens(path);
    assert.deepEqual(await problems(), []);
  });

  /** Another file in the place of one, also of its packed copies. */
  function put(name, text) {
    writeFileSync(join(folder, name), text);
    for (const packed of [".br", ".gz"]) rmSync(join(folder, name + packed), { force: true });
  }

  test("a new version waits until the reader wants it, and the run stays", async (t) => {
    const { page, problems, close } = await open(browser, server, { ...ALLOW, stored: ["tools"] });
    t.after(close);
    await page.keyboard.press("Escape");
    await controlled(page);
    await pause(page);
    await step(page, 40);
    const here = await state(page);
    // Another version is put up: one file and its checksum differ.
    put("sw.js", readFileSync(join(folder, "sw.js"), "utf8").replace(/VERSION = "/, 'VERSION = "next-'));
    await page.evaluate(() => navigator.serviceWorker.getRegistration().then((registration) => registration.update()));
    await page.getByText("A new version is available.").waitFor();
    assert.equal((await state(page)).digest, here.digest, "what runs goes on");
    await Promise.all([page.waitForEvent("load"), button(page, "Reload for the new version").click()]);
    await ready(page);
    const now = await until(page, "the same moment", (now) => now.digest === here.digest);
    assert.equal(now.t, here.t);
    const names = await page.evaluate(() => caches.keys());
    assert.ok(names.some((name) => / next-/.test(name)), names.join());
    assert.deepEqual(await problems(), []);
  });

  test("a version that is half there is not taken", async (t) => {
    put("film.js", "// of another version\n");
    const { page, close } = await open(browser, server, ALLOW);
    t.after(close);
    await page.keyboard.press("Escape");
    // As the page does it; what is asked for twice is tried once, or once more.
    await page.evaluate(async () => {
      const { installing: worker } = await navigator.serviceWorker.register("sw.js", { updateViaCache: "none" });
      if (worker === null || worker.state === "redundant") return;
      await new Promise((over) => worker.addEventListener("statechange", () => worker.state === "redundant" && over()));
    });
    const gone = async () =>
      (await navigator.serviceWorker.getRegistration()) === undefined && (await caches.keys()).length === 0;
    await page.waitForFunction(gone);
    await until(page, "the page plays all the same", (now) => now.t > 0);
  });

  test("it can be installed", async (t) => {
    const { page, close } = await open(browser, server);
    t.after(close);
    const session = await page.context().newCDPSession(page);
    const { errors, data } = await session.send("Page.getAppManifest");
    assert.deepEqual(errors, []);
    const { name, display, icons, start_url: start } = JSON.parse(data);
    assert.deepEqual([name, display, start], ["Raft Playground", "standalone", "./"]);
    for (const { src, sizes } of icons) {
      const file = readFileSync(join(folder, src));
      assert.equal(`${file.readUInt32BE(16)}x${file.readUInt32BE(20)}`, sizes);
    }
  });
});
