// Measures the page in Chromium and prints the figures beside what is promised; see docs/page-performance.md. The part
// `browsers` also measures Firefox and WebKit.
// Usage: node bench.mjs [--dist=FOLDER] [--against=FOLDER] [--seconds=N] [--minutes=N] [--seeks=N] [--turns=N] [--seed=N] [--only=VISITS] [start] [loads] [frames] [sandbox] [browsers] [tasks] [seeks] [heap] [writes] [sliders] [why] [cards] [search] [rules] [logs] [actions]

import { execFile } from "node:child_process";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { measureActions } from "./bench/actions.mjs";
import { launch, open } from "./lib/browser.mjs";
import { BROWSERS, launch as launchOne } from "./lib/drivers.mjs";
import { bigTrace, logFile, openTraces, processor } from "./lib/logs.mjs";
import { weigh, weighed } from "./lib/memory.mjs";
import { watchPicture } from "./lib/picture.mjs";
import { command, openSettings, state, until } from "./lib/play.mjs";
import { SHARE_LINK } from "./lib/shipped.mjs";
import { DIST, servePage } from "./lib/server.mjs";
import { actionTimes, firstEmbedTime, onSlowLine, pictureTime, stillTime, tenEmbedCodes } from "./lib/slow-line.mjs";
import { frames, percentile, tasks, traced } from "./lib/trace.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** A leader that sends without waiting: so many servers and writes a second make so many messages. */
const world = (servers, writes, latency = 100) => `raft 1
servers ${servers}
clients 2
seed 3
set latency ${latency}ms
set replication pipelined
set window 256
set load ${writes}/s
set election-timeout 1s..2s
set heartbeat 300ms

at 0ms timeout S1
`;

const WORLDS = [
  { name: "9 servers, 200 messages", text: world(9, 125), messages: 190, promised: 8 },
  { name: "15 servers, 1,000 messages", text: world(15, 360), messages: 950, promised: 16 },
  // The loads above are drawn as flows. Only below 100 writes per second does each message have a shape.
  { name: "9 servers, 200 single messages", text: world(9, 99, 128), messages: 190, promised: 8 },
];

/** Five servers in one data centre, with 15,000 writes per second. */
const BUSY = `raft 1
servers 5
set ordered-links on
set latency 1ms
set fsync 1ms
set disk-blocks on
set backtrack term
set snapshot-every 10000
set snapshot-margin 5000
set replication pipelined
set window 64
set load 15000/s

at 0ms timeout S1
`;

const IDLE = "raft 1\nservers 5\n";

/** Sandboxes as people leave them playing. */
const SANDBOXES = [
  { name: "heartbeats", text: IDLE, pace: 0.05, stored: ["tools", "panel"] },
  { name: "heartbeats, with the space-time diagram", text: IDLE, pace: 0.05 },
  { name: "3,000 writes per second", text: BUSY.replace("15000/s", "3000/s"), pace: 1, stored: ["tools", "panel"] },
];

/** The speeds at which frames are measured. */
const PACES = [0.05, 1, 10];

/**
 * Wrong rules whose violation is known: every fourth one of the table that `cargo test --profile checked -p it verdicts
 * -- --nocapture` prints.
 */
const WRONG_RULES = [
  "majority = voters / 2",
  "majority = voters / 2 + 0",
  "may-vote-for = voted-for != none or voted-for = candidate",
  "forgets-vote = vote-term >= term",
  "up-to-date = candidate.term <= voter.term or candidate.term = voter.term and candidate.index >= voter.index",
  "up-to-date = candidate.term > voter.term or candidate.term = voter.term",
  "up-to-date = candidate.term > voter.term or voter.term = voter.term and candidate.index >= voter.index",
  "up-to-date = candidate.term > voter.term or candidate.term = voter.term and candidate.index >= candidate.index",
  "ignores-candidates = hears-leader and check-quorum and transfer",
  "accepts-leader = leader-term + 1 >= term",
  "previous-matches = own-term <= previous.term",
  "conflicts = leader-term != leader-term",
  "conflicts = own-term != leader-term + 1",
  "follower-commit = min(leader-commit, leader-commit)",
  "counts-for-commit = term = term",
  "stream-begins = own-term = last.term + 1",
  "heartbeat-commit = min(leader-commit, leader-commit)",
  "needs-joint = changed-voters <= 1",
  "may-change-again = latest <= commit + 1",
  "may-change-in-term = committed-term = committed-term",
  "may-read = committed-term = committed-term",
];

/** The two times of a seek. */
const SEEK_ROWS = ["the seek, and all that is shown of it made anew", "with style, layout and paint"];

