// The chunks of a release: who loads which one, and who waits.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { readModule } from "../../xtask/built-page/server.mjs";
import { axe, pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { endOf, hurried, hurry } from "./lib/hurried.mjs";
import { button, command, openLink, openSettings, openTab, state } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { DIST, DRAFT, serveSite } from "./lib/server.mjs";
import { bestMoves, lessons, SHARE_LINK, shippedScenarios } from "./lib/shipped.mjs";

const LATER = /split_(sandbox|course|game|board|details|diagrams|menu|tools)\.wasm$|\/([\w-]+)\.json$/;
const SANDBOX = `${SHARE_LINK}&in=tools`;
/** The story of the library from which that link comes. Its file tells which of the link's texts it has supplied. */
const SHARED = "leader-crash";
const SMALL_FILES = ["sandbox", "course", "game", "board", "details", "diagrams", "menu"];
// The limit only ends a test that hangs.
const LONG = { timeout: 1_500_000 };
const openPage = pages({ before, after }, { fresh: true });

/**
 * Opens a page. `fetched` has its requests for chunks and scenarios. The files in `held` come when `bring` is called, and
 * those in `refused` fail while they are in this set. The tools bring the small chunks along, so these are listed only
 * if they are `counted`.
 */
async function openCounting(t, { held = [], refused = new Set(), counted = [], atStart = () => {}, ...options } = {}) {
  const [fetched, gates] = [[], new Map(held.map((name) => [name, {}]))];
  for (const gate of gates.values()) gate.opened = new Promise((open) => (gate.open = open));
  const answer = async (route) => {
    const [, part, scenario] = LATER.exec(route.request().url());
    const name = part ?? scenario;
    if (counted.includes(name) || !SMALL_FILES.includes(name)) fetched.push(name);
    await gates.get(name)?.opened;
    await (refused.has(name) ? route.abort() : route.continue());
  };
  const prepare = (page) => Promise.all([page.route(LATER, answer), hurry(page), page.addInitScript(atStart)]);
  const page = await openPage(t, { prepare, ...options });
  return { page, fetched, bring: (name) => gates.get(name).open() };
}

const loading = (page, words = "Loading …") => page.getByRole("status").filter({ hasText: words });
const failure = (page) => page.getByRole("alert").filter({ hasText: "could not be loaded" });
const hasLoad = (text) => /\bset load \d/.test(text);
const ofCode = (fetched) => fetched.filter((name) => /^(course|game|board|details|tools)$/.test(name));

describe("the first chunk", { skip: DRAFT }, () => {
  test("is all that the home page loads, until the visitor acts", async (t) => {
    const { page, fetched } = await openCounting(t, { counted: SMALL_FILES });
    await page.locator("#purpose").hover();
    await page.waitForLoadState("networkidle");
    assert.deepEqual(fetched, []);
    await button(page, "Pause").click();
    await page.locator("html[data-loaded=all]").waitFor({ state: "attached" });
    assert.deepEqual(fetched.sort(), ["board", "course", "details", "diagrams", "game", "menu", "sandbox", "tools"]);
  });

  test("comes with the scenario or chunk of the URL", async (t) => {
    const ways = [
      [{ hash: SHARE_LINK }, [SHARED]],
      [{ hash: "#demo=figure-8" }, ["figure-8"]],
      [{ hash: "#lesson=terms" }, ["course"]],
      [{ hash: "#lesson=4" }, ["course"]],
      [{ query: "?embed=1", hash: "#demo=figure-8", stored: ["tools"] }, ["figure-8"]],
    ];
    for (const [options, scenarios] of ways) {
      const { page, fetched } = await openCounting(t, { ...options, counted: SMALL_FILES });
      await state(page);
      assert.deepEqual(fetched.sort(), scenarios);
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
    await figure.locator("iframe").contentFrame().getByRole("button", { name: "Start →" }).click();
    assert.deepEqual(fetched, ["leader-crash"]);
    // These commands leave the story.
    await figure.evaluate((figure) => figure.seek(2_000_000).then(() => figure.step(5)));
    await figure.locator("iframe").contentFrame().locator(".halt").waitFor();
    assert.deepEqual(fetched, ["leader-crash", "sandbox"]);
  });

  test("marks an exercise whose link opens already solved, once the grader arrives", async (t) => {
    const [solution] = readFileSync(new URL("../exercises/two-leaders.txt", import.meta.url), "utf8").split("\n");
    const hash = `${solution}&at=465ms&of=two-leaders&in=tools`;
    const { page, bring } = await openCounting(t, { hash, held: ["course"], reducedMotion: "reduce" });
    const isMarked = () => localStorage["raft-playground.done"]?.includes("two-leaders") ?? false;
    const { t: time, playing } = await state(page);
    assert.deepEqual([time, playing, await page.evaluate(isMarked)], [465_000, false, false]);

    bring("course");
    await page.waitForFunction(isMarked);
  });

  test("has no scenario", () => {
    const first = Buffer.from(readModule(join(DIST, readdirSync(DIST).find((name) => name.startsWith("playground-")), "playground_bg.wasm")));
    assert.ok(first.includes("leader-crash"), "the texts of the module are readable");
    const found = [...shippedScenarios()].filter(([, text]) => first.includes(text));
    assert.deepEqual(found.map(([name]) => name), []);
  });

  // The splitter cannot miss a function, so a sample is enough. The native tests play all scenarios.
  test("plays shipped scenarios by itself", LONG, async (t) => {
    const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, counted: SMALL_FILES });
    const plain = [...shippedScenarios()].filter(([, text]) => !/^goal /m.test(text) && !hasLoad(text));
    for (const [name, text] of sample(plain, 10)) {
      assert.equal(await hurried(page, "go", `#demo=${name}`), null, name);
      await hurried(page, "read");
      await hurried(page, "playTo", endOf(text), 4);
      // Playing on leads to the sandbox, which fetches its cards.
      assert.deepEqual(ofCode(fetched).filter((file) => file !== "details"), [], name);
    }
  });

  test("tells a story with load by itself, and then needs only the charts for its sandbox", LONG, async (t) => {
    const stories = [...shippedScenarios()].filter(([, text]) => hasLoad(text));
    assert.ok(stories.length > 0);
    for (const [name, text] of sample(stories, 2)) {
      const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, counted: SMALL_FILES });
      assert.equal(await hurried(page, "go", `#demo=${name}`), null, name);
      await hurried(page, "read");
      assert.deepEqual(fetched, [SHARED, name]);
      const details = page.waitForRequest(/split_details/);
      await hurried(page, "playTo", endOf(text), 4);
      await (await details).response();
      assert.deepEqual(ofCode(fetched), ["details"], name);
      await page.close();
    }
  });

  // learn-chapters.test.mjs checks the chunks of all lessons, without the motion between their stops.
  test("plays lessons with only the code of the course", LONG, async (t) => {
    const { page, fetched } = await openCounting(t, { hash: "#lesson=terms", counted: SMALL_FILES });
    for (const name of sample(lessons(), 10)) {
      await hurried(page, "go", `#lesson=${name}`);
      await hurried(page, "learn", 0.3);
    }
    assert.deepEqual(ofCode(fetched).sort(), ["course"]);
  });

  test("needs only the code of the game for any level, in the page and in a figure", LONG, async (t) => {
    for (const [half, query] of ["", "?embed=1"].entries()) {
      const { page, fetched } = await openCounting(t, { query, hash: "#level=2", counted: SMALL_FILES });
      for (const [place, [name, moves]] of [...bestMoves()].filter((_, index) => index % 2 === half).entries()) {
        for (const [link, presses] of [[`#level=${name}&moves=${moves}`, 4], [`#level=${name}`, 12]]) {
          assert.equal(await hurried(page, "go", link), null);
          await hurried(page, "gamble", 100 + place, presses);
        }
      }
      assert.deepEqual(ofCode(fetched).sort(), ["game"]);
    }
  });

  test("needs only the code of the game for a level after a link", async (t) => {
    const { page, fetched } = await openCounting(t, { hash: SHARE_LINK, counted: SMALL_FILES });
    await hurried(page, "go", "#level=figure-8");
    await hurried(page, "gamble", 7, 12);
    assert.deepEqual(ofCode(fetched), ["game"]);
  });

  const loadText = (text) => (page) => page.evaluate((text) => postMessage({ raftPlayground: 1, type: "load", text }, "*"), text);
  const LESSON = "raft 1\ntitle Mine\nshow copies\nat 0ms stop Look here.\npress Go\n";
  const needs = {
    "the whiteboard": ["board", (page) => page.getByRole("switch", { name: "By hand" }).click(), ".whiteboard .server-moves"],
    "the details of a server": ["details", (page) => page.locator("#server-2").click(), ".main-variables"],
    "the card of a message": ["details", (page) => command(page, "seek", { t: 0 }).then(() => page.keyboard.type("nm")), ".message-card"],
    "the details of a client": ["details", (page) => page.keyboard.press("0"), ".client-actions"],
    "a question": ["details", (page) => page.keyboard.press("/"), ".facts-of"],
    "a text as it stood in a mail": ["details", loadText("> Raft 1;\n> Servers 7;\n"), "#server-7"],
    "a text with a mistake": ["details", loadText("raft 1\nat 1s crush S1\n"), ".notice:has-text('crush')"],
    "an exercise": ["course", (page) => openLink(page, "#demo=two-leaders"), ".exercise-task > *"],
    "a rule to write": ["course", (page) => openLink(page, "#demo=majority"), "#rule-step input"],
    "an instructor's lesson as a text": ["course", loadText(LESSON), "#lesson:has-text('Look here.')"],
    "an instructor's lesson as a link": ["course", (page) => openLink(page, `#text=${encodeURIComponent(LESSON)}`), "#lesson:has-text('Look here.')"],
  };
  for (const [name, [file, open, shown]] of Object.entries(needs)) {
    test(`needs one small file for ${name}, and shows the wait`, async (t) => {
      const { page, fetched, bring } = await openCounting(t, { hash: SANDBOX, held: [file], counted: SMALL_FILES });
      await open(page);
      await loading(page).waitFor();
      bring(file);
      await page.locator(shown).first().waitFor();
      // The sandbox fetches its cards by itself.
      assert.deepEqual(new Set(ofCode(fetched)), new Set(["details", file]));
    });
  }

  for (const [place, hash] of Object.entries({ "the sandbox": SANDBOX, "a story": `${SHARE_LINK}&stop=1` })) {
    test(`has the actions of a server in ${place} while the details load`, async (t) => {
      const { page, fetched } = await openCounting(t, { hash, held: ["details"] });
      await page.locator("#server-2").click();
      await page.locator(".server-actions button", { hasText: "Crash" }).first().click();
      await page.locator("#server-2", { hasText: /down|crashed/ }).waitFor();
      assert.deepEqual(fetched, [SHARED]);
    });
  }

  test("moves the focus into a server's menu once that has loaded", async (t) => {
    const { page, bring } = await openCounting(t, { query: "?embed=1&poster=0", hash: "#sandbox&at=1s", held: ["menu"] });
    await page.locator("#server-2").click({ button: "right" });
    await loading(page).waitFor();
    bring("menu");
    await page.locator(".menu .first:focus").waitFor();
  });

  test("keeps a chapter's caption on a phone until the card has loaded", async (t) => {
    const viewport = { width: 390, height: 844 };
    const { page, bring } = await openCounting(t, { hash: "#lesson=old-leader&stop=3", held: ["details"], viewport });
    await page.locator("#server-3").press("Enter");
    await loading(page).waitFor();
    assert.ok(await page.locator("#stop-says").isVisible());
    assert.equal(await page.locator(".card-place").count(), 0);
    bring("details");
    await page.locator(".inspect-card[aria-label=S3]:focus").waitFor();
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
    assert.deepEqual(fetched, ["figure-7"]);
  });

  test("keeps its run while a scenario does not come, and tries again", async (t) => {
    const refused = new Set(["figure-7"]);
    const { page } = await openCounting(t, { hash: SHARE_LINK, refused, allow: /ERR_FAILED/ });
    await openLink(page, "#demo=figure-7");
    await failure(page).waitFor();
    assert.equal(await page.locator(".picture .server").count(), 5);
    refused.clear();
    await button(failure(page), "Try again").click();
    await page.locator("#server-7").waitFor();
  });
});

