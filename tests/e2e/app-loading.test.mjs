// The module has three parts: the first visit, the reader's part, and the tools. Who loads which one, and who waits.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { endOf, hurried, hurry } from "./lib/hurried.mjs";
import { button, command, openLink, paste, state } from "./lib/play.mjs";
import { asLink, randomScenario, SHARE_LINK } from "./lib/random-scenarios.mjs";
import { DIST, DRAFT, serveSite } from "./lib/server.mjs";
import { bestMoves, lessons, shippedScenarios } from "./lib/shipped.mjs";

const LATER = /_(reader|course|game|details|tools)\.wasm$|\/([\w-]+)\.json$/;
const SMALL_FILES = ["course", "game", "details"];
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };
// The limit only ends a test that hangs.
const LONG = { timeout: 1_500_000 };
const { LINKS = 50 } = process.env;
const openPage = pages({ before, after }, { fresh: true });

/**
 * Opens a page. `fetched` has its requests for later parts and scenarios, with "blocking" before those that stop the
 * page. The files in `held` come when `bring` is called, and those in `refused` fail while they are in this set. The
 * tools bring the small files along, so these are listed only if they are `counted`, or if they stop the page.
 */
async function openCounting(t, { held = [], refused = new Set(), counted = [], ...options } = {}) {
  const [fetched, gates] = [[], new Map(held.map((name) => [name, {}]))];
  for (const gate of gates.values()) gate.opened = new Promise((open) => (gate.open = open));
  const answer = async (route) => {
    const [, part, scenario] = LATER.exec(route.request().url());
    const [name, blocks] = [part ?? scenario, route.request().resourceType() === "xhr"];
    if (blocks || counted.includes(name) || !SMALL_FILES.includes(name)) fetched.push(blocks ? `blocking ${name}` : name);
    if (!blocks) await gates.get(name)?.opened;
    await (refused.has(name) ? route.abort() : route.continue());
  };
  const prepare = (page) => Promise.all([page.route(LATER, answer), hurry(page)]);
  const page = await openPage(t, { layout: "start", prepare, ...options });
  if (!held.includes("reader") && !refused.has("reader")) await page.locator("html[data-loaded]").waitFor({ state: "attached" });
  return { page, fetched, bring: (name) => gates.get(name).open() };
}

const loaded = (page, parts) => page.locator(`html[data-loaded=${parts}]`).waitFor({ state: "attached" });
const loading = (page, words = "Loading …") => page.getByRole("status").filter({ hasText: words });
const failure = (page) => page.getByRole("alert").filter({ hasText: "could not be loaded" });
const ofCode = (fetched) => fetched.filter((name) => /^(blocking )?(reader|course|game|details|tools)$/.test(name));

describe("the first part", { skip: DRAFT }, () => {
  for (const [name, options, delay] of [["at a desk", {}, 0], ["on a phone", PHONE, 5], ["with less motion", { reducedMotion: "reduce" }, 1]]) {
    test(`answers the first suggested action by itself, ${name}`, async (t) => {
      const { page, fetched } = await openCounting(t, { ...options, held: ["reader"] });
      await hurried(page, "act", 1, delay);
      await hurried(page, "frames", 100);
      await page.locator(".picture", { hasText: "x=2" }).waitFor();
      assert.deepEqual(fetched, ["reader"]);
      assert.equal(await loading(page).count(), 0);
    });
  }

  test("is followed by the reader's part, and by the tools when the visitor acts", async (t) => {
    const { page, fetched } = await openCounting(t);
    await loaded(page, "reader");
    await page.mouse.move(640, 400, { steps: 5 });
    await page.waitForTimeout(600);
    assert.deepEqual(fetched, ["reader"]);
    await button(page, "Pause").click();
    await loaded(page, "all");
    assert.deepEqual(fetched, ["reader", "tools"]);
  });

  test("holds other inputs back, says so, and repeats them", async (t) => {
    const { page, fetched, bring } = await openCounting(t, { held: ["reader"] });
    await page.locator("#server-2").click();
    await loading(page).waitFor();
    assert.equal(await page.locator(".menu").count(), 0);
    bring("reader");
    await page.locator(".menu", { hasText: "S2" }).waitFor();
    assert.equal(await loading(page).count(), 0);
    assert.ok(!fetched.includes("blocking reader"));
  });

  test("keeps a question that is typed before the search is there", async (t) => {
    const { page, fetched, bring } = await openCounting(t, { held: ["reader", "tools"] });
    await page.getByRole("search").getByRole("combobox").pressSequentially("split");
    bring("reader");
    await loaded(page, "reader");
    await page.keyboard.type(" vote");
    bring("tools");
    await page.getByRole("option", { name: /split vote/i }).first().waitFor();
    assert.equal(await page.getByRole("search").getByRole("combobox").inputValue(), "split vote");
    assert.deepEqual(fetched, ["reader", "tools"]);
  });

  test("keeps the lines of a log that is pasted before the search is there", async (t) => {
    const { page, bring } = await openCounting(t, { held: ["reader"] });
    await page.getByRole("search").getByRole("combobox").focus();
    await paste(page, "S1 became follower at term 5\nS1 became leader at term 6");
    await loading(page).waitFor();
    bring("reader");
    await page.getByRole("option", { name: "Check this log for violations" }).waitFor();
  });

  test("plays on when the reader's part does not come, and tries again", async (t) => {
    const refused = new Set(["reader"]);
    const { page } = await openCounting(t, { refused, allow: /ERR_FAILED/ });
    await page.locator("#server-2").click();
    await failure(page).waitFor();
    await page.evaluate(() => (document.documentElement.style.opacity = 1));
    await axe(page);
    refused.clear();
    await button(failure(page), "Try again").click();
    await page.locator(".menu", { hasText: "S2" }).waitFor();
  });
});

