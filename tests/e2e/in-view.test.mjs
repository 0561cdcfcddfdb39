// The law of what a reader sees: after an action, its result and the next control are in view, and so is each server
// that the caption names. No step may scroll, because a reader does not know that there is more.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { frames } from "./lib/frames.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command } from "./lib/play.mjs";
import { readUntil } from "./lib/poll.mjs";
import { outOfView } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const SIZES = [
  { width: 360, height: 640 },
  { width: 390, height: 720 },
  { width: 740, height: 340 },
  { width: 1280, height: 800 },
];

/** An iframe of a blog. */
const LOW_FRAME = { width: 640, height: 400 };

/** The milliseconds in which a result must come into view. */
const PATIENCE = 8_000;

const text = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}`;

const FIRST_ACTIONS = ":is(.menu .items, .first-actions) > button";
const STORY = "#story-says > :first-child, #story-next";
const CHAPTER = "#stop-says > :first-child, .talk-buttons button";
const DIALOG = "dialog[open] :is(h2, [aria-label=Close])";
const SPLIT = `${text("at 0ms timeout S3", "at 270ms partition S1 S3 | S2 S4 S5", "timeout S5", "at 280ms write x=1")}&at=1010ms`;
const LOAD = `${text("set load 200/s", "at 0ms timeout S1")}&at=2s`;
const WRITTEN = text(
  "title Two leaders",
  "about Make two servers leaders at the same time.",
  "goal leader and not one leader within 5s",
  "at 0ms timeout S1",
  'when S1 is leader ask text "Why did S1 win? Name the rule, and say what would have happened without it."',
  'because "Its timer ran out first. Each server votes only once in a term, so nobody else could get a majority. ' +
    "Without that rule, a voter could have helped two candidates, and both would have led the same term. " +
    'Each of them could then have committed another entry at the same index."',
);
const WALLED = text(
  "title Two sides",
  "about Heal the network, and let every server learn who leads. Which of the two writes survives, and why?",
  "goal S1 is down",
  "at 0ms timeout S1",
  "at 100ms partition S1 S2 | S3 S4 S5",
  "write x=1 to S1",
  "at 110ms timeout S5",
  "at 200ms write x=2 to S5",
  "at 300ms stop S1 leads one side, and S5 the other.",
);
const EMBED = "?embed=1";

const click = (selector) => (page) => page.locator(selector).first().click({ scroll: "none" });
const press = (name) => (page) => button(page, name).click({ scroll: "none" });
const key = (name) => (page) => page.keyboard.press(name);

async function writeAnswer(page) {
  await page.locator(".answers textarea").click({ scroll: "none" });
  await page.keyboard.type("Its timer ran out first, so it asked for votes before the others did.");
  await press("Save answer")(page);
}

/** Follows the home page's button until both sides of a wall have a leader. */
async function followTour(page) {
  const timeout = 60_000;
  for (const hasText of ["Continue", "Write", "Crash", "Restart", "Partition"]) {
    await page.locator(".deed-button[aria-disabled=false]", { hasText }).click({ scroll: "none", timeout });
  }
  await page.locator(".says", { hasText: "both lead" }).waitFor({ timeout });
  await command(page, "pause");
}

/** Each journey has the options of its page, what it shows at first, and its actions, each with what it reveals. */
const JOURNEYS = {
  home: [{}, ".deed-button", [click("#server-2"), FIRST_ACTIONS]],
  "home, with a wall": [{}, ".deed-button", [followTour, ".says, .deed-button"]],
  viewer: [
    { hash: "#demo=first-election&stop=1" },
    STORY,
    [click("#story-next"), ".story-question button"],
    [click(".story-question button"), STORY],
    [click("#server-5"), FIRST_ACTIONS],
  ],
  "viewer, with a wall": [
    { hash: "#demo=minority-leader-and-heal&stop=3" },
    "#story-next",
    [click("#story-next"), STORY],
  ],
  sandbox: [
    { hash: SPLIT },
    "#play",
    [click("#server-5"), FIRST_ACTIONS],
    [key("Escape"), "#play"],
    [press("More …"), ".pop > :first-child"],
  ],
  "sandbox, under load": [{ hash: LOAD }, ".why-slow", [click(".why-slow"), "#why-answer > :first-child"]],
  chapter: [
    { hash: "#lesson=one-server&stop=2" },
    CHAPTER,
    [click("#lesson-go-on"), CHAPTER],
    [click(".talk-buttons button"), CHAPTER],
  ],
  "chapter, with five servers": [
    { hash: "#lesson=a-majority&stop=11" },
    CHAPTER,
    [click(".talk-buttons button"), CHAPTER],
  ],
  // The board of a level is a page that scrolls.
  level: [
    { hash: "#level=anyone" },
    ".level-buttons button",
    [press(/^Time out/), "#level-news, .level-buttons button"],
  ],
  exercise: [{ hash: "#demo=two-leaders" }, "#play", [click("#server-3"), FIRST_ACTIONS]],
  "exercise, with a long task": [{ hash: "#demo=observed-crash" }, "#play", [click("#server-3"), FIRST_ACTIONS]],
  "exercise, with a wall": [{ hash: `${WALLED}&at=300ms&in=exercise` }, "#play, #stop-says"],
  "exercise, with a written answer": [
    { hash: `${WRITTEN}&in=exercise` },
    ".answers textarea",
    [writeAnswer, ".stop-card > .primary"],
  ],
  "exercise in the sandbox, with a written answer": [
    { hash: `${WRITTEN}&in=tools` },
    ".answers textarea",
    [writeAnswer, ".stop-card > .primary"],
  ],
  whiteboard: [
    { hash: "#board", wait: ".setup-row >> nth=0" },
    ".setup ~ .board-moves > button",
    [press(/^Go to the moves/), "#server-1 .name"],
    [click("#server-1"), FIRST_ACTIONS],
    [click(".menu button:has-text('Time out')"), ".pile"],
    [click(".pile"), ".message-moves .first"],
  ],
  "whiteboard, with Figure 7": [
    { hash: "#board=figure-7" },
    ".setup ~ .board-moves > button",
    [press(/^Go to the moves/), "#server-1 .name"],
    [click("#server-1"), FIRST_ACTIONS],
    [click(".menu button:has-text('Heartbeat')"), "#board-row-2 .pile"],
    [click(".pile"), ".card-fields dt, .message-moves .first"],
  ],
  dialogs: [
    { hash: "#demo=figure-8&stop=4" },
    "#story-next",
    [key("s"), `${DIALOG}, #share-link`],
    [key("Escape"), "#story-next"],
    [key("?"), DIALOG],
  ],
  "embed of a story": [
    { query: EMBED, hash: "#demo=leader-crash&stop=1" },
    "#story-next",
    [click("#story-next"), "#story-next"],
    [click("#server-2"), FIRST_ACTIONS],
  ],
  "embed of a sandbox": [
    { query: `${EMBED}&controls=sandbox&poster=0`, hash: SPLIT },
    ".main-actions button",
    [click("#server-4"), FIRST_ACTIONS],
  ],
  "embed of a run with a wall": [{ query: `${EMBED}&poster=0`, hash: SPLIT }, "#play, .says"],
  "embed of a trial": [{ query: `${EMBED}&poster=0`, hash: "#trial=batch&at=1s" }, ".trial input"],
  "embed of a chapter": [{ query: EMBED, hash: "#lesson=a-majority&stop=11" }, CHAPTER],
};

