// A student's browser has an old copy of the page, and gets a link that only the host's new version opens.

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { readModule } from "../../xtask/built-page/server.mjs";
import { pages } from "./lib/browser.mjs";
import { button, state } from "./lib/play.mjs";
import { copyRelease, figureOf, named, versionOf, WITH_WORKER, writeRelease } from "./lib/releases.mjs";
import { DIST, DRAFT, servePage, serveSite } from "./lib/server.mjs";

const OLD = "playground-old";
const NEW_STORY = "wiped-disk";
const NEW_LINK = `#demo=${NEW_STORY}`;
const INVALID_LINK = "#demo=no-such-story";

/** The browser's messages about a host that is down, or whose files have changed. */
const UPSET =
  /404|503|net::ERR_|Failed to fetch|blocked by CORS policy|unknown error occurred when fetching the script/;

const refusal = (page) => page.getByRole("alert").filter({ hasText: "This link could not be opened." });
const offer = (page) => page.getByText("A new version is available.");
const controlled = (page) => page.waitForFunction(() => navigator.serviceWorker.controller);

/** Gives the story another name in the code, so that this release does not know it. */
function forgetStory(folder) {
  const file = join(folder, "playground_bg.wasm");
  const code = Buffer.from(readModule(file)).toString("latin1");
  assert.ok(code.includes(NEW_STORY));
  writeFileSync(file, code.replaceAll(NEW_STORY, "wiped-disc"), "latin1");
}