/** The ways into the page. */
const WAYS_IN = {
  "first visit": {},
  "share link": { hash: SHARE_LINK },
  sandbox: { hash: "#tools" },
  "link to a moment": { hash: `${SHARE_LINK}&at=1s` },
  figure: { query: "?embed=1", hash: "#demo=figure-8" },
  lesson: { hash: "#lesson=first-election" },
};

const FIRST = { name: "first visit", text: null, stored: [] };

const words = process.argv.slice(2);
const option = (name, usual) => words.find((word) => word.startsWith(`--${name}=`))?.split("=")[1] ?? usual;
const against = option("against");
const PARTS = { start: firstVisit, loads, frames: frameCost, sandbox, browsers, tasks: longTasks, seeks, heap, writes, sliders, why, cards, search, rules, logs, actions };
if (against) Object.assign(PARTS, { frames: frameRatio, seeks: seekRatio });
const seconds = Number(option("seconds", 10));
const minutes = Number(option("minutes", 10));
const many = Number(option("seeks", 1_000));
const chosen = words.filter((word) => !word.startsWith("--"));
const unknown = chosen.filter((name) => !(name in PARTS));
if (unknown.length > 0) {
  console.error(`no part ${unknown.join(", ")}; there are: ${Object.keys(PARTS).join(", ")}`);
  process.exit(2);
}

const server = await servePage({ root: resolve(option("dist", DIST)) });
for (const [name, part] of Object.entries(PARTS)) {
  if (chosen.length === 0 || chosen.includes(name)) await part();
}
await server.close();

/** Opens a world in a browser of its own, plays it up to a time and leaves it standing there. */
async function opened({ text, stored = ["tools", "panel", "diagram"] }, { at, pace = 1, from = server }, act) {
  const browser = await launch();
  const hash = text === null ? undefined : `#text=${encodeURIComponent(text)}`;
  const { page, problems } = await open(browser, from, { hash, stored, prepare: weighed });
  try {
    // A first visit loads more after its picture. Earlier releases have another attribute.
    await page.locator("html[data-boot=ready]").waitFor({ state: "attached", timeout: 30_000 }).catch(() => {});
    await command(page, "pause");
    if (at) await command(page, "seek", { t: at * 1_000_000 });
    if (at) await until(page, "the start", ({ t }) => t === at * 1_000_000, 60_000);
    await command(page, "speed", { value: pace });
    await act(page);
    const found = await problems();
    if (found.length > 0) throw new Error(found.join("\n"));
  } finally {
    await browser.close();
  }
}

/** Plays for so many seconds, with nobody asking the page anything meanwhile. */
async function played(page, length) {
  await command(page, "play");
  await page.waitForTimeout(500);
  const events = await traced(page, () => new Promise((done) => setTimeout(done, length * 1_000)));
  await command(page, "pause");
  return events;
}

/** The longest task of each action. */
async function actions() {
  const other = against && (await servePage({ root: resolve(against) }));
  await measureActions({ server, other, seed: Number(option("seed", 1)), only: option("only") });
  if (other) await other.close();
}

/** The real time of a first visit, from the request of the page until it has drawn its servers. */
async function firstVisit() {
  console.log("\nFirst visits until the page has drawn its servers, milliseconds of real time");
  row("visits", "p50", "max", "promised p50");
  const times = [];
  for (let visit = 0; visit < 5; visit += 1) {
    const browser = await launch();
    const { page } = await open(browser, server, { prepare: (fresh) => fresh.addInitScript(watchPicture) });
    times.push(await pictureTime(page));
    await browser.close();
  }
  const [middle, longest] = [0.5, 1].map((share) => percentile(times, share));
  row(times.length, middle.toFixed(0), longest.toFixed(0), verdict(middle, 2_000));
}