/** Returns a selector for the servers that the caption names; nothing while a menu or a card may lie over them. */
const namedServers = (page) =>
  page.evaluate(() => {
    const visible = (selector) => [...document.querySelectorAll(selector)].filter((part) => part.checkVisibility());
    if (visible("dialog[open], .menu, .pop, .card-place > *, .message-card").length > 0) return [];
    const captions = visible(".says, #story-says, #stop-says").map((caption) => caption.textContent);
    return [...captions.join(" ").matchAll(/S(\d+)/g)].map(([, number]) => `#server-${number} .name`);
  });

async function checkInView(page, selector, when) {
  await frames(page);
  // The setup of the whiteboard has no picture.
  if (await page.locator(".picture").isVisible()) await atRest(page);
  const faults = async () => {
    const selectors = [selector, ...new Set(await namedServers(page))];
    return (await Promise.all(selectors.map((part) => outOfView(page, part)))).flat();
  };
  assert.deepEqual(await readUntil(faults, (found) => found.length === 0, PATIENCE), [], when);
}

for (const [turn, [name, [options, first, ...steps]]] of Object.entries(JOURNEYS).entries()) {
  for (const viewport of sample(options.query ? [...SIZES, LOW_FRAME] : SIZES, 2, turn)) {
    test(`in view: ${name}, ${viewport.width}×${viewport.height}`, async (t) => {
      const page = await openPage(t, { ...options, viewport, reducedMotion: "reduce" });
      page.setDefaultTimeout(PATIENCE);
      await checkInView(page, first, "at first");
      for (const [number, [act, revealed]] of steps.entries()) {
        await act(page);
        await checkInView(page, revealed, `after action ${number + 1}`);
      }
    });
  }
}
