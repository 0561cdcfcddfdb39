// A browser for the tests, and pages in it that tell on themselves: what lands on the console as
// an error, what is thrown and not caught, and what is fetched from elsewhere fails the test.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

import { launch, open as openBuilt } from "../../../xtask/built-page/browser.mjs";
import { pagesOf, saveEvidence, saveEvidenceOfFailures } from "./evidence.mjs";
import { command } from "./play.mjs";
import { watchFocus } from "./screen-faults.mjs";
import { servePage } from "./server.mjs";

export { launch };

/** The choices that a visitor can have made before, each with its key and value in the storage. */
const CHOICES = {
  // The visitor uses the sandbox, so all chunks load at the start. Without a `hash`, the test begins there.
  tools: ["layout", "tools"],
  // The side panel is open, also in a window under 1,200 px.
  panel: ["panel", "open"],
  diagram: ["diagram", "open"],
};

/**
 * One browser and one server for all tests of a file. Call it once at the top, with `node:test`'s
 * hooks, and open pages with the function it returns:
 *
 *     const openPage = pages({ before, after });
 *     test("…", async (t) => { const page = await openPage(t, { hash: "#demo=figure-8" }); … });
 *
 * A page that one test is done with is emptied and given to the next: a new one takes both cores of a
 * small machine for a second. Where a first visit is what is tested, `pages(…, { fresh: true })`
 * forbids that.
 *
 * Options of `openPage`:
 * - `viewport`, `colorScheme` ("light" | "dark"), `reducedMotion` ("reduce");
 * - where: `path` and `query` below the server's prefix, and `hash`;
 * - `wait`: the selector that says the page is there, `null` for none;
 * - `paused`: pauses a run that the test does not watch, because drawing it keeps a processor busy;
 * - `allow`: a pattern of problems that this test provokes;
 * - `stored`: the names of `CHOICES` from an earlier visit. Without them, the visitor is new;
 * and, for a page that is nobody else's before and after,
 * - `fresh`: where more of the browser is changed than what a site stores;
 * - `url`, a whole address; `touch`; `context`: more options of playwright's `newContext`;
 * - `prepare(page)`: called before the page is loaded.
 */
export function pages({ before, after }, { fresh = false } = {}) {
  let browser;
  let server;
  // A page keeps the script that stores its choices, so only a test with the same choices can take it over.
  const spares = {};
  before(async () => {
    // The tests of browsers, hosts and the offline copy have their own servers, which send the files as they are.
    [browser, server] = await Promise.all([launch(), servePage({ unpacked: true })]);
  });
  after(async () => {
    await browser?.close();
    await server?.close();
  });
  saveEvidenceOfFailures(() => pagesOf(browser));
  const openPage = async (t, options = {}) => {
    const shares = !fresh && Object.keys(options).every((name) => SHARED.includes(name));
    const choices = String(options.stored ?? []);
    spares[choices] ??= [];
    const spare = spares[choices];
    const opened = await open(browser, server, options, shares ? spare.pop() : null);
    t.after(async () => {
      const found = await opened.problems();
      if (found.length > 0 && !t.error) await saveEvidence(t, [opened.page]);
      if (shares && (await isEmptied(opened.tab, server.origin))) spare.push(opened.tab);
      else await opened.close();
      assert.deepEqual(found, [], "the page had problems");
    });
    return opened.page;
  };
  // Known only once the hooks have run.
  return Object.defineProperties(openPage, {
    server: { get: () => server },
    browser: { get: () => browser },
  });
}

/** The options with which a test can take over the page of another one. */
const SHARED = ["viewport", "colorScheme", "reducedMotion", "path", "query", "hash", "wait", "paused", "allow", "stored"];

/** Leaves a page as if nobody had been there; false where that cannot be said. */
async function isEmptied({ page, context }, origin) {
  if (page.isClosed()) return false;
  try {
    page.removeAllListeners();
    await page.goto("about:blank", { timeout: 5_000 });
    await Promise.all(context.pages().map((other) => other !== page && other.close()));
    const tools = await context.newCDPSession(page);
    await tools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
    await tools.detach();
    await context.clearPermissions();
    await page.mouse.move(0, 0);
    return true;
  } catch {
    return false;
  }
}

/** Opens a page, or the `given` one anew, and collects its problems; `pages` does the rest for tests. */
export async function open(browser, server, { touch = false, stored = [], paused = false, ...options } = {}, given = null) {
  const { hash = stored.includes("tools") ? "#tools" : "" } = options;
  const prepare = async (page) => {
    // A page that is taken over still has these scripts.
    for (const name of given ? [] : stored) await page.context().addInitScript(store, CHOICES[name] ?? assert.fail(`unknown choice "${name}"`));
    if (!given) await page.context().addInitScript(watchFocus);
    await options.prepare?.(page);
  };
  const opened = await openBuilt(browser, server, { ...options, hash, prepare, context: { hasTouch: touch, ...options.context } }, given);
  if (paused) await command(opened.page, "pause");
  return opened;
}

/** Stores what a reader has chosen before, where the page may store anything. */
function store([key, value]) {
  try {
    localStorage[`raft-playground.${key}`] ??= value;
  } catch {
    // A sandboxed frame has no storage.
  }
}

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/**
 * Fails on anything that axe finds, with targets of at least 24 px asked for, too. `frame` may be
 * a page or a frame. axe is put in by the debugger, which no policy of the page keeps out.
 */
export async function axe(frame, options = {}) {
  if (await frame.evaluate(() => !window.axe)) await frame.evaluate(AXE);
  // An element that is still fading in has too little contrast.
  await frame.evaluate(() => {
    const ends = (animation) => animation.effect?.getComputedTiming().endTime !== Infinity;
    return Promise.all(document.getAnimations().filter(ends).map((animation) => animation.finished.catch(() => {})));
  });
  const violations = await frame.evaluate(async (given) => {
    const { violations: found } = await window.axe.run(document, {
      resultTypes: ["violations"],
      ...given,
      rules: { "target-size": { enabled: true }, ...given.rules },
    });
    return found.map(({ id, help, nodes }) => ({
      id,
      help,
      nodes: nodes.map(({ target, failureSummary }) => `${target.join(" ")}: ${failureSummary}`),
    }));
  }, options);
  assert.deepEqual(violations, [], "axe has nothing to say");
}
