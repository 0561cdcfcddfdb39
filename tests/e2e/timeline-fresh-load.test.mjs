// The page shows a run, and not the way to it: after any actions, steps back, branches, Undo and reloads, it looks like a
// fresh load of its link. `WALKS=100` takes more random walks, and `WALK=7` only the walk of one seed.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { count } from "./lib/effort.mjs";
import { frames } from "./lib/frames.mjs";
import { changed, NO_EMPTY_ENTRY } from "./lib/mistakes.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, openTab, state, until } from "./lib/play.mjs";
import { run as runProgram, write } from "./lib/program.mjs";
import { shown } from "./lib/shown.mjs";
import { turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

/** The comparisons in a walk. Each one has another view. */
const ROUNDS = 4;

/** The runs. A link keeps no wording, so they are written as the page writes them: without comments and defaults. */
const RUNS = [
  ["servers 3", "at 0ms timeout S1", "at 100ms write x=1"],
  ["servers 4", "set fsync 2ms", "at 250ms write x=1", "at 380ms crash leader", "at 450ms set latency 20ms"],
  // The last step is impossible, and the first action of the reader replaces it.
  ["servers 3", "set loss 10%", "at 0ms timeout S2", "at 120ms write x=1", "at 200ms restart S1"],
];

const DRAWN_STORY = readFileSync(new URL("../stories/drawn.raft", import.meta.url), "utf8").replace(/^#.*/gm, "");
const PROGRAM = changed(NO_EMPTY_ENTRY);

const textLink = (text) => `#text=${encodeURIComponent(text)}`;
const linkWithSeed = ([servers, ...rest], seed) => textLink(["raft 1", servers, `seed ${seed}`, ...rest, ""].join("\n"));

/**
 * The starts of the walks, which take turns. `link` gets the seed, and `begin` leads from that link to the start. A text
 * that `hasOwnLayout` is formatted before a comparison.
 */
const STARTS = [
  ...RUNS.map((lines) => ({ name: "a sandbox", link: (seed) => linkWithSeed(lines, seed) })),
  { name: "a story of the library", link: () => "#demo=leader-crash", hasOwnLayout: true },
  {
    name: "a drawn story",
    link: () => textLink(DRAWN_STORY),
    hasOwnLayout: true,
    // The switch to Auto plays a copy of the story.
    frame: "board",
    begin: (page) => turn(page, false),
  },
  { name: "an exercise", link: () => "#demo=two-leaders", hasOwnLayout: true },
  {
    name: "the finding of a search",
    link: (seed) => linkWithSeed(["servers 3", "bug double-vote"], seed),
    async begin(page) {
      await openTab(page, "Rules");
      await button(page, "Search for a violation").click();
      await button(page, "Open it").click({ timeout: 90_000 });
    },
  },
  { name: "a program", link: (seed) => linkWithSeed(RUNS[0], seed), begin: startProgram },
];

const { WALK, WALKS = count({ quick: 1, thorough: STARTS.length }) } = process.env;
const SEEDS = WALK ? [Number(WALK)] : Array.from({ length: Number(WALKS) }, (_, n) => n);

/** Returns a function that gives the same whole numbers below a limit for the same seed (mulberry32). */
function dice(seed) {
  return (limit) => {
    seed = (seed + 0x6d2b79f5) | 0;
    let mixed = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % limit;
  };
}

// ---- Using the page ------------------------------------------------------------------------------------

// Keys and clicks are plain events, because the pointer and the focus would highlight what is under them.

/** Presses keys, and lets the page follow each of them. */
const keys = (page, ...all) =>
  page.evaluate(async (all) => {
    for (const key of all) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
      await new Promise((next) => setTimeout(next));
    }
  }, all);

/** Clicks one of the elements of a selector. Returns false if there is none. */
const click = (page, selector, n = 0) =>
  page.evaluate(
    ([selector, n]) => {
      const all = document.querySelectorAll(selector);
      all[n % all.length]?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
      return all.length > 0;
    },
    [selector, n],
  );

/** Writes into a field. */
const fill = (field, value) =>
  field.evaluate((field, value) => {
    field.value = value;
    for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, { bubbles: true }));
  }, value);

