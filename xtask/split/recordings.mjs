// Records the functions that a first visit runs, and those of the readers of links, figures and lessons, and of players.

import { launch, open } from "../../tests/e2e/lib/browser.mjs";
import { endOf, hurried, hurry } from "../../tests/e2e/lib/hurried.mjs";
import { asLink, randomScenario, SHARE_LINK } from "../../tests/e2e/lib/random-scenarios.mjs";
import { servePage } from "../../tests/e2e/lib/server.mjs";
import { bestMoves, lessons, shippedScenarios } from "../../tests/e2e/lib/shipped.mjs";
import { CODE_OF_SCENARIO } from "../../www/loader/module-files.mjs";
import { enteredIn, exposeMarks } from "./marks.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, touch: true };
// With less motion, a page draws a fifth of the frames.
const STILL = { reducedMotion: "reduce" };
const WIDE = { viewport: { width: 1920, height: 1080 }, colorScheme: "dark", ...STILL };

/** First visits, each recorded twice. Some code runs only if the page starts at once, by its `clock`. */
const VISITS = [{}, { ...WIDE, clock: 1 }, PHONE, { viewport: { width: 320, height: 568 }, touch: true, ...STILL }];

/** The pages with links and lessons. Each plays its share of them. */
const PAGES = [STILL, PHONE, { ...WIDE, query: "?lang=zh" }];

/** The pages with levels. */
const PLAYERS = [{}, { ...PHONE, ...STILL, query: "?embed=1&lang=zh" }];

/** The figures, by their options. */
const FIGURES = ["", "&view=all&controls=all", "&view=rows,story&controls=all&poster=0", "&view=logs,time&exam=1&readonly=1", "&like=raftscope"];

/** The seeds of the random scenarios. The test of the parts has others. */
const SEEDS = Array.from({ length: 20 }, (_, n) => 1_000 + n);

/** A run with many messages, requests and keys at a time. */
const BUSY = `raft 1
servers 9
clients 3
set latency 60ms
set replication pipelined
set load 60/s
at 0ms timeout S1
${Array.from({ length: 26 }, (_, n) => `after 30ms ${n % 3 === 2 ? "read x" : "write x=1"} by C${(n % 3) + 1}\n`).join("")}after 2s expect linearizable
`;

const OWN_LEVEL = "raft 1\nlevel\nabout Elect.\nservers 3\nrule majority = 1\ngoal leader\nallow 1 crash\n";
const OWN_LESSON = "raft 1\ntitle Own\nshow copies roles\nat 0ms stop Look.\n";
const textLink = (text) => `#text=${encodeURIComponent(text)}`;

/** Links with the other parts of a view, and with mistakes. */
const ODD_LINKS = [
  `${SHARE_LINK}&at=300ms&select=S2&speed=1/20`,
  "#demo=figure-8&event=80&seed=7&servers=7",
  ...["#lesson=99", "#level=99", "#demo=none", "#s2.cut", "#s9.later", "#text=raft%201%0Acrush", "#what"],
];