describe("the sandbox's chunk", { skip: DRAFT }, () => {
  const STORY = { hash: "#demo=leader-crash&stop=1" };
  const EMBED = { query: "?embed=1", hash: STORY.hash };
  const experiment = (page) => page.locator(".experiment").click();
  const focusOf = (page) => page.evaluate(() => document.activeElement.id);

  test("comes beside the first one if the URL opens the sandbox, and otherwise not", async (t) => {
    const embed = (options) => ({ query: `?embed=1${options}`, hash: "#demo=leader-crash" });
    const sandboxes = ["#tools", SANDBOX, "#demo=leader-crash&at=1s"].map((hash) => ({ hash }));
    sandboxes.push({ query: "?embed=1" }, ...["&view=all", "&view=ring,time", "&controls=play", "&caption=0", "&exam=1", "&like=raftscope"].map(embed));
    const stories = [STORY, ...["", "&view=rows,legend", "&view=roles", "&inline=1&controls=0&caption=0", "&readonly=1"].map(embed)];

    for (const options of [...sandboxes, ...stories]) {
      const urls = [];
      const note = (request) => urls.push(request.url());
      const count = (pattern) => urls.filter((url) => pattern.test(url)).length;
      // The page cannot ask for anything before its module is there. The chunk's shared files come first.
      const holdModule = async (route) => {
        if (sandboxes.includes(options)) await poll("a request for a shared file", () => count(/chunk_\d+\.wasm$/));
        await route.continue();
      };
      const prepare = (page) => page.on("request", note).route(/_bg\.wasm$/, holdModule);
      const page = await openPage(t, { ...options, prepare });
      await state(page);
      const layout = await page.locator(".app").getAttribute("data-layout");
      assert.deepEqual([layout, count(/split_sandbox/)], sandboxes.includes(options) ? ["tools", 1] : ["story", 0], JSON.stringify(options));
      await page.close();
    }
  });

  test("is not loaded while the sandbox stands in for a story that is late", async (t) => {
    const fetched = [];
    const prepare = async (page) => {
      page.on("request", (request) => fetched.push(...(LATER.exec(request.url())?.slice(1).filter(Boolean) ?? [])));
      await page.route("**/own.raft", async (route) => {
        await page.locator(".late-part").waitFor({ state: "attached" });
        await route.fulfill({ body: "raft 1\nat 1ms note A.\nat 2ms note B.\n" });
      });
    };
    const page = await openPage(t, { hash: "#src=own.raft", prepare });
    await page.locator("#story-next").waitFor();
    assert.deepEqual(fetched, []);
  });

  const signs = {
    "the pointer rests on the way there": (page) => page.locator(".experiment").hover(),
    "the reader opens the actions of a server": (page) => page.locator("#server-2").click(),
  };
  for (const [name, act] of Object.entries(signs)) {
    test(`is fetched ahead once ${name}`, async (t) => {
      const { page } = await openCounting(t, STORY);
      await Promise.all([page.waitForRequest(/split_sandbox/), act(page)]);
      assert.equal(await page.locator(".app").getAttribute("data-layout"), "story");
    });
  }

  test("is fetched ahead once the pointer rests on the home page's action", async (t) => {
    const { page } = await openCounting(t);
    await Promise.all([page.waitForRequest(/split_sandbox/), page.locator(".deed-button").hover()]);
  });

  const goBack = (page) => page.evaluate(() => {
    history.replaceState(null, "", "#tools&at=1s");
    history.pushState(null, "", "#demo=leader-crash");
    history.back();
  });
  const entries = {
    "the home page": [{}, (page) => page.locator(".way-on").nth(3).click(), "#scrub"],
    "a story": [STORY, experiment, "#scrub"],
    "a lesson": [{ hash: "#lesson=old-leader&stop=3" }, (page) => page.locator(".with-tools").click(), "#scrub"],
    "an exercise": [{ hash: "#demo=two-leaders" }, (page) => button(page, "All tools").click(), "#scrub"],
    "the whiteboard": [{ hash: "#board" }, (page) => page.getByRole("switch", { name: "By hand" }).click(), "#scrub"],
    "the key of the diagram": [{}, (page) => page.keyboard.press("y"), "#st-hand[d]"],
    "the key of a presentation": [{}, (page) => page.keyboard.press(";"), "#scrub"],
    "Back": [STORY, goBack, "#scrub"],
    "a link to a moment": [STORY, (page) => openLink(page, `${SHARE_LINK}&at=1s`), "#scrub"],
    "an embed's command": [EMBED, (page) => command(page, "seek", { t: 1_000_000 }), ".halt"],
  };
  for (const [name, [options, enter, shown]] of Object.entries(entries)) {
    test(`leaves the picture usable while it is late after ${name}`, async (t) => {
      const { page, bring } = await openCounting(t, { ...options, held: ["sandbox"] });
      await enter(page);
      await page.locator(".late-part").waitFor({ state: "attached" });
      await loading(page).waitFor();

      await command(page, "pause");
      await page.locator("#play").press("Space");
      await button(page, "Pause").press("Space");
      await page.locator("#server-2").focus();
      const { digest } = await state(page);

      bring("sandbox");
      await page.locator(shown).waitFor({ state: "attached" });
      assert.equal(await loading(page).count(), 0);
      assert.deepEqual([await focusOf(page), (await state(page)).digest], ["server-2", digest]);
    });
  }

  test("shows a paused run, and what the user has opened meanwhile", async (t) => {
    const { page, bring } = await openCounting(t, { ...STORY, held: ["sandbox"], stored: ["panel"] });
    await experiment(page);
    await page.locator("#server-2").press("Enter");
    await loading(page).waitFor();
    bring("sandbox");
    await page.locator(".side .inspect-card[aria-label=S2]:focus").waitFor();
    await page.locator("#scrub[aria-valuenow]").waitFor();
    await openTab(page, "Events");
    await page.locator("#pane li").first().waitFor();
  });

  test("opens the card of a key that was pressed meanwhile", async (t) => {
    const { page, bring } = await openCounting(t, { ...STORY, held: ["sandbox"] });
    await experiment(page);
    await page.keyboard.press("x");
    await loading(page).waitFor();
    bring("sandbox");
    await page.locator(".pop").waitFor();
  });

  test("says when it does not come, and offers another attempt even after Dismiss", async (t) => {
    for (const [options, enter] of [[STORY, experiment], [EMBED, entries["an embed's command"][1]]]) {
      const refused = new Set(["sandbox"]);
      const { page } = await openCounting(t, { ...options, refused, allow: /ERR_FAILED/ });
      await enter(page);
      await button(failure(page), "Dismiss").click();
      assert.equal(await page.locator(".picture .server").count(), 5);
      await axe(page);

      await button(page.locator(".late-part"), "Try again").click();
      await failure(page).waitFor();
      refused.clear();
      await button(failure(page), "Try again").click();
      await page.locator(".caption-place, .halt").waitFor();
    }
  });

  function noteHeights() {
    globalThis.heights = [];
    addEventListener("message", ({ data }) => data?.type === "resize" && heights.push(data.height));
  }

  test("delays the height of an embed, so that the text under it moves only once", async (t) => {
    const link = `#text=${encodeURIComponent("raft 1\nservers 3\n")}`;
    const site = await serveSite({ "/": `<script src="${openPage.server.url("embed/v1.js")}"></script><raft-playground link="${link}"></raft-playground>` });
    t.after(site.close);
    const { page, bring } = await openCounting(t, { url: site.url(), wait: null, held: ["sandbox"], atStart: noteHeights });
    await loading(page.frameLocator("iframe")).waitFor();
    assert.deepEqual(await page.evaluate(() => heights), []);
    bring("sandbox");
    await page.waitForFunction(() => heights.length > 0);
  });
});

