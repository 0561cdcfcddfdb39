// A random walk through all places. After each step, a fresh load of the URL in another browser shows the same, and Back,
// Forward and a reload show what their entry showed. `STEPS=1000 SEED=7` takes another walk.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { count } from "./lib/effort.mjs";
import { eventually, fragment, place, settled } from "./lib/place.mjs";
import { command, openLink } from "./lib/play.mjs";

const openPage = pages({ before, after });

const STEPS = Number(process.env.STEPS ?? count({ quick: 20, thorough: 58 }));
const SEED = Number(process.env.SEED ?? 1);

const LINKS = [
  "#home",
  "#demo=double-vote&stop=2",
  "#demo=leader-crash&at=300ms",
  "#demo=figure-8&event=40",
  "#demo=figure-8",
  "#demo=even-votes",
  "#demo=majority",
  "#lesson=who-may-lead&stop=3",
  "#level=anyone&moves=w11",
  "#text=raft%201%0Aservers%203&seed=5",
  "#logs=1.1.2_1.1_1",
  "#play",
  "#practice",
  "#library=snapshots",
];

/** The groups of controls. A step chooses a group that is on the screen, and then one of its controls. */
const CONTROLS = [
  ".way-on",
  ".way-home, .talk-head > .icon",
  ".way-back",
  ".chooser",
  ".topics a, .top > .icon",
  ".library main a[href^='#'], .courses button",
  ".with-tools, button:text-is('All tools')",
  ".talk-buttons button, #lesson .story-back, .doubt button",
  ".deed-button, button.fault",
  "[id^=board-row] button, .level-buttons button",
  ".lesson-head button",
  ".story-back, #story-next, .stop-list button",
  ".experiment, .read-story, .ways-onward > :not(h2)",
];
const IN_DIALOG = [".dialog-head button", ".doors button", ".course .primary, .course li button"];

/** Returns a function that picks from a list, the same way for the same seed. */
function picker(seed) {
  let last = seed;
  return (list) => {
    last = (Math.imul(last, 1664525) + 1013904223) >>> 0;
    return list[Math.floor((last / 2 ** 32) * list.length)];
  };
}

/** Returns what two pages with the same URL must agree on. */
async function seen(page) {
  const { layout, name, dialog, t, digest } = await place(page);
  const texts = await page.evaluate(() => {
    const parts = document.querySelectorAll("#stop-says, #story-count, #level-count b, .way-back, #rule-answer");
    return [document.title, ...[...parts].map((part) => part.value ?? part.textContent)];
  });
  // These URLs name a dialog, and not the moment of the run behind it.
  if (dialog && !/^#(s1|s2|demo|lesson|level)/.test(new URL(page.url()).hash)) return { dialog, title: texts[0] };
  // The URL of the library does not name the run behind it either.
  if (layout === "library") return { layout, name, texts };
  return { layout, name, dialog, t, digest, texts };
}

/** Takes a step and returns its description, or nothing if the chosen step is not possible here. */
async function takeStep(page, pick) {
  const { layout, dialog, t } = await place(page);
  const isFree = !dialog && (await page.locator("#lesson").count()) === 0 && !["level", "library"].includes(layout);
  const kind = pick([
    ...Array(30).fill("click"),
    ..."back back forward forward reload link key key seek rule rule ask".split(" "),
  ]);
  if (kind === "click") {
    const controls = page
      .locator(pick(dialog ? IN_DIALOG : CONTROLS))
      .and(page.locator(":visible:not(:disabled, [aria-disabled=true])"));
    const control = pick(await controls.all());
    const name = await control?.evaluate((element) => element.ariaLabel ?? element.textContent);
    // A card may cover the control.
    await control?.dispatchEvent("click");
    return control && `click "${name.slice(0, 50)}"`;
  }
  if (kind === "back" || kind === "forward") {
    if (!(await page.evaluate((kind) => (kind === "back" ? navigation.canGoBack : navigation.canGoForward), kind)))
      return;
    await (kind === "back" ? page.goBack() : page.goForward());
    return kind;
  }
  if (kind === "reload") return page.reload().then(() => kind);
  if (kind === "link") return openLink(page, pick(LINKS));
  if (kind === "key" && !dialog) {
    const key = pick(["w", "c", "ArrowRight", "ArrowRight", "ArrowLeft", "End", "n"]);
    await page.evaluate(() => document.activeElement.blur());
    return page.keyboard.press(key).then(() => `key ${key}`);
  }
  if (kind === "seek" && isFree) {
    const to = pick([t >> 1, t + 7_001, t + 300_000]);
    return command(page, "seek", { t: to }).then(() => `seek ${to}`);
  }
  const field = page.locator(kind === "rule" ? "#rule-answer" : "#question");
  if (["rule", "ask"].includes(kind) && !dialog && (await field.isVisible())) {
    await field.fill(
      pick(kind === "rule" ? ["voters / 2 +", "", "a && (b)"] : ["what is a term", "figure 8", "slow disk"]),
    );
    if (kind === "ask") await field.press("Enter");
    return kind;
  }
}

test(`${STEPS} random steps with seed ${SEED}: the URL always reopens the screen`, {
  timeout: STEPS * 30_000,
}, async (t) => {
  // With reduced motion, no run plays by itself.
  const options = { reducedMotion: "reduce" };
  const page = await openPage(t, options);
  const other = await openPage(t, options);
  const pick = picker(SEED);
  const steps = [];
  const entries = new Map();
  const places = new Set();
  while (steps.length < STEPS) {
    // Chance alone would miss some places in a short walk, so each hundred steps begin with a tour.
    const next = LINKS[((steps.length % 100) - 3) / 4];
    const step = await (next ? openLink(page, next) : takeStep(page, pick));
    if (!step) continue;
    await settled(page);
    await command(page, "pause");
    const url = await fragment(page);
    steps.push(`${steps.length + 1}. ${step} → ${url}`);
    const shown = await seen(page);
    const check = (found, what) => {
      const both = [shown, found].map((value) => JSON.stringify(value));
      assert.deepEqual(found, shown, [what, ...both, ...steps.slice(-12)].join("\n"));
    };
    const entry = await page.evaluate(() => navigation.currentEntry.key);
    if (["back", "forward", "reload"].includes(step) && entries.has(entry))
      check(entries.get(entry), "the entry has changed");
    entries.set(entry, shown);
    places.add(shown.dialog || shown.layout);

    await other.goto("about:blank");
    await other.goto(openPage.server.url(url));
    await settled(other);
    check(await eventually(() => seen(other), shown), "a fresh tab differs");
  }
  t.diagnostic(`places: ${[...places].join(", ")}`);
});