describe("an old copy", { skip: DRAFT }, () => {
  const openPage = pages({ before, after }, { fresh: true });
  let old;
  let edited;
  let newVersion;
  before(() => {
    old = writeRelease("old", forgetStory);
    edited = copyRelease(DIST);
    const index = join(edited, "index.html");
    writeFileSync(index, readFileSync(index, "utf8").replace("<title>", "<title>CS 101: "));
    newVersion = named(DIST, "playground-");
  });
  after(() => {
    for (const root of [old, edited]) rmSync(root, { recursive: true });
  });

  /**
   * Visits the old release on a plain file server whose files stay in the browser's cache. `network.answer` can take the
   * host's place, and `visit` opens a link in a new document and returns the list of the tab's loads.
   */
  async function afterFirstVisit(t, { hasOfflineCopy }) {
    const network = { answer: null };
    const instead = (request, response) => Boolean(network.answer?.(request, response));
    const host = await servePage({ root: old, plain: true, cached: true, instead });
    t.after(host.close);

    const page = await openPage(t, { ...(hasOfflineCopy && WITH_WORKER), url: host.url("#library"), allow: UPSET });
    await page.locator("html[data-loaded=all]").waitFor({ state: "attached" });
    if (hasOfflineCopy) await controlled(page);

    async function visit(link) {
      await page.goto("about:blank");
      const loads = [];
      page.on("request", (request) => request.isNavigationRequest() && loads.push(request.url()));
      await page.goto(host.url(link), { waitUntil: "commit" });
      return loads;
    }
    return { host, page, network, visit };
  }

  async function expectNewStory(page) {
    await page.locator(`html[data-boot=ready] script[data-folder*=${newVersion}]`).waitFor({ state: "attached" });
    await page.locator(".viewer .picture .server").first().waitFor();
    assert.ok(page.url().includes(NEW_LINK), page.url());
    assert.equal(await refusal(page).count(), 0);
  }

  /** Expects the error of a link. The page answers a command only when it has decided against a reload. */
  async function expectRefusal(page, link, version) {
    await page.locator(`html[data-boot=ready] script[data-folder*=${version}]`).waitFor({ state: "attached" });
    await refusal(page).waitFor();
    await page.waitForLoadState("networkidle");
    await state(page);
    assert.equal(await versionOf(page), version);
    assert.ok(page.url().endsWith(link), page.url());
  }

  const cutOff = (request) => request.socket.destroy();
  const showPage = (status, text) => (_, response) =>
    response.writeHead(status, { "Content-Type": "text/html" }).end(`<h1>${text}</h1>`);

  for (const hasOfflineCopy of [false, true]) {
    const kind = hasOfflineCopy ? "with the offline copy" : "in the browser's cache";

    test(`${kind} goes to the host's version for a new link`, async (t) => {
      const { host, page, visit } = await afterFirstVisit(t, { hasOfflineCopy });
      host.deploy(DIST);
      const loads = await visit(NEW_LINK);
      await expectNewStory(page);
      assert.equal(loads.length, 2, "the old copy came first");
    });

    test(`${kind} shows the error of an invalid link after at most one reload`, async (t) => {
      const { host, page, visit } = await afterFirstVisit(t, { hasOfflineCopy });
      const onSameVersion = await visit(INVALID_LINK);
      await expectRefusal(page, INVALID_LINK, OLD);
      assert.equal(onSameVersion.length, 1);

      host.deploy(DIST);
      const onNewVersion = await visit(INVALID_LINK);
      await expectRefusal(page, INVALID_LINK, newVersion);
      assert.equal(onNewVersion.length, 2);
    });
  }

  test("goes to the host's version for an exam that it cannot read", async (t) => {
    const { host, page, visit } = await afterFirstVisit(t, { hasOfflineCopy: false });
    host.deploy(DIST);
    await visit("#exam=of-a-later-edition");
    await page.locator(`html[data-boot=ready] script[data-folder*=${newVersion}]`).waitFor({ state: "attached" });
    assert.ok(page.url().endsWith("#exam=of-a-later-edition"), page.url());
  });

  test("stays in a tab into which the link is typed, and its offer keeps that link", async (t) => {
    const { host, page } = await afterFirstVisit(t, { hasOfflineCopy: true });
    host.deploy(DIST);
    await page.goto(host.url(NEW_LINK));
    await expectRefusal(page, NEW_LINK, OLD);

    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    await button(page, "Reload for the new version").click();
    await expectNewStory(page);
  });

  test("does not reload once the reader has acted", async (t) => {
    const { host, page, network, visit } = await afterFirstVisit(t, { hasOfflineCopy: true });
    host.deploy(DIST);
    const held = [];
    network.answer = (request, response) => request.url.endsWith("?from-host") && held.push(response);
    const loads = await visit(NEW_LINK);
    await refusal(page).waitFor();
    await page.keyboard.press("Shift");

    network.answer = null;
    assert.notEqual(held.length, 0);
    for (const response of held) response.end(readFileSync(join(DIST, "index.html")));
    await offer(page).waitFor();
    await expectRefusal(page, NEW_LINK, OLD);
    assert.equal(loads.length, 1);
  });

  test("gives way to a version with an edited index.html, and stays for times without a network", async (t) => {
    const { host, page, network, visit } = await afterFirstVisit(t, { hasOfflineCopy: true });
    host.deploy(edited);
    await visit("#demo=figure-8");
    await offer(page).waitFor();
    assert.equal(await versionOf(page), OLD);
    await Promise.all([page.waitForEvent("load"), button(page, "Reload for the new version").click()]);
    assert.equal(await versionOf(page), newVersion);

    const loads = await visit(NEW_LINK);
    await expectNewStory(page);
    assert.equal(loads.length, 1);
    assert.equal(await offer(page).count(), 0);

    for (const answer of [cutOff, showPage(200, "Log in")]) {
      network.answer = answer;
      await visit("#demo=figure-8");
      assert.equal(await versionOf(page), OLD);
    }
  });

  test("keeps its offline copy for an invalid link without a network, and behind a captive portal", async (t) => {
    const { page, network, visit } = await afterFirstVisit(t, { hasOfflineCopy: true });
    for (const answer of [cutOff, showPage(200, "Log in"), showPage(404, "Blocked"), showPage(503, "Down")]) {
      network.answer = answer;
      const loads = await visit(INVALID_LINK);
      await expectRefusal(page, INVALID_LINK, OLD);
      assert.equal(loads.length, 1);
    }

    network.answer = cutOff;
    await visit("#demo=figure-8");
    await page.locator(".viewer .picture .server").first().waitFor();
  });

  test("leads to the page that has replaced the playground", async (t) => {
    const { page, network, visit } = await afterFirstVisit(t, { hasOfflineCopy: true });
    network.answer = showPage(200, "We have moved");
    await visit("#demo=figure-8");
    const [moved] = await Promise.all([page.waitForEvent("popup"), button(page, "Open that page").click()]);
    await moved.getByRole("heading", { name: "We have moved" }).waitFor();
  });

  test("makes its offline copy again after another page has deleted all caches", async (t) => {
    const { page, network, visit } = await afterFirstVisit(t, { hasOfflineCopy: true });
    await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
    await visit("#library");
    await versionOf(page);
    await page.evaluate(async () => {
      while (!(await caches.match("./"))) await new Promise((later) => setTimeout(later, 100));
    });

    await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
    network.answer = cutOff;
    await visit("#demo=figure-8");
    await page.locator(".viewer .picture .server").first().waitFor();
  });

  test("in an embed goes to the host's version, and then answers the commands of the notes", async (t) => {
    const host = await servePage({ root: old, plain: true, cached: true });
    const script = `<script src="${host.url("embed/v1.js")}"></script>`;
    const site = await serveSite({
      "/": `${script}<raft-playground scenario="figure-8"></raft-playground>`,
      "/new": `${script}<raft-playground inline scenario="${NEW_STORY}"></raft-playground>
        <script>var moved = document.querySelector("raft-playground").goToStop(2)</script>`,
    });
    t.after(() => Promise.all([host.close(), site.close()]));
    const allow = new RegExp(`fetched from elsewhere: ${host.origin}`);
    const page = await openPage(t, { url: site.url(), wait: null, allow });
    assert.equal(await versionOf(figureOf(page)), OLD);

    host.deploy(DIST);
    await page.goto(site.url("/new"));
    assert.equal((await page.evaluate(() => globalThis.moved)).stop, 2);
    assert.equal(await versionOf(figureOf(page)), newVersion);
  });

  test("in an embed on the same site passes the offline copy, and leaves an open tab its version", async (t) => {
    const { host, page, network } = await afterFirstVisit(t, { hasOfflineCopy: true });
    const notes = `<script src="${host.url("embed/v1.js")}"></script>
      <raft-playground same-origin="1" scenario="${NEW_STORY}"></raft-playground>`;
    network.answer = (request, response) =>
      request.url === "/notes" && response.writeHead(200, { "Content-Type": "text/html" }).end(notes);
    host.deploy(DIST);

    const other = await page.context().newPage();
    await other.goto(`${host.origin}/notes`);
    await figureOf(other).locator(".viewer .picture .server").first().waitFor();
    assert.equal(await versionOf(figureOf(other)), newVersion);
    assert.equal(await versionOf(page), OLD);
  });
});
