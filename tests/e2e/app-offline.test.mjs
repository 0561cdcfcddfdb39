// The page without a network: it opens, plays and can be installed.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { launch, open } from "./lib/browser.mjs";
import { pagesOf, saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { settled } from "./lib/place.mjs";
import { button, pause, state, until } from "./lib/play.mjs";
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
  saveEvidenceOfFailures(() => pagesOf(browser));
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
    await page.goto(server.url("#tools"));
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

  test("the example lecture notes open, and a page outside the copy leads to the library", async (t) => {
    const { page, close } = await open(browser, server, { ...ALLOW, stored: ["tools"] });
    t.after(close);
    await page.keyboard.press("Escape");
    await controlled(page);
    await page.context().setOffline(true);
    await page.goto(server.url("embed/notes.html"));
    await page.locator("#election iframe").contentFrame().locator(".viewer .picture .server").first().waitFor();

    await page.goto(server.url("a/"));
    await page.getByRole("link", { name: "the library" }).click();
    await page.locator(".library").waitFor();
  });

  test("the first move on the whiteboard is enough to open the drawing again", async (t) => {
    const { page, problems, close } = await open(browser, server, { ...ALLOW, hash: "#board" });
    t.after(close);
    await button(page, "Time out: S1").click();
    await controlled(page);
    await settled(page);
    const { digest } = await state(page);
    await page.context().setOffline(true);
    await page.reload();
    await page.locator("#pile-1-2").waitFor();
    assert.equal((await state(page)).digest, digest);
    await button(page, "Share").click();
    await page.getByRole("dialog", { name: "Share this run" }).waitFor();
    assert.deepEqual(await problems(), []);
  });

  test("the manual opens on a host that redirects to addresses without .html", async (t) => {
    const clean = await servePage({ root: folder, clean: true, policy: null });
    t.after(clean.close);
    const { page, problems, close } = await open(browser, clean, ALLOW);
    t.after(close);
    await page.keyboard.press("Escape");
    await controlled(page);
    const opens = async (path) => {
      await page.goto(clean.url(path));
      await page.getByRole("main").getByRole("heading", { level: 1 }).waitFor();
    };
    await opens("docs/embed.html");
    await page.context().setOffline(true);
    for (const path of ["docs/embed.html", "docs/embed", "docs/"]) await opens(path);
    // This guide was not opened before, so its pictures can only come from the offline copy.
    await opens("docs/whiteboard");
    await page.locator("img").first().evaluate((picture) => picture.decode());
    assert.deepEqual(await problems(), []);
  });

  /** Another file in the place of one, also of its packed copies. */
  function put(name, text) {
    writeFileSync(join(folder, name), text);
    for (const packed of [".br", ".gz"]) rmSync(join(folder, name + packed), { force: true });
  }

  test("a version that is half there is not taken", async (t) => {
    put("model.md", "// of another version\n");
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
    const { errors, data, manifest } = await session.send("Page.getAppManifest");
    assert.deepEqual(errors, []);
    const { name, display, icons, start_url: start } = JSON.parse(data);
    assert.deepEqual([name, display, start], ["Raft Playground", "standalone", "./"]);
    assert.equal(manifest.id, server.url(), "another playground on this site is another app");
    for (const { src, sizes } of icons) {
      const file = readFileSync(join(folder, src));
      assert.equal(`${file.readUInt32BE(16)}x${file.readUInt32BE(20)}`, sizes);
    }
  });
});