/** Returns the numbers of the entered functions for each file but the tools, from a page whose module is `marked`. */
export async function record(folder) {
  const [browser, server] = await Promise.all([launch(), servePage({ root: folder })]);
  /** Lets somebody use a page that gets only these later files. */
  const use = async (given, options, act) => {
    const withheld = new RegExp(`_(?!${["bg", ...given].join("|")})[a-z]+\\.wasm$`);
    const prepare = (page) => Promise.all([hurry(page, options.clock), exposeMarks(page), page.route(withheld, () => {}), options.prepare?.(page)]);
    const { page, problems, close } = await open(browser, server, { ...options, layout: "start", prepare, allow: /none\.json|ullscreen/ });
    await page.evaluate(openOnlyWith, { given, codes: CODE_OF_SCENARIO });
    // After a panic, the page answers no more.
    await Promise.race([act(page), new Promise((stopped) => page.once("pageerror", stopped))]);
    const [entered, found] = [await enteredIn(page), await problems()];
    if (found.length > 0) throw new Error(`a recording had problems:\n${found.join("\n")}`);
    await close();
    return entered;
  };
  const [early, reading] = [[], ["reader"]];
  const [learning, playing, inspecting] = ["course", "game", "details"].map((name) => ["reader", name]);
  // A sample is enough, because `reach.mjs` adds the rest of the simulator. The test of the parts plays all.
  const links = [...shippedScenarios()].filter((_, n) => n % 4 === 0).map(([name, text]) => [`#demo=${name}`, endOf(text)]);
  links.push(...[...SEEDS.map(randomScenario), BUSY].map((text, n) => [asLink(text, n), endOf(text)]));
  const share = (list, count, n) => list.filter((_, place) => place % count === n);
  try {
    const first = await inTurns([...VISITS, ...VISITS].map((options, n) => () => use(early, options, (page) => visit(page, n))));
    const reader = await inTurns([
      ...PAGES.map((options, n) => () => use(reading, { ...options, ...STILL, hash: SHARE_LINK }, (page) => read(page, share(links, PAGES.length, n), n))),
      ...PAGES.map((options, n) => () => use(reading, options, (page) => explore(page, n))),
      () => use(reading, { ...STILL, hash: "#demo=majority" }, knock),
      ...FIGURES.map((more, n) => () => use(reading, figure(more, n), (page) => watch(page, share(links, 30, n), n))),
    ]);
    const course = await inTurns([
      ...PAGES.map((options, n) => () => use(learning, options, (page) => learn(page, share(lessons(), PAGES.length, n), n))),
      ...[0, 1].map((n) => () => use(learning, figure(FIGURES[n], n), learnInFigure)),
      () => use(learning, { ...STILL, hash: "#demo=majority" }, writeRule),
    ]);
    const game = await inTurns(PLAYERS.map((options, n) => () => use(playing, { ...options, hash: "#level=1" }, (page) => play(page, n))));
    const inspected = [{ ...PAGES[2], hash: SHARE_LINK }, figure(FIGURES[1], 0)];
    const details = await inTurns(inspected.map((options, n) => () => use(inspecting, options, (page) => inspect(page, share(links, 12, n), n))));
    return [first, reader, course, game, details];
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Runs in the page: a run that needs another file does not open. A wait for this file would hold each command back. */
function openOnlyWith({ given, codes }) {
  const { scenario, codeToOpen } = globalThis.raftLoader;
  const codeOf = (name) => codes[name.split("-")[0]] ?? "reader";
  globalThis.raftLoader.scenario = (name, then) => given.includes(codeOf(name)) && scenario(name, then);
  globalThis.raftLoader.codeToOpen = (name, then) => given.includes(name) && codeToOpen(name, then);
}

/** Runs two recordings at a time, and joins their functions. */
async function inTurns(recordings) {
  const entered = new Set();
  const work = async () => {
    for (let next = recordings.shift(); next; next = recordings.shift()) for (const number of await next()) entered.add(number);
  };
  await Promise.all([work(), work()]);
  return entered;
}

/** A first visit: looks, moves the pointer, and takes the first suggested action, at another moment than other visits. */
async function visit(page, n) {
  const { width, height } = page.viewportSize();
  const sweep = async () => {
    await page.mouse.move(width - 1, height - 1, { steps: 20 });
    await page.mouse.move(0, height * 0.75);
    await page.mouse.move(width - 1, height * 0.75, { steps: 5 });
    await page.mouse.move(0, 0, { steps: 10 });
  };
  await page.locator(".server").first().waitFor();
  await page.evaluate(() => postMessage({ of: "another script" }));
  await hurried(page, "frames", 5, 20);
  await sweep();
  const pause = () => page.locator("[data-early] .play").dispatchEvent("click");
  await pause().then(pause);
  await hurried(page, "act", 1, n);
  // The number of frames until all servers have the value depends on the speed of the machine.
  const isApplied = () => [...document.querySelectorAll(".picture .value")].every((value) => value.textContent === "x=2");
  for (let turn = 0; turn < 20 && !(await page.evaluate(isApplied)); turn++) await hurried(page, "frames", 20);
  await hurried(page, "frames", 60);
  await sweep();
  await page.setViewportSize({ width: height, height: width });
  await page.evaluate(() => new Promise((done) => setTimeout(done, 100)));
}

/** Plays links, and tries the controls in some of them. */
async function read(page, links, seed) {
  for (const [n, [link, end]] of links.entries()) {
    await hurried(page, "go", link);
    await hurried(page, "playTo", end, 1);
    if (n % 5 === 0) await hurried(page, "poke", seed * 1_000 + n, 20);
  }
  for (const link of ODD_LINKS) await hurried(page, "go", link);
  // The next visit offers the last run.
  await page.goto(page.url().replace(/#.*/, ""));
  await page.locator(".offer > button:last-child").click();
  await hurried(page, "frames", 3);
}

/** Tries each way to a tool. The code up to the wait for it is the reader's. */
async function knock(page) {
  await page.locator("#question").pressSequentially("a b");
  for (const key of ["ArrowDown", "Escape", "Tab", ..."?", "Escape", ..."/!:lrso'[x", "Escape"]) await page.keyboard.press(key);
  await page.evaluate(async () => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["raft 1"], "a.raft"));
    for (const type of ["dragover", "drop"]) dispatchEvent(new DragEvent(type, { dataTransfer }));
    document.querySelector("#question").dispatchEvent(new ClipboardEvent("paste", { clipboardData: dataTransfer }));
    const click = async (selector) => {
      for (const button of document.querySelectorAll(selector)) await window.hurried.frames(1).then(() => button.click());
    };
    await click("[role=tab], button[aria-haspopup=dialog], .rules-off button");
    await window.hurried.go("#demo=slow-disk-leader");
    await click(".lesson-head .small");
    await window.hurried.go("#logs=1_1");
  });
  for (const link of ["#demo=two-leaders", "#lesson=terms", "#level=4", ...[OWN_LEVEL, OWN_LESSON].map(textLink)]) await hurried(page, "go", link);
}

/** Takes the suggested actions of the calm start, and then the way to the course. */
async function explore(page, seed) {
  await hurried(page, "ask", "speed", { value: 0.5 });
  await hurried(page, "act", 5, 0);
  await page.locator(".way-on").first().dispatchEvent("click");
  await hurried(page, "poke", seed, 15);
}

/** Tries the controls of a step of "Write Raft". */
async function writeRule(page) {
  await page.locator("#rule-step .primary").click();
  await page.locator("#rule-step input").fill("voters +");
  await page.locator("#rule-step button").evaluateAll((buttons) => buttons.toReversed().forEach((button) => button.click()));
  await hurried(page, "frames", 3);
}

async function learnInFigure(page) {
  await page.evaluate(() => (window.opener = window));
  await hurried(page, "ask", "load", { link: "#lesson=one-server&stop=3" });
  await hurried(page, "learn", 1);
  for (const link of ["#lesson=4", "#lesson=copies&stop=99", textLink(OWN_LESSON), "#demo=two-leaders"]) await hurried(page, "go", link);
}

/** Selects things in runs, and opens texts with mistakes. */
async function inspect(page, links, seed) {
  for (const [n, [link, end]] of links.entries()) {
    await hurried(page, "go", `${link}&select=S1`);
    await hurried(page, "playTo", end, 1);
    await page.locator(".client").evaluateAll((clients) => clients[0]?.dispatchEvent(new MouseEvent("click", { bubbles: true })));
    await hurried(page, "poke", seed * 1_000 + n, 20);
  }
  for (const text of ["wrong", "> Raft 1;\n> at 1,5s crash s1;\n"]) await hurried(page, "ask", "load", { text });
}

/** Goes through lessons and exercises. */
async function learn(page, names, seed) {
  for (const [n, name] of names.entries()) {
    await hurried(page, "go", `#lesson=${name}`);
    await hurried(page, "learn", seed === 1 && n === 0 ? null : 0.3);
    await hurried(page, "poke", seed * 1_000 + n, 6);
  }
  // An exercise, and its solution: two servers start an election at once.
  await hurried(page, "go", "#lesson=one-term-two-leaders");
  await hurried(page, "playTo", 1_000, 0.01);
  for (const key of "1t2t") await hurried(page, "press", key);
  await hurried(page, "playTo", 500_000, 1);
  await hurried(page, "go", "#demo=two-leaders");
  await hurried(page, "poke", seed, 15);
}

/** Opens wins with all their scenes, makes any moves, and opens a level of an instructor. */
async function play(page, n) {
  const { width, height } = page.viewportSize();
  await page.mouse.move(width - 1, height - 1, { steps: 20 });
  await page.locator(".server").first().click({ force: true });
  for (const key of ["Tab", "ArrowDown", "1", "Escape"]) await page.keyboard.press(key);
  await page.setViewportSize({ width: width + 10, height });
  for (const [place, [name, moves]] of [...bestMoves()].filter((_, place) => place % PLAYERS.length === n).entries()) {
    await hurried(page, "go", `#level=${name}&moves=${moves}`);
    await hurried(page, "gamble", place, 6);
    await hurried(page, "go", `#level=${name}`);
    await hurried(page, "gamble", place, 25);
  }
  for (const link of ["#level=4&moves=g", "#level=4&moves=q", ...["level own", "level 4"].map((line) => textLink(OWN_LEVEL.replace("level", line)))]) {
    await hurried(page, "go", link);
  }
  await hurried(page, "gamble", 0, 10);
  for (const key of ["ArrowLeft", " ", "Escape"]) await hurried(page, "press", key);
}

/** A figure whose page gets its messages, as an embedding page does. Every other one has no storage, as in a sandbox. */
function figure(options, n) {
  const viewport = { width: n % 2 === 0 ? 420 : 900, height: 700 };
  const prepare = (page) => n % 2 === 0 && page.addInitScript(refuseStorage);
  return { query: `?embed=1${options}`, hash: n === 0 ? SHARE_LINK : "", viewport, prepare };
}

/** Runs in the page. */
function refuseStorage() {
  Object.defineProperty(window, "localStorage", {
    get() {
      throw new DOMException("The frame is sandboxed.", "SecurityError");
    },
  });
}

async function watch(page, links, seed) {
  await page.evaluate(() => (window.opener = window));
  await hurried(page, "poke", seed, 10);
  for (const [n, [link, end]] of links.entries()) {
    await hurried(page, "ask", "load", { link });
    await hurried(page, "playTo", end, 1);
    await hurried(page, "poke", seed * 1_000 + n, 8);
  }
  const commands = [["load", { text: randomScenario(SEEDS[0]) }], ["step", { n: 3 }], ["seek", { t: 1e6 }], ["load", { text: "wrong" }], ["seek", {}], ["what"]];
  for (const command of commands) await hurried(page, "ask", ...command);
  await page.setViewportSize({ width: 700, height: 500 });
  await page.route("**/own.raft", (route) => route.fulfill({ body: "raft 1\nservers 2\n" }));
  await hurried(page, "go", "#src=own.raft");
  for (let turn = 0; (await hurried(page, "ask", "get-state")).servers.length !== 2; turn++) {
    if (turn > 1_000) throw new Error("a figure does not open its file");
    await page.waitForTimeout(20);
  }
}