describe("the reader's part", { skip: DRAFT }, () => {
  /** Plays links in two pages at a time. A hurried page becomes slower with each run, so each one plays only some. */
  const playAll = async (t, links) => {
    const work = async () => {
      for (let some = links.splice(0, 20); some.length > 0; some = links.splice(0, 20)) {
        const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, counted: SMALL_FILES });
        let hasTask = false;
        for (const [link, text] of some) {
          hasTask ||= /^goal /m.test(text);
          assert.equal(await hurried(page, "go", link), null, text);
          await hurried(page, "playTo", endOf(text), 4);
          assert.deepEqual(ofCode(fetched).filter((name) => !hasTask || name !== "course"), ["reader"], text);
        }
        await page.close();
      }
    };
    await Promise.all([work(), work()]);
  };

  test("comes with the first part, and with one scenario", async (t) => {
    const ways = [
      [{ hash: SHARE_LINK }, []],
      [{ hash: "#demo=figure-8" }, ["figure-8"]],
      [{ hash: "#lesson=terms" }, ["lesson-terms", "course"]],
      [{ hash: "#lesson=4" }, ["lesson-4", "course"]],
      [{ query: "?embed=1", hash: "#demo=figure-8", layout: "tools" }, ["figure-8"]],
    ];
    for (const [options, scenarios] of ways) {
      const { page, fetched } = await openCounting(t, { ...options, counted: SMALL_FILES });
      await state(page);
      assert.deepEqual(fetched.sort(), [...scenarios, "reader"].sort());
      await page.close();
    }
  });

  test("is all that the sandboxed figure of another site loads", { timeout: 120_000 }, async (t) => {
    const site = await serveSite({ "/": `<script src="${openPage.server.url("embed/v1.js")}"></script><raft-playground scenario="leader-crash"></raft-playground>` });
    t.after(site.close);
    const fetched = [];
    const note = (request) => fetched.push(...(LATER.exec(request.url())?.slice(1).filter(Boolean) ?? []));
    const page = await openPage(t, { url: site.url(), wait: null, prepare: (fresh) => fresh.on("request", note) });
    const figure = page.locator("raft-playground");
    await figure.locator("iframe").contentFrame().getByRole("button", { name: "Play: Leader crash" }).click();
    await figure.evaluate((figure) => figure.seek(2_000_000).then(() => figure.step(5)));
    assert.deepEqual(fetched.sort(), ["leader-crash", "reader"]);
  });

  test("has no scenario", () => {
    const parts = readdirSync(DIST).filter((name) => /_(bg|reader)\.wasm$/.test(name)).map((name) => readFileSync(join(DIST, name)));
    const found = [...shippedScenarios()].filter(([, text]) => parts.some((part) => part.includes(text)));
    assert.deepEqual(found.map(([name]) => name), []);
  });

  test("plays each shipped scenario", LONG, async (t) => {
    await playAll(t, [...shippedScenarios()].map(([name, text]) => [`#demo=${name}`, text]));
  });

  test(`plays ${LINKS} random scenarios that the build has not seen`, LONG, async (t) => {
    await playAll(t, Array.from({ length: Number(LINKS) }, (_, seed) => randomScenario(seed)).map((text, n) => [asLink(text, n), text]));
  });

  test("goes through each lesson", LONG, async (t) => {
    const { page, fetched } = await openCounting(t, { hash: "#lesson=terms", counted: SMALL_FILES });
    for (const name of lessons()) {
      await hurried(page, "go", `#lesson=${name}`);
      await hurried(page, "learn", 0.3);
    }
    assert.deepEqual(ofCode(fetched).sort(), ["course", "reader"]);
  });

  test("needs only the code of the game for any level, in the page and in a figure", LONG, async (t) => {
    for (const query of ["", "?embed=1"]) {
      const { page, fetched } = await openCounting(t, { query, hash: "#level=2", counted: SMALL_FILES });
      for (const [place, [name, moves]] of [...bestMoves()].entries()) {
        for (const [link, presses] of [[`#level=${name}&moves=${moves}`, 4], [`#level=${name}`, 12]]) {
          assert.equal(await hurried(page, "go", link), null);
          await hurried(page, "gamble", 100 + place, presses);
        }
      }
      assert.deepEqual(ofCode(fetched).sort(), ["game", "reader"]);
    }
  });

  test("needs only the code of the game for a level after a link", async (t) => {
    const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, counted: SMALL_FILES });
    await hurried(page, "go", "#level=figure-8");
    await hurried(page, "gamble", 7, 12);
    assert.deepEqual(ofCode(fetched), ["reader", "game"]);
  });

  const loadText = (text) => (page) => page.evaluate((text) => postMessage({ raftPlayground: 1, type: "load", text }, "*"), text);
  const LESSON = "raft 1\ntitle Mine\nshow copies\nat 0ms stop Look here.\n";
  const needs = {
    "the details of a server": ["details", (page) => page.locator("#server-2").click(), ".inspect .facts"],
    "the details of a client": ["details", (page) => page.locator("#client-1").click(), ".inspect .of-client"],
    "a text as it stood in a mail": ["details", loadText("> Raft 1;\n> Servers 7;\n"), "#server-7"],
    "a text with a mistake": ["details", loadText("raft 1\nat 1s crush S1\n"), ".notice:has-text('crush')"],
    "an exercise": ["course", (page) => openLink(page, "#demo=two-leaders"), ".exercise-task > *"],
    "a rule to write": ["course", (page) => openLink(page, "#demo=majority"), "#rule-step input"],
    "an instructor's lesson as a text": ["course", loadText(LESSON), ".talk:has-text('Look here.')"],
    "an instructor's lesson as a link": ["course", (page) => openLink(page, `#text=${encodeURIComponent(LESSON)}`), ".talk:has-text('Look here.')"],
  };
  for (const [name, [file, open, shown]] of Object.entries(needs)) {
    test(`needs one small file for ${name}, and shows the wait`, async (t) => {
      const { page, fetched, bring } = await openCounting(t, { hash: SHARE_LINK, held: [file], counted: SMALL_FILES });
      await open(page);
      await loading(page).waitFor();
      bring(file);
      await page.locator(shown).first().waitFor();
      assert.deepEqual(ofCode(fetched), ["reader", file]);
    });
  }

  test("has the menu of a server, and its actions, while the details load", async (t) => {
    const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, held: ["details"] });
    await page.locator("#server-2").click();
    await page.locator(".menu button", { hasText: "Crash" }).first().click();
    await page.locator("#server-2", { hasText: /down|crashed/ }).waitFor();
    assert.deepEqual(fetched, ["reader"]);
  });

  test("tells an embedding page that a link is wrong, also after a wait for its scenario", async (t) => {
    const { page } = await openCounting(t, { query: "?embed=1" });
    const { ok, error } = await command(page, "load", { link: "#demo=figure-8&servers=3" });
    assert.equal(ok, false);
    assert.match(error, /S[45]/);
  });

  test("lets a figure load a scenario, and keeps the order of its commands", async (t) => {
    const { page, fetched, bring } = await openCounting(t, { query: "?embed=1", held: ["figure-7"] });
    const replies = Promise.all([command(page, "load", { link: "#demo=figure-7" }), command(page, "seek", { t: 50_000 })]);
    await loading(page).waitFor();
    bring("figure-7");
    const [{ value: opened }, { value: later }] = await replies;
    assert.deepEqual([opened.servers.length, opened.t, later.servers.length, later.t], [7, 0, 7, 50_000]);
    assert.deepEqual(fetched, ["reader", "figure-7"]);
  });

  test("keeps its lesson while the next one does not come, and tries again", async (t) => {
    const refused = new Set(["lesson-split-vote"]);
    const { page } = await openCounting(t, { hash: "#lesson=terms", refused, allow: /ERR_FAILED/ });
    await openLink(page, "#lesson=split-vote");
    await failure(page).waitFor();
    assert.match(await page.locator("#lesson-name").innerText(), /^Chapter 8 /);
    refused.clear();
    await button(failure(page), "Try again").click();
    await page.locator("#lesson-name", { hasText: /^Extra 2 / }).waitFor();
  });
});