/** Waits for the timers that complete the story and run an edited text. They end before this one, on any machine. */
const timers = (page) => page.evaluate(() => new Promise((later) => setTimeout(later, 260)));

const seek = (page, t) => command(page, "seek", { t });

/** Lets the program play the open run, and waits for its first answers. */
async function startProgram(page) {
  await write(page, PROGRAM);
  await runProgram(page);
  await command(page, "pause");
}

/** Returns all that Undo, Redo and a reload must bring back, except for the moment. */
const wholeRun = async (page) => ({
  link: (await linkOf(page)).split("&").filter((part) => !/^(at|event|digest)=/.test(part)),
  branches: await page.locator("#open-branches").allTextContents(),
});

/** Makes a detour, after which the run and its moment are the same. Returns false if there is no way out. */
async function leaveAndReturn(page, detour) {
  const { t, digest } = await state(page);
  const before = await wholeRun(page);
  if ((await detour()) === false) return false;
  await until(page, `the moment at ${t}us`, (now) => now.t === t && now.digest === digest);
  assert.deepEqual(await wholeRun(page), before);
  return true;
}

const undo = (page) => click(page, "#undo[aria-disabled=false]");
const redo = (page) => page.locator("body").dispatchEvent("keydown", { key: "y", ctrlKey: true });

/** Lets all events of the present time happen. The known part of a run then ends at a time, which a link can name. */
const finishInstant = async (page) => seek(page, (await state(page)).t);

/** Steps back until the time is earlier than `t`. Returns the number of steps. */
async function leaveTime(page, t) {
  let steps = 0;
  while ((await state(page)).t === t && (await command(page, "step", { n: -1 })).value > 0) steps += 1;
  return steps;
}

/** Returns the present moment, and leaves it. `later` is the number of events of its time that have not happened. */
async function leaveMoment(page) {
  const { t, digest } = await state(page);
  const happened = await leaveTime(page, t);
  await seek(page, t);
  return { t, digest, later: (await leaveTime(page, t)) - happened };
}

async function goToMoment(page, { t, digest, later }) {
  await seek(page, t);
  if (later > 0) await command(page, "step", { n: -later });
  assert.equal((await state(page)).digest, digest, "the link leads to the same state");
}

/** Returns the fragment of the share link. */
async function linkOf(page) {
  await keys(page, "s");
  const link = await page.locator("#share-link").inputValue();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  return new URL(link).hash;
}

// ---- Views and moves -----------------------------------------------------------------------------------

/** What is open while the reader moves: the keys that open it, and then the elements to click. */
const VIEWS = [
  { name: "the story" },
  { name: "a link", keys: [","] },
  { name: "the rules", keys: ["2"], clicks: ["#tab-rules"], move: "switch a rule" },
  { name: "the card of a server", clicks: ["#server-1"] },
  { name: "all events", keys: ["1"], clicks: ["#tab-story", ".panel-tools > .space ~ [aria-pressed=false]"] },
  { name: "the metrics", keys: ["3"], clicks: ["#tab-metrics"] },
  { name: "the text", clicks: ["#tab-text"], move: "edit the text" },
  { name: "the network settings", clicks: ["#tab-settings"], move: "change a setting" },
  { name: "a client", keys: ["0"] },
  { name: "the story and a server's knowledge", keys: ["2", "b"], clicks: ["#tab-story"] },
  { name: "a server and the safety of entries", keys: ["1", "g"] },
  { name: "the protocol settings", clicks: ["#tab-settings", ".settings-panel > .fold-button:nth-of-type(2)"], move: "change a setting" },
  { name: "the cluster's card", clicks: ["#tab-inspect"] },
  // An answer is about the moment of its question, so the reader asks again.
  { name: "a question", keys: ["/"], last: ["Escape", "/"] },
];

async function open(page, view) {
  await click(page, ".lens-head .icon");
  await keys(page, ...Array(5).fill("Escape"));
  await click(page, ".settings-panel > .fold-button[aria-expanded=true]");
  await click(page, "#tab-story");
  await click(page, ".panel-tools > .space ~ [aria-pressed=true]");
  await keys(page, ...(view.keys ?? []));
  for (const selector of view.clicks ?? []) assert.ok(await click(page, selector), selector);
}

async function act(page, ...pressed) {
  await keys(page, ...pressed);
  await finishInstant(page);
}