describe("the tools", { skip: DRAFT }, () => {
  const doors = {
    "a dialog": [(page) => button(page, "Share").click(), "dialog[open]"],
    "a card": [(page) => button(page, "Partition …").click(), ".pop"],
    "the settings": [(page) => openSettings(page), ".settings-panel"],
    "a panel": [(page) => openTab(page, "Text"), "#pane textarea"],
    "a key": [(page) => page.keyboard.press("!"), "#tab-rules[aria-selected=true]"],
    "a search for steps": [(page) => page.keyboard.type("2/").then(() => button(page, "What would it take?").click()), ".why-take p"],
    "the link of a dialog": [(page) => openLink(page, "#exam=2.mixed.easy.4.1"), "dialog[open]"],
  };
  for (const [name, [open, shown]] of Object.entries(doors)) {
    test(`come for ${name}, and the page answers meanwhile`, async (t) => {
      const { page, fetched, bring } = await openCounting(t, { hash: SANDBOX, held: ["tools"] });
      await open(page);
      await loading(page).waitFor();
      assert.equal((await state(page)).servers.length, 5);
      bring("tools");
      await page.locator(shown).first().waitFor();
      assert.equal(await loading(page).count(), 0);
      assert.deepEqual(fetched, [SHARED, "tools"]);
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
    const { fetched } = await openCounting(t, { stored: ["tools"], hash: "#demo=figure-8" });
    assert.deepEqual(fetched.sort(), ["tools"]);
  });
});
