// A second version replaces the first one on a host, under open tabs and cached embeds.

import assert from "node:assert/strict";
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { RAFT } from "./lib/mistakes.mjs";
import { settled } from "./lib/place.mjs";
import { button, playFigure, state, until } from "./lib/play.mjs";
import { run, write } from "./lib/program.mjs";
import { figureOf, GONE, named, versionOf, WITH_WORKER, writeRelease } from "./lib/releases.mjs";
import { DIST, DRAFT, servePage, serveSite } from "./lib/server.mjs";

const SECOND = "playground-second";
const CRASH = "#demo=leader-crash&at=300ms";
const BROKEN = `#text=${encodeURIComponent("raft 1\nrule may-vote-for = true\n")}&at=10ms`;

/** Presses a button that reloads, and expects the same moment in the second version. */
async function update(page, words = "Reload for the new version") {
  const { t, digest } = await state(page);
  await Promise.all([page.waitForEvent("load"), button(page, words).click()]);
  assert.equal(await versionOf(page), SECOND);
  await until(page, "the same moment", (now) => now.t === t && now.digest === digest);
}

describe("a deploy", { skip: DRAFT }, () => {
  const openPage = pages({ before, after }, { fresh: true });
  let second;
  before(() => {
    // Its simulator throws, so a page of the first version fails if it gets it.
    second = writeRelease("second", (folder) =>
      appendFileSync(join(folder, "simulator/simulator.js"), 'throw new Error("the second simulator");'),
    );
  });
  after(() => rmSync(second, { recursive: true }));

  /** Serves the release with caching, and another site with a page for each of three embeds. */
  async function publish(t, options) {
    const host = await servePage({ cached: true, ...options });
    // Only an embed without an origin depends on CORS headers.
    const permission = options?.plain ? 'same-origin="0"' : "";
    const embed = (run) =>
      `<script src="${host.url("embed/v1.js")}"></script><raft-playground ${run} ${permission}></raft-playground>`;
    const site = await serveSite({
      "/": embed('scenario="leader-crash"'),
      "/other": embed('scenario="figure-7"'),
      "/lesson": embed(`link="#text=${encodeURIComponent("raft 1\nshow copies\nat 0ms stop Look here.\npress Go\n")}"`),
    });
    t.after(() => Promise.all([host.close(), site.close()]));
    const allow = new RegExp(`${GONE.source}|fetched from elsewhere: ${host.origin}`);
    const openEmbed = () => openPage(t, { url: site.url(), wait: null, allow });
    return { host, site, openEmbed };
  }

  test("leaves two open tabs their version until each reloads, and a cached embed plays", async (t) => {
    const { host, site, openEmbed } = await publish(t);
    const reader = await openEmbed();
    const first = await versionOf(figureOf(reader));
    const one = await openPage(t, { ...WITH_WORKER, url: host.url() });
    one.context().setDefaultTimeout(60_000);
    await button(one, "Write x=2").click();
    await button(one, "Pause").click();
    await one.waitForFunction(() => navigator.serviceWorker.controller);
    const other = await one.context().newPage();
    await other.goto(host.url(BROKEN));

    host.deploy(second);
    await one.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    for (const tab of [one, other]) await tab.getByText("A new version is available.").waitFor();
    assert.equal(await versionOf(one), first);
    await update(one);

    // From here on, only the service worker has the first version. This tab has not loaded its workers yet.
    await (await other.context().newCDPSession(other)).send("Network.clearBrowserCache");
    await other.keyboard.press("!");
    await button(other, "Search for a violation").click();
    await button(other, "Open it").waitFor();
    await button(other, "All rules on").click();
    await write(other, RAFT);
    await run(other);
    assert.equal(await versionOf(other), first);
    await other.goto(host.url(CRASH));
    await until(other, "the linked moment", (now) => now.t === 300_000);
    await update(other);

    await reader.goto(site.url("/other"));
    await figureOf(reader).locator("#server-7").waitFor();
    await playFigure(reader);
    assert.equal(await versionOf(figureOf(reader)), SECOND);
  });

  for (const plain of [false, true]) {
    test(`reloads an embed of which only the HTML is cached, ${plain ? "without" : "with"} CORS headers`, async (t) => {
      const asked = [];
      const missing = (path) => asked.push(path) && /(playground|packed)-(?!second)/.test(path);
      const { host, site, openEmbed } = await publish(t, { plain, missing });
      const reader = await openEmbed();
      // While a reload cannot help, the attempts end with a message.
      await figureOf(reader).getByText("The playground did not start").waitFor();
      host.deploy(second);
      asked.length = 0;
      await reader.goto(site.url("/other"));
      await figureOf(reader).locator("#server-7").waitFor();
      assert.equal(await versionOf(figureOf(reader)), SECOND);
      assert.ok(asked.join().includes(named(DIST, "playground-")), "the first attempt came from the cache");
    });
  }

  test("reloads a cached embed that finds out late which chunk it lacks", async (t) => {
    const { host, site, openEmbed } = await publish(t);
    const reader = await openEmbed();
    await versionOf(figureOf(reader));
    host.deploy(second);
    await reader.goto(site.url("/lesson"));
    await figureOf(reader).locator("#stop-says", { hasText: "Look here." }).waitFor();
    assert.equal(await versionOf(figureOf(reader)), SECOND);
  });

  test("makes a used tab without an offline copy ask before it reloads, and keeps its run", async (t) => {
    const { host } = await publish(t);
    const page = await openPage(t, { url: host.url(CRASH), allow: GONE });
    // The first click starts the download of the tools, so the deploy must come before it.
    host.deploy(second);
    await button(page, "Crash leader").click();
    await settled(page);
    await button(page, "Share").click();
    await update(page, "Reload the page");
  });

  test("is offered to a tab whose first service worker is already the new one", async (t) => {
    const { host } = await publish(t);
    const page = await openPage(t, { ...WITH_WORKER, url: host.url("#board") });
    host.deploy(second);
    await button(page, "Time out: S1").click();
    await page.getByText("A new version is available.").waitFor({ timeout: 60_000 });
    await update(page);
  });
});