const anyAction = (roll) => "wwccptie"[roll(8)];

/** The moves. Each one returns what it has done, in words. */
const MOVES = {
  async act({ page, roll }) {
    const key = anyAction(roll);
    await act(page, key);
    return key;
  },
  async "act, step back and act again"({ page, roll }) {
    const pressed = [anyAction(roll), "ArrowLeft", anyAction(roll)];
    await act(page, pressed[0]);
    await act(page, ...pressed.slice(1));
    return pressed.join(" ");
  },
  async "act on a message"({ page, roll, view }) {
    const key = "hdua"[roll(4)];
    await act(page, "m", key);
    await open(page, view);
    return key;
  },
  async "step back"({ page, roll }) {
    const events = 1 + roll(6);
    await keys(page, ...Array(events).fill("ArrowLeft"));
    return events;
  },
  async "step forward"({ page, roll }) {
    const events = 1 + roll(6);
    await act(page, ...Array(events).fill("ArrowRight"));
    return events;
  },
  async seek({ page, roll }) {
    const to = Math.max(0, (await state(page)).t + (roll(400) - 150) * 1_000);
    await seek(page, to);
    return `${to}us`;
  },
  async "switch to a branch"({ page, roll }) {
    if (!(await click(page, "#open-branches"))) return "none";
    const n = roll(16);
    await click(page, ".branches .future > button", n);
    await frames(page);
    return n;
  },
  // Undo and Redo end the selection, so the view opens again.
  async undo({ page, view }) {
    const isPossible = await undo(page);
    await open(page, view);
    return isPossible;
  },
  async "act, undo and redo"({ page, roll, view }) {
    const key = anyAction(roll);
    await act(page, key);
    const isPossible = await leaveAndReturn(page, async () => (await undo(page)) && redo(page));
    await open(page, view);
    return `${key}, ${isPossible}`;
  },
  async redo({ page, view }) {
    await redo(page);
    await open(page, view);
    return "if possible";
  },
  async reload({ page, view }) {
    await leaveAndReturn(page, async () => {
      await settled(page);
      await page.reload();
      await settled(page);
    });
    await open(page, view);
    return new URL(page.url()).hash;
  },
  async "open another seed at the same time"({ page, roll, view, run }) {
    if (!run) return "no link";
    const link = `${run}&seed=${roll(50)}&at=${(await state(page)).t}us`;
    await command(page, "load", { link });
    await open(page, view);
    return link;
  },
};

/** The moves that need their view. */
const MOVES_OF_VIEWS = {
  async "switch a rule"({ page, roll }) {
    const n = roll(30);
    await click(page, ".rules [role=switch]", n);
    await finishInstant(page);
    return n;
  },
  async "edit the text"({ page, view }) {
    const field = page.locator("#editor-text");
    const servers = `servers ${Math.max(6, (await state(page)).servers.length + 1)}`;
    const text = await field.inputValue();
    await fill(field, /^servers /m.test(text) ? text.replace(/^servers .*/m, servers) : text.replace("\n", `\n${servers}\n`));
    await timers(page);
    await open(page, view);
    return servers;
  },
  async "change a setting"({ page, roll }) {
    const n = roll(8);
    const field = page.locator(`[data-setting=${["latency", "loss", "fsync"][n % 3]}] [type=text]`);
    if (!(await click(page, ".settings-group [type=checkbox]", n))) await fill(field, 20 + n);
    await finishInstant(page);
    return n;
  },
};

async function move(walk) {
  const own = walk.view.move ? [walk.view.move, walk.view.move, walk.view.move] : [];
  const names = [...Object.keys(MOVES), "act, step back and act again", "seek", "switch to a branch", ...own];
  const name = names[walk.roll(names.length)];
  return `${name}: ${await (MOVES[name] ?? MOVES_OF_VIEWS[name])(walk)}`;
}

// ---- The comparison ------------------------------------------------------------------------------------

/** Sorts the lines of the picture's messages, because those that the previous picture lacked fade in as a group. */
function withSortedMessages(lines) {
  const first = lines.findIndex((line) => line.includes('class="messages"'));
  const end = lines.findIndex((line, n) => n > first && line.includes("aria-label="));
  return first < 0 ? lines : [...lines.slice(0, first), ...lines.slice(first, end).sort(), ...lines.slice(end)];
}