describe("the tools", { skip: DRAFT }, () => {
  const doors = {
    "a dialog": [(page) => button(page, "Share").click(), "dialog[open]"],
    "a card": [(page) => button(page, "Network …").click(), ".pop"],
    "a panel": [(page) => page.getByRole("tab", { name: "Text" }).click(), "#pane textarea"],
    "a key": [(page) => page.keyboard.press("/"), "#tab-why[aria-selected=true]"],
    "the link of a dialog": [(page) => openLink(page, "#logs=1.1_1_0"), "dialog[open]"],
  };
  for (const [name, [open, shown]] of Object.entries(doors)) {
    test(`come for ${name}, and the page answers meanwhile`, async (t) => {
      const { page, fetched, bring } = await openCounting(t, { hash: SHARE_LINK, held: ["tools"] });
      await open(page);
      await loading(page).waitFor();
      assert.equal((await state(page)).servers.length, 5);
      bring("tools");
      await page.locator(shown).first().waitFor();
      assert.equal(await loading(page).count(), 0);
      assert.deepEqual(fetched, ["reader", "tools"]);
    });
  }

  test("say when they do not come, and try again", async (t) => {
    const refused = new Set(["tools"]);
    const { page } = await openCounting(t, { query: "?embed=1&controls=all", refused, allow: /ERR_FAILED/ });
    await page.keyboard.press("?");
    await button(failure(page), "Dismiss").click();
    await page.keyboard.press("?");
    await failure(page).waitFor();
    refused.clear();
    await button(failure(page), "Try again").click();
    await page.locator("dialog[open]").waitFor();
  });

  test("are waited for in the language of the page", async (t) => {
    const { page } = await openCounting(t, { query: "?lang=zh", held: ["tools"] });
    await page.keyboard.press("?");
    await loading(page, "正在加载").waitFor();
  });

  test("come at once for a reader who has chosen them", async (t) => {
    const { fetched } = await openCounting(t, { layout: "tools", hash: "#demo=figure-8" });
    assert.deepEqual(fetched.sort(), ["reader", "tools"]);
  });

  // The page believes that it has the tools, so its code calls them without asking.
  const claim = (page) => page.evaluate(() => (document.documentElement.dataset.loaded = "all"));

  test("come by a blocking request as the last resort", async (t) => {
    const { page, fetched } = await openCounting(t, { hash: SHARE_LINK });
    await claim(page);
    await page.keyboard.press("?");
    await page.locator("dialog[open]").waitFor();
    assert.deepEqual(fetched, ["reader", ...[...SMALL_FILES, "tools"].map((name) => `blocking ${name}`)]);
  });

  test("stop the page with a message if that request fails", async (t) => {
    const { page } = await openCounting(t, { hash: SHARE_LINK, refused: new Set(["tools"]), allow: /ERR_FAILED|uncaught/ });
    await claim(page);
    await page.keyboard.press("?");
    await button(failure(page), "Try again").waitFor();
    assert.equal(await page.locator("html").getAttribute("data-boot"), "stopped");
  });
});
