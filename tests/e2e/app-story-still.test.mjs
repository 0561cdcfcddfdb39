// The still of a library story, which a link or an embed shows until the first chunk has arrived.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, open, pages } from "./lib/browser.mjs";
import { holdModule } from "./lib/held-module.mjs";
import { iframe, WITHOUT_ORIGIN } from "./lib/notes.mjs";
import { atRest } from "./lib/picture.mjs";
import { button } from "./lib/play.mjs";
import { DIST, DRAFT, servePage, serveSite } from "./lib/server.mjs";
import { embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after }, { fresh: true });
const PHONE = { width: 390, height: 844 };

/** Runs in the page, and collects the different layouts that it draws from now on. */
function watchLayouts() {
  const parts = "header :is(h1, a, button), .picture .face, .introduction p, #story-next";
  const describePart = (part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return `${part.textContent} ${[x, y, width, height].map(Math.round)}`;
  };
  globalThis.layouts = new Set();
  const look = () => globalThis.layouts.add([...document.querySelectorAll(parts)].map(describePart).sort().join("\n"));
  // A new observer reports at the end of the frame, just before it is painted.
  const eachFrame = () => {
    new ResizeObserver((_, observer) => {
      observer.disconnect();
      look();
    }).observe(document.documentElement);
    requestAnimationFrame(eachFrame);
  };
  look();
  eachFrame();
}

/** Expects the same layout in each frame, from the still to the running page. */
async function checkNoJump(view, arrive) {
  await view.locator(".boot-still #server-1").waitFor();
  await atRest(view);
  await view.evaluate(watchLayouts);
  await arrive(view);
  await view.locator(".boot-still").waitFor({ state: "detached" });
  await atRest(view);
  const [ofStill, ...others] = await view.evaluate(() => [...globalThis.layouts]);
  for (const layout of others) assert.equal(layout, ofStill);
}

const atFirstStop = (view) => view.locator("#story-count", { hasText: /^1 of/ }).waitFor();

describe("the still of a story", { skip: DRAFT }, () => {
  let server;
  /** The link and the embed codes that *Share* writes for Figure 8. */
  const shared = {};
  before(async () => {
    server = await servePage({ stills: true, unpacked: true });
    const { page, close } = await open(openPage.browser, server, { hash: "#demo=figure-8" });
    await button(page, "Share").click();
    shared.link = await page.locator("#share-link").inputValue();
    for (const form of ["Iframe", "Component"]) shared[form] = await embedCode(page, form);
    await close();
  });
  after(() => server.close());

  async function openHeld(t, url, options = {}) {
    const { prepare, arrive } = holdModule();
    return { page: await openPage(t, { url, wait: null, prepare, ...options }), arrive };
  }

  async function openNotes(t, code, width, allow = /fetched from elsewhere/) {
    const site = await serveSite({ "/": `<!doctype html><title>Notes</title><main style="width:${width}px">${code}` });
    t.after(site.close);
    // A held script that the frame requests early would keep the page from its `load` event.
    const { page, arrive } = await openHeld(t, site.url(), { allow, waitUntil: "domcontentloaded" });
    const frame = await (await page.locator("iframe").elementHandle()).contentFrame();
    await frame.locator(".boot-still").waitFor();
    return { frame, arrive };
  }

  test("has the title, introduction and picture of a library link, and nothing jumps", async (t) => {
    const { page, arrive } = await openHeld(t, server.url("#demo=figure-8"), { colorScheme: "dark" });
    await page.getByRole("heading", { name: /^Figure 8/ }).waitFor();
    await page.getByText("Is an entry committed once a majority stores it?").waitFor();
    await axe(page);
    await checkNoJump(page, arrive);
  });

  test("stands in for the link of Share on a phone", async (t) => {
    const { page, arrive } = await openHeld(t, shared.link, { viewport: PHONE });
    await checkNoJump(page, arrive);
  });

  for (const [form, width, height] of [
    ["Iframe", 640, 588],
    ["Component", 640, 600],
    ["Component", 358, 600],
  ]) {
    test(`stands in for the embed of Share: ${form}, ${width} px`, async (t) => {
      const { frame, arrive } = await openNotes(t, shared[form], width);
      await frame.waitForFunction((height) => innerHeight === height, height);
      await checkNoJump(frame, arrive);
    });
  }

  test("keeps an early Start, in a frame without an origin on a host without CORS headers", async (t) => {
    const host = await servePage({ stills: true, plain: true });
    t.after(host.close);
    const code = iframe(host.url("?embed=1#demo=pre-vote"), WITHOUT_ORIGIN);
    const { frame, arrive } = await openNotes(t, code, 640, /fetched from elsewhere|CORS policy|ERR_FAILED/);
    await button(frame, "Start →").click();
    await arrive(frame);
    await atFirstStop(frame);
  });

  test("shows the cover of the loaded page, and keeps an early click on it", async (t) => {
    const { page, arrive } = await openHeld(t, server.url("#demo=leader-crash"), { reducedMotion: "reduce" });
    const servers = () => page.locator(".picture .server").allTextContents();
    await page.locator(".boot-still .story-cover").click();
    const ofStill = await servers();
    await arrive(page);
    await atFirstStop(page);
    await button(page, "← Back").click();
    await button(page, "Start →").waitFor();
    assert.deepEqual(await servers(), ofStill);
  });

  test("keeps an early arrow key, but not a press on the disabled Back", async (t) => {
    const { page, arrive } = await openHeld(t, server.url("#demo=figure-8"), { reducedMotion: "reduce" });
    await page.locator(".boot-still").waitFor();
    await page.keyboard.press("ArrowRight");
    await button(page, "← Back").click({ force: true });
    await arrive(page);
    await atFirstStop(page);
  });

  test("is not even requested for another moment, run, language or look", async (t) => {
    const { page } = await openHeld(t, server.url("#library"));
    const requested = [];
    page.on("request", (request) => request.url().includes("/stills/") && requested.push(page.url()));
    for (const rest of [
      "#demo=figure-8&stop=2",
      "#demo=figure-8&seed=7",
      "#demo=two-leaders",
      "?lang=zh#demo=figure-8",
      "?theme=projector#demo=figure-8",
      "#demo=figure-8&stop=0",
      "?embed=1&poster=0#demo=figure-8",
      "?embed=1&exam=1#demo=figure-8",
    ]) {
      await page.goto("about:blank");
      await page.goto(server.url(rest));
      await page.locator(".boot-progress").waitFor();
    }
    assert.deepEqual(requested, []);
  });

  test("is neither in the offline copy nor in the one-file page", () => {
    for (const file of ["sw.js", "raft-playground.html"]) {
      assert.ok(!readFileSync(join(DIST, file), "utf8").includes("/stills/"), file);
    }
  });
});