/** The time until the picture on a slow line, in turns with another release folder, and the answers of the calm start. */
async function loads() {
  console.log("\nAt 1.6 Mbit/s and 150 ms with gzip, until the picture stands, seconds of real time");
  const roots = [against, option("dist", DIST)].filter(Boolean).map((folder) => resolve(folder));
  row("way in", against ? `median of ${against}, of this page, and their ratio` : "median");
  const browser = await launch();
  for (const [name, options] of Object.entries(WAYS_IN)) {
    const times = roots.map(() => []);
    for (let turn = 0; turn < Number(option("turns", 3)); turn += 1) {
      for (const side of against ? sides(turn) : [0]) {
        times[side].push((await onSlowLine(browser, roots[side], options, pictureTime)) / 1_000);
      }
    }
    row(name, against ? compared(times, 0.5) : percentile(times[0], 0.5).toFixed(1));
  }
  const root = roots.at(-1);
  row("the still of the home page", ((await onSlowLine(browser, root, {}, stillTime)) / 1_000).toFixed(1));
  row("the still of a library link", verdict((await onSlowLine(browser, root, { hash: "#demo=figure-8" }, stillTime)) / 1_000, 1));
  for (const form of ["Iframe", "Component"]) {
    const time = await firstEmbedTime(browser, root, (server) => tenEmbedCodes(browser, server, form));
    row(`the still of the first of ten embeds: ${form}`, verdict(time / 1_000, 2));
  }
  row("suggested action, pressed as soon as it is due", "at second", "milliseconds until its answer");
  for (const { words, pressed, time } of await onSlowLine(browser, roots.at(-1), {}, actionTimes)) {
    row(words, (pressed / 1_000).toFixed(1), verdict(Math.round(time), 1_000));
  }
  await browser.close();
}

/** Main-thread time of a frame. */
async function frameCost() {
  console.log("\nMain-thread time of a frame, milliseconds of processor time");
  row("world", "pace", "messages", "frames", "p50", "p95", "p99", "max", "promised p95", "where it goes, on average");
  for (const { messages, promised, ...place } of WORLDS) {
    for (const pace of PACES) {
      await opened(place, { at: 2, pace }, async (page) => {
        const { inFlight } = await state(page);
        if (inFlight < messages) throw new Error(`only ${inFlight} messages are on their way`);
        const all = frames(await played(page, seconds));
        const cpu = all.map((frame) => frame.cpu);
        const shown = [0.5, 0.95, 0.99, 1].map((share) => percentile(cpu, share).toFixed(1));
        row(place.name, pace, inFlight, all.length, ...shown, verdict(percentile(cpu, 0.95), promised), stages(all));
      });
    }
  }
}

/** The frames of two release folders, in turns of one second. The speed of a shared machine changes more slowly. */
async function frameRatio() {
  const other = await servePage({ root: resolve(against) });
  console.log(`\nMain-thread time of a frame, milliseconds of processor time: ${against}, this page, and their ratio`);
  row("world", "pace", "p50", "p95");
  for (const place of WORLDS) {
    for (const pace of PACES) {
      const times = [[], []];
      const inTurns = async (pages) => {
        for (let turn = 0; turn < seconds; turn += 1) {
          for (const side of sides(turn)) {
            times[side].push(...frames(await played(pages[side], 1)).map((frame) => frame.cpu));
          }
        }
      };
      await opened(place, { at: 2, pace, from: other }, (before) => opened(place, { at: 2, pace }, (now) => inTurns([before, now])));
      row(place.name, pace, compared(times, 0.5), compared(times, 0.95));
    }
  }
  await other.close();
}

/** The CPU time of all the browser's processes while a sandbox plays, which includes rasterising and compositing. */
async function sandbox() {
  const pages = against ? [await servePage({ root: resolve(against) }), server] : [server];
  console.log("\nCPU time of the browser for one second of a playing sandbox, in milliseconds");
  row("sandbox", against ? `median of ${against}, of this page, and their ratio` : "median");
  for (const place of SANDBOXES) {
    const times = pages.map(() => []);
    const inTurns = async (opened) => {
      for (let turn = 0; turn < seconds; turn += 1) {
        for (const side of against ? sides(turn) : [0]) times[side].push(await cpuPerSecond(opened[side]));
      }
    };
    const openAt = (from, act) => opened(place, { at: 2, pace: place.pace, from }, act);
    await openAt(pages[0], (first) => (against ? openAt(server, (second) => inTurns([first, second])) : inTurns([first])));
    row(place.name, against ? compared(times, 0.5) : percentile(times[0], 0.5).toFixed(0));
  }
  if (against) await pages[0].close();
}

/** Plays for a second, and returns the CPU time of the browser's processes in milliseconds. */
async function cpuPerSecond(page) {
  const browser = await page.context().browser().newBrowserCDPSession();
  const cpuSeconds = async () => (await browser.send("SystemInfo.getProcessInfo")).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  await command(page, "play");
  await page.waitForTimeout(300);
  const before = await cpuSeconds();
  await page.waitForTimeout(1_000);
  const after = await cpuSeconds();
  await command(page, "pause");
  await browser.detach();
  return 1_000 * (after - before);
}