/** Returns what the page shows once it has come to rest. */
async function look(page, view, start) {
  if (view.last) await keys(page, ...view.last);
  if (start.hasOwnLayout && (await page.locator("#editor-text").count())) await button(page, /^Format$/).dispatchEvent("click");
  // A notice is about the reader's last move.
  while (await click(page, ".notice.calm > [aria-label=Dismiss]")) await frames(page);
  // A typed text that a move has replaced belongs to this browser, and not to the run.
  while (await click(page, ".editor-card .with > code ~ button:last-child")) await frames(page);
  await frames(page);
  await page.evaluate(() => document.activeElement?.blur());
  // A timer can start another one: a late update of the story shows its visible lines first.
  for (let before = await shown(page), turn = 0; turn < 10; turn += 1) {
    await timers(page);
    await frames(page);
    const now = await shown(page);
    if (now.join("\n") === before.join("\n")) return withSortedMessages(now);
    before = now;
  }
  return assert.fail("the page does not come to rest");
}

/** Returns what a fresh load shows to a reader who has seen the run as far as on `page`, and is at the same moment. */
async function lookAfresh(page, fresh, view, start) {
  const now = await leaveMoment(page);
  await keys(page, "End");
  const hash = await linkOf(page);
  await goToMoment(page, now);
  await fresh.goto("about:blank");
  await fresh.goto(openPage.server.url(hash));
  await fresh.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  if (hash.includes("&program=missing")) {
    const { t: end } = await state(fresh);
    await startProgram(fresh);
    await seek(fresh, end);
    await until(fresh, "the end of the program's run", ({ t }) => t === end);
  }
  await goToMoment(fresh, now);
  await open(fresh, view);
  // A link lacks the exercise as it was before the reader changed its settings.
  const asWithExercise = (line) => (line.startsWith("span To start over,") ? 'button class="primary" Start over' : line);
  const lines = (await look(fresh, view, start)).map(asWithExercise);
  // The way back belongs to the reader, and takes the place of this button.
  const hasWayBack = (await page.locator(".way-back").count()) > 0;
  return { hash, lines: hasWayBack ? lines.filter((line) => !line.includes("Read from the start")) : lines };
}

for (const seed of SEEDS) {
  const start = STARTS[seed % STARTS.length];
  test(`after random moves the page shows the same as a fresh load of its link: walk ${seed}, from ${start.name}`, async (t) => {
    const roll = dice(seed);
    const hash = `${start.link(seed)}&at=400ms&in=${start.frame ?? "tools"}`;
    // No link opens a start that needs more steps.
    const run = start.begin ? null : start.link(seed);
    const [page, fresh] = await Promise.all([openPage(t, { stored: ["tools", "panel", "diagram"], hash }), openPage(t, { stored: ["tools", "panel", "diagram"], wait: null })]);
    const moves = [`open ${hash}`];
    try {
      await start.begin?.(page);
      await command(page, "pause");
      for (let round = 0; round < ROUNDS; round += 1) {
        const view = VIEWS[(seed * ROUNDS + round) % VIEWS.length];
        await open(page, view);
        moves.push(`look at ${view.name}`);
        for (let left = 3 + roll(5); left > 0; left -= 1) moves.push(`  ${await move({ page, roll, view, run })}`);
        const used = await look(page, view, start);
        const { hash, lines } = await lookAfresh(page, fresh, view, start);
        moves.push(`  compare with ${hash}`);
        assert.ok(used.length > 100, "the page shows something");
        assert.ok(used.join("\n") === lines.join("\n"), difference(used, lines));
      }
    } catch (error) {
      t.diagnostic(`WALK=${seed} repeats these moves:\n${moves.join("\n")}`);
      throw error;
    }
  });
}

/** Returns the lines that only one of the pages shows. */
function difference(used, fresh) {
  const only = (these, others) => these.filter((line) => !others.includes(line)).slice(0, 8).join("\n");
  const first = used.find((line, n) => line !== fresh[n]);
  return `The pages differ, first at:\n${first}\nOnly after the moves:\n${only(used, fresh)}\nOnly in the fresh load:\n${only(fresh, used)}`;
}