/** The wait for the answer to "Why are writes slow?" while an overloaded cluster keeps playing. */
async function why() {
  console.log("\nThe answer to “Why are writes slow?” at 3,000 writes per second, in milliseconds");
  row("latency", "page", "cause and aim", "cures and aim", "simulated meanwhile");
  const stored = ["tools", "panel"];
  for (const latency of ["15ms", "10ms..20ms"]) {
    const text = `raft 1\nset latency ${latency}\nset ordered-links on\nset load 3000/s\nat 0ms timeout S1\n`;
    // A fresh page is asked as soon as it offers the question: its code is cold, and its run must first play ahead.
    for (const [kind, at] of [["fresh", 0], ["3 s into the run", 3]]) {
      await opened({ text, stored }, { at }, async (page) => {
        await command(page, "play");
        const question = page.locator(".why-slow:visible").first();
        await question.waitFor();
        const before = await state(page);
        const [cause, cures] = await question.evaluate(timesToAnswer);
        row(latency, kind, verdict(cause, 1_000), verdict(cures, 3_000), Math.round(((await state(page)).t - before.t) / 1_000));
      });
    }
  }
}

/** Runs in the page: clicks the question, and returns the milliseconds until the cause and the cures appear. */
async function timesToAnswer(question) {
  const began = performance.now();
  question.click();
  const times = [];
  for (const part of [".slow-answer", ".slow-changes"]) {
    while (!document.querySelector(part)) {
      if (performance.now() > began + 60_000) throw new Error(`the answer has no ${part}`);
      await new Promise(requestAnimationFrame);
    }
    times.push(Math.round(performance.now() - began));
  }
  return times;
}

/** The time from a click to the frame with its card, after a minute under load. */
async function cards() {
  console.log("\nA click after a minute at 3,000 writes per second, in milliseconds");
  row("card", "median and aim", "slowest");
  await opened(SANDBOXES.at(-1), { at: 60 }, async (page) => {
    // Under load, the logs are bars until the user asks for entries.
    await page.getByRole("button", { name: "Earlier entries" }).click();
    for (const [name, target] of Object.entries({ leader: "#server-1", follower: "#server-2", entry: ".cell" })) {
      const times = [];
      for (let turn = 0; turn < 9; turn += 1) {
        times.push(await page.locator(target).first().evaluate(timeToCard));
        await page.keyboard.press("Escape");
        await page.locator(".inspect-card").waitFor({ state: "detached" });
      }
      row(name, verdict(Math.round(percentile(times, 0.5)), 100), Math.round(Math.max(...times)));
    }
  });
}

/** Runs in the page: clicks an element, and returns the milliseconds until the reason of its card is painted. */
async function timeToCard(target) {
  const began = performance.now();
  target.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  while (performance.now() < began + 10_000) {
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
    if (document.querySelector("#inspect-reason")) return performance.now() - began;
  }
  throw new Error("the click opens no card");
}

/** The order of the two pages in a turn. Each is the first one equally often. */
function sides(turn) {
  return turn % 2 === 0 ? [0, 1] : [1, 0];
}

/** A percentile of the times of both pages, and their ratio. */
function compared(times, share) {
  const [before, now] = times.map((cpu) => percentile(cpu, share));
  return `${before.toFixed(1)}, ${now.toFixed(1)}: ${(now / before).toFixed(2)}`;
}

/** The time of a frame in each browser. Only Chromium tells the processor time, so this is real time. */
async function browsers() {
  console.log("\nReal time of a frame in each browser, from its first script until it is drawn, in milliseconds");
  row("browser", "world", "frames a second", "p50", "p95", "max");
  // Without a GPU, WebKit emulates one, and even one moving dot is slow.
  Object.assign(process.env, { WEBKIT_DISABLE_COMPOSITING_MODE: "1", WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1" });
  for (const name of BROWSERS) {
    let page;
    try {
      page = await launchOne(name);
    } catch (error) {
      row(name, `left out: ${error.message}`);
      continue;
    }
    try {
      for (const { name: world, text } of [FIRST, ...WORLDS]) {
        await page.goto("about:blank");
        await page.goto(server.url(text === null ? "" : `#text=${encodeURIComponent(text)}`));
        while (!(await page.evaluate(() => document.documentElement.dataset.boot === "ready"))) await page.waitForTimeout(100);
        await command(page, "pause");
        await command(page, "seek", { t: 2_000_000 });
        await until(page, "the start", ({ t }) => t === 2_000_000, 60_000);
        const { times, rate } = await page.evaluate(drawing, seconds);
        const shown = [0.5, 0.95, 1].map((share) => percentile(times, share).toFixed(1));
        row(name, world, rate.toFixed(1), ...shown);
      }
    } finally {
      await page.close();
    }
  }
}

/** Runs in the page: plays for so many seconds and measures each frame. */
function drawing(seconds) {
  return new Promise((done) => {
    const times = [];
    let first;
    let began;
    const drawn = new MessageChannel();
    drawn.port1.onmessage = () => times.push(performance.now() - began);
    const next = (now) => {
      began = performance.now();
      first ??= now;
      // The message arrives after this frame is drawn.
      drawn.port2.postMessage(null);
      if (now - first < 1_000 * seconds) requestAnimationFrame(next);
      else setTimeout(() => done({ times, rate: (1_000 * (times.length - 1)) / (now - first) }), 100);
    };
    // The page asks for its frames later, so this function is the first one in each frame.
    requestAnimationFrame(next);
    postMessage({ raftPlayground: 1, channel: "bench", type: "play" }, "*");
  });
}

function stages(all) {
  const sums = {};
  for (const frame of all) for (const [stage, cpu] of Object.entries(frame.stages)) sums[stage] = (sums[stage] ?? 0) + cpu;
  const shown = Object.entries(sums).sort((a, b) => b[1] - a[1]);
  return shown.map(([stage, cpu]) => `${stage} ${(cpu / all.length).toFixed(1)}`).join(", ");
}

/** The longest tasks in thirty seconds of fast play. */
async function longTasks() {
  console.log("\nTasks of the main thread in 30 s of play at 10×, milliseconds of processor time");
  row("world", "tasks", "p99", "max", "over 50 ms", "promised none");
  for (const place of [FIRST, ...WORLDS]) {
    await opened(place, { at: 2, pace: 10 }, async (page) => {
      const all = tasks(await played(page, 30)).map(({ cpu }) => cpu);
      const long = all.filter((cpu) => cpu > 50).length;
      row(place.name, all.length, percentile(all, 0.99).toFixed(1), percentile(all, 1).toFixed(1), long, verdict(long, 0));
    });
  }
}

/** An hour of five servers: writes every 5 s beside a steady load, and a crash every minute. */
function hour() {
  const lines = ["raft 1", "servers 5", "clients 4", "set load 10/s"];
  for (let second = 5; second < 3_600; second += 5) {
    const who = (Math.floor(second / 60) % 5) + 1;
    if (second % 60 === 30) lines.push(`at ${second}s crash S${who}`);
    else if (second % 60 === 45) lines.push(`at ${second}s restart S${who}`);
    else lines.push(`at ${second}s write x${second % 7}=${second} by C${Math.min(who, 4)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** Opens a page that has seen the whole hour, and has done its first seeks. */
function afterHour(from, act) {
  return opened({ text: null }, { from }, async (page) => {
    const end = 3_600_000_000;
    await command(page, "load", { text: hour() });
    await command(page, "pause");
    const began = Date.now();
    await command(page, "seek", { t: end });
    await until(page, "the end of the hour", ({ t }) => t === end, 600_000);
    console.log(`  the hour was seen after ${((Date.now() - began) / 1_000).toFixed(1)} s`);
    console.log(`  all of WebAssembly's memory is ${(await weigh(page)).wasm.toFixed(0)} MB, of which \`bench history wasm\` measures the history`);
    await page.evaluate(drag, moments(20));
    await act(page);
  });
}

/** So many places on the scrub bar, as shares of its width. They are the same in each run. */
function moments(length) {
  let random = 0x9e3779b9;
  return Array.from({ length }, () => {
    random ^= random << 13;
    random ^= random >>> 17;
    random ^= random << 5;
    return (random >>> 0) / 2 ** 32;
  });
}

/** Runs in the page, so that only the seeks are measured: drags along the bar, with a frame for each seek. */
async function drag(shares) {
  const bar = document.querySelector("#scrub");
  const { left, top, width } = bar.getBoundingClientRect();
  const point = (type, clientX) => bar.dispatchEvent(new PointerEvent(type, { clientX, clientY: top + 4, bubbles: true }));
  point("pointerdown", left);
  for (const share of shares) {
    point("pointermove", left + share * width);
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
  }
  point("pointerup", left);
}

/** The times of the seeks in a drag, for each of the `SEEK_ROWS`. */
async function dragged(page, shares) {
  const events = await traced(page, () => page.evaluate(drag, shares));
  // The seek and the new elements are one task. Drawing is another.
  const handled = tasks(events).filter(({ frames, stages }) => !frames && stages.script > 0.5);
  return [handled, frames(events)].map((all) => all.map(({ cpu }) => cpu));
}

/** Jumps all over an hour of a million events. */
async function seeks() {
  console.log("\nSeeks in an hour of a million events, milliseconds of processor time");
  await afterHour(server, async (page) => {
    row("", "seeks", "p50", "p99", "max", "promised p99");
    for (const [n, times] of (await dragged(page, moments(many))).entries()) {
      const shown = [0.5, 0.99, 1].map((share) => percentile(times, share).toFixed(1));
      row(SEEK_ROWS[n], times.length, ...shown, n === 0 ? verdict(percentile(times, 0.99), 33) : "");
    }
  });
}

/** The same seeks in two release folders, in turns of one drag. */
async function seekRatio() {
  const TURN = 50;
  const other = await servePage({ root: resolve(against) });
  console.log(`\nSeeks in an hour of a million events, milliseconds of processor time: ${against}, this page, and their ratio`);
  const shares = moments(many);
  const times = SEEK_ROWS.map(() => [[], []]);
  const inTurns = async (pages) => {
    for (let turn = 0; turn * TURN < many; turn += 1) {
      for (const side of sides(turn)) {
        const rows = await dragged(pages[side], shares.slice(turn * TURN, (turn + 1) * TURN));
        // The first task of a drag has two seeks: the press and the first move.
        rows.forEach((cpu, n) => times[n][side].push(...cpu.slice(1)));
      }
    }
  };
  await afterHour(other, (before) => afterHour(server, (now) => inTurns([before, now])));
  row("", "p50", "p95", "p99");
  SEEK_ROWS.forEach((name, n) => row(name, ...[0.5, 0.95, 0.99].map((share) => compared(times[n], share))));
  await other.close();
}

/** The heap in so many minutes of play: worlds beside each other, as nothing of it is timed. */
async function heap() {
  console.log(`\nHeap in ${minutes} minutes of play, MB after a collection (scripts + wasm memory)`);
  row("world", "pace", "after each minute", "nodes", "promised 100 MB");
  await Promise.all([[FIRST, 1], [FIRST, 10], [WORLDS[0], 1]].map(([place, pace]) => opened(place, { at: 1, pace }, async (page) => {
    await command(page, "play");
    const samples = [];
    for (let minute = 0; minute <= minutes; minute += 1) {
      if (minute > 0) await new Promise((done) => setTimeout(done, 60_000));
      samples.push(await weigh(page));
    }
    const { t } = await state(page);
    const nodes = await page.evaluate(() => document.querySelectorAll("*").length);
    const said = samples.map(({ script, wasm }) => `${script.toFixed(1)}+${wasm.toFixed(1)}`).join(" ");
    const most = Math.max(...samples.map(({ script, wasm }) => script + wasm));
    row(place.name, `${pace}: ${(t / 1e6).toFixed(0)} s of the run`, said, nodes, verdict(most, 100));
  })));
}

/**
 * A heavy load for `minutes` of simulated time, measured at the start and after each minute. `--cluster=WORD` chooses
 * one of the two clusters.
 */
async function writes() {
  console.log(`\n15,000 writes per second for ${minutes} simulated minutes; frames in milliseconds of processor time`);
  row("cluster", "commits per second", "speed", "frame p50", "p95 and aim", "max", "MB at each minute", "MB and aim");
  const clusters = { healthy: BUSY, "one server down": `${BUSY}at 500ms crash S5\n` };
  for (const [name, text] of Object.entries(clusters)) {
    if (!name.includes(option("cluster", ""))) continue;
    await opened({ text, stored: ["tools"] }, { at: 1 }, async (page) => {
      const cpu = [];
      const megabytes = [];
      let simulatedMillis = 0;
      let realMillis = 0;
      let now;
      for (let minute = 0; minute <= minutes; minute += 1) {
        await playUntil(page, minute * 60e6);
        cpu.push(...frames(await played(page, seconds / 2)).map((frame) => frame.cpu));
        // Tracing costs time, so the speed is measured without it.
        const before = await state(page);
        const began = performance.now();
        await command(page, "play");
        await page.waitForTimeout(seconds * 1_000);
        await command(page, "pause");
        realMillis += performance.now() - began;
        now = await state(page);
        if (now.t === before.t) throw new Error(`the run stands still at ${now.t} µs`);
        simulatedMillis += (now.t - before.t) / 1_000;
        const { script, wasm } = await weigh(page);
        megabytes.push(Math.round(script + wasm));
        console.error(`  ${name}: minute ${minute}, ${megabytes.at(-1)} MB`);
      }
      const rate = Math.round((Math.max(...now.servers.map(({ commit }) => commit ?? 0)) * 1e6) / now.t);
      const times = [percentile(cpu, 0.5).toFixed(1), verdict(percentile(cpu, 0.95), 16), percentile(cpu, 1).toFixed(1)];
      const speed = `${(simulatedMillis / realMillis).toFixed(2)}×`;
      row(name, rate, speed, ...times, megabytes.join(" "), verdict(Math.max(...megabytes), 150));
    });
  }
}

/**
 * Plays up to a simulated time. With reduced motion, the page draws less, so a slow machine gets there sooner.
 * @param {import("playwright-core").Page} page
 * @param {number} micros
 */
async function playUntil(page, micros) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  for (let { t } = await state(page); t < micros; ) {
    await command(page, "play");
    await page.waitForTimeout(Math.max(1_000, (micros - t) / 1_000));
    await command(page, "pause");
    const before = t;
    ({ t } = await state(page));
    if (t === before) throw new Error(`the run stands still at ${t} µs`);
  }
  await page.emulateMedia({ reducedMotion: "no-preference" });
}

/** Each slider of the Settings panel at both ends, in a new run under a heavy load. `--slider=WORD` chooses some. */
async function sliders() {
  console.log("\nEach slider at both ends, at 15,000 writes per second; frames in milliseconds of processor time");
  row("slider", "value", "frame p95", "longest frame and aim", "MB");
  const withSliders = (act) =>
    opened({ text: BUSY, stored: ["tools"] }, { at: 1 }, async (page) => {
      await openSettings(page);
      const all = page.locator(".side").getByRole("slider");
      await all.first().waitFor();
      for (const group of await page.locator(".settings-panel > .fold-button").all()) await group.click();
      await act(page, all);
    });
  let names = [];
  await withSliders(async (_, all) => {
    names = await all.evaluateAll((found) => found.map((one) => one.ariaLabel ?? one.labels[0].textContent));
  });
  for (const [index, name] of names.entries()) {
    if (!name.includes(option("slider", ""))) continue;
    for (const key of ["Home", "End"]) {
      await withSliders(async (page, all) => {
        await all.nth(index).press(key);
        await all.nth(index).blur();
        const cpu = frames(await played(page, seconds / 2)).map((frame) => frame.cpu);
        const { script, wasm } = await weigh(page);
        const value = await all.nth(index).getAttribute("aria-valuetext");
        row(name, value, percentile(cpu, 0.95).toFixed(1), verdict(percentile(cpu, 1), 200), Math.round(script + wasm));
      });
    }
  }
}

/**
 * The search in its worker: how fast it is, and whether the page goes on with its frames meanwhile. The same
 * machine runs it natively in turns with that: what either does in a second is the machine's and the hour's.
 */
async function search() {
  console.log("\nThe search beside the page, while the first visit plays");
  row("what", "runs", "events", "seconds", "events a second", "promised at least");
  await opened(FIRST, {}, async (page) => {
    await command(page, "play");
    const before = await drawn(page);
    await page.keyboard.press("?");
    await page.getByRole("button", { name: /What is simulated/ }).click();
    const dialog = page.getByRole("dialog", { name: /What is simulated/ });
    await dialog.getByRole("button", { name: "Check 10,000 random runs" }).click();
    await dialog.getByText(/^No violation yet in [\d,]+ run/).waitFor();
    const during = await drawn(page);
    const end = dialog.getByText(/^No violation in [\d,]+ run/);
    await end.waitFor({ timeout: 600_000 });
    const [, runs, events, took] = /(\d+) runs (\d+) events ([\d.]+) s/.exec((await end.innerText()).replaceAll(",", ""));
    const speed = Math.round(events / took);
    row("10,000 random histories", runs, events, took, speed, `500000: ${speed >= 500_000 ? "yes" : "LESS"}`);
    row(`${before.toFixed(1)} frames a second before, ${during.toFixed(1)} during`);
    await command(page, "pause");
    const speeds = { native: [], first: [], later: [] };
    for (let n = 0; n < 3; n += 1) {
      const { events, busy_millis } = JSON.parse(await raftlab("explore", "--events", "2M", "--jobs", "1", "--json"));
      speeds.native.push((1_000 * events) / busy_millis);
      const { first, later } = await beside(page, 40_000);
      speeds.first.push(first);
      speeds.later.push(later);
    }
    const [native, first, later] = Object.values(speeds).map((all) => all.sort((a, b) => a - b)[1]);
    const share = `half of what it does natively: ${later >= native / 2 ? "yes" : "LESS"}`;
    row("medians of three turns, events a second: natively", Math.round(native));
    row("in a worker, the first 10,000 runs", Math.round(first), `${(first / native).toFixed(2)} of it`);
    row("in a worker, 30,000 runs after them", Math.round(later), `${(later / native).toFixed(2)} of it`, share);
  });
}

/** The time in which the search of the page finds a violation for a wrong rule. It gets no known run. */
async function rules() {
  const LIMIT = 60_000;
  console.log("\nThe search for a run that a wrong rule breaks, in its worker");
  row("rule", "result", "events", "seconds until it was found");
  let found = 0;
  await opened(FIRST, {}, async (page) => {
    const folder = await page.locator("script[data-folder]").getAttribute("data-folder");
    await page.addScriptTag({ url: `${folder}search/search.js`, type: "module" });
    await page.waitForFunction(() => globalThis.raftSearch);
    for (const rule of WRONG_RULES) {
      const { promise, events, milliseconds } = await searchFor(page, `raft 1\nrule ${rule}\n`, LIMIT);
      found += promise ? 1 : 0;
      row(rule, promise || "nothing", events, (milliseconds / 1_000).toFixed(1));
    }
  });
  const share = `9 of 10: ${found * 10 >= WRONG_RULES.length * 9 ? "yes" : "LESS"}`;
  row(`found ${found} of ${WRONG_RULES.length} within ${LIMIT / 1_000} s`, share);
}

/** Searches a violation from the start of any small cluster. Returns the state when it was found, or at the end. */
function searchFor(page, text, milliseconds) {
  return page.evaluate(
    ({ text, milliseconds }) =>
      new Promise((done, fail) => {
        let first;
        const order = { text, budget: "3 crashes, 6 drops, 3 duplicates, 3 partitions, 1 pause, 2 clocks", seed: 0 };
        globalThis.raftSearch({ ...order, milliseconds, histories: 0 }, (told) => {
          if (told.type === "failed" || !told.worker) return fail(new Error(told.what ?? "there is no worker"));
          if (told.type === "shortens") first ??= told;
          if (told.type === "done") done({ ...(first ?? told), promise: told.promise });
        });
      }),
    { text, milliseconds },
  );
}

/** The processor time in which the page reads a log of another implementation. */
async function logs() {
  console.log("\nA log of 100,000 lines");
  const ends = [];
  const file = logFile({ after: (end) => ends.push(end) }, bigTrace(100_000, 81_277));
  const took = [];
  for (let n = 0; n < 5; n += 1) {
    await opened({ text: null }, {}, async (page) => {
      const dialog = await openTraces(page);
      const spent = await processor(page);
      await dialog.getByLabel("Log file").setInputFiles(file);
      await dialog.getByRole("region", { name: "Violations" }).getByRole("button").first().waitFor();
      took.push(await spent());
    });
  }
  for (const end of ends) end();
  row("median of 5, seconds", verdict(percentile(took, 0.5), 2));
}

/** So many random histories in a worker: events a second in the first quarter, which is compiled meanwhile, and then. */
function beside(page, histories) {
  return page.evaluate(
    (histories) =>
      new Promise((done, fail) => {
        let quarter;
        globalThis.raftSearch({ histories, seed: 1, milliseconds: 600_000 }, (told) => {
          if (told.type === "failed" || !told.worker) return fail(new Error(told.what ?? "there is no worker"));
          if (told.runs >= histories / 4) quarter ??= told;
          if (told.type !== "done") return;
          const speed = (events, milliseconds) => (1_000 * events) / milliseconds;
          done({
            first: speed(quarter.events, quarter.milliseconds),
            later: speed(told.events - quarter.events, told.milliseconds - quarter.milliseconds),
          });
        });
      }),
    histories,
  );
}

/** Returns the output of the released command line. Meanwhile, this process still listens to the browser. */
async function raftlab(...words) {
  const cargo = ["run", "--quiet", "--release", "--package", "raftlab", "--", ...words];
  const env = { ...process.env, RAFTLAB_PAGE: "none" };
  return (await promisify(execFile)("cargo", cargo, { cwd: ROOT, env, maxBuffer: 1 << 26 })).stdout;
}

/** Frames a second, for three seconds. */
function drawn(page) {
  return page.evaluate(
    () =>
      new Promise((done) => {
        let [count, first] = [0, null];
        const next = (now) => {
          first ??= now;
          if (now - first >= 3_000) return done((1_000 * count) / (now - first));
          count += 1;
          requestAnimationFrame(next);
        };
        requestAnimationFrame(next);
      }),
  );
}

function verdict(value, promised) {
  const figure = Number.isInteger(value) ? value : value.toFixed(1);
  return value <= promised ? `${figure} of ${promised}` : `${figure} of ${promised}: MORE`;
}

function row(...cells) {
  console.log(`  ${cells.join(" | ")}`);
}
