// Screenshots of the main states, on the screens and in the colours that people use.
// Usage: node shots.mjs [--out=FOLDER] [STATE…]

import { spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";

import { launch, open } from "./lib/browser.mjs";
import { openLibrary, picturesDrawn } from "./lib/library.mjs";
import { button, openSettings, command, leader, raftlab, state, until } from "./lib/play.mjs";
import { PROGRAM_STATES } from "./lib/program-shots.mjs";
import { servePage } from "./lib/server.mjs";

const elected = async (page) => {
  const play = button(page, /^Play/);
  if (!(await state(page)).playing && (await play.count()) > 0) await play.click();
  await until(page, "a leader", leader);
};
const still = (page) => command(page, "pause");

/** Crashes in the past, and opens the list of what would have been. */
const otherFutures = async (page) => {
  await command(page, "pause");
  await command(page, "seek", { t: 700_000 });
  await page.keyboard.press("c");
  await command(page, "seek", { t: 1_400_000 });
  await button(page, /other branch/).click();
};
const text = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}`;
const BOTH = ["desktop", "phone"];

const TWO_LEADERS = [
  "title Two leaders", "servers 3", "seed 3", "goal leader and not one leader within 5s", "allow 1 partition",
  "at 0ms timeout S1", 'when S1 is leader ask text "Why did S1 win?"',
];
const EXERCISE = text(...TWO_LEADERS);
/** The results of a small class. */
const results = async (page) => {
  const solution = (answer, ...steps) => text(...TWO_LEADERS.slice(0, -1), `${TWO_LEADERS.at(-1)} = ${answer}`, ...steps);
  const rows = [
    ["Ada Example", solution("Its timer ran out first, so it asked for votes before the others, and both of them voted for it.", "after 5ms isolate S1")],
    ["Ben Other", solution("It was first.", "after 5ms isolate S1", "at 900ms", "  mark Moment 1", "  note S1 does not know the new term.")],
    ["Eve", solution("Because.", "after 5ms crash S1")],
    ["Zoe", ""],
  ];
  await page.keyboard.press("o");
  await page.getByRole("link", { name: /^Teach a class/ }).click();
  await button(page, "Grade solutions …").click();
  const list = rows.map((row) => row.join("\t")).join("\n").replace(/[()']/g, (c) => `%${c.charCodeAt(0).toString(16)}`);
  await page.getByText("Or paste the list").click();
  await page.getByRole("textbox", { name: "Or paste the list" }).fill(list);
  await page.getByRole("button", { name: "Grade", exact: true }).click();
  await page.getByText("of 4 solved").waitFor();
};
const CRASH = "#demo=leader-crash&at=585ms";
/** Answers the question of a stop, and waits for the verdict. */
const answered = async (page) => {
  await page.locator(".prediction button").first().click();
  await page.locator(".stop-verdict:not(:empty)").waitFor();
};
/** A file of an exam. */
const printed = (form) => ({
  screens: ["desktop"],
  url: "about:blank",
  wait: null,
  act: (page) => page.setContent(raftlab("exam", "--edition=2", "--level=hard", "--questions=8", "--seed=7", `--as=${form}`)),
});

/**
 * A state: where the page is opened, what is done to it, and on which screens it exists (all,
 * if it does not say). Things are found by role and name, as a reader finds them. `serve` starts a
 * server of the state's own and returns `{ url, end }`, and `needs` names a program that may be missing.
 */
const STATES = {
  "first-visit": {},
  "first-crash": {
    act: async (page) => {
      await elected(page);
      await button(page, /^Write x=/).click();
      await page.getByText(/must store on a majority/).waitFor({ timeout: 60_000 });
    },
  },
  lesson: { screens: BOTH, hash: "#lesson=a-majority&stop=11" },
  level: { screens: BOTH, hash: "#level=anyone&moves=w11s12t3" },
  "level-figure-8": { screens: BOTH, hash: "#level=figure-8&moves=w11t3s23w32s12t1" },
  "level-won": { screens: BOTH, hash: "#level=anyone&moves=w11s12t3s23", act: (page) => page.click("#win-go-on") },
  "level-map": { screens: BOTH, hash: "#solved=first-write.t1s12w11s12.half.t1w11s12t3s34.end" },
  "lesson-reason": { screens: BOTH, hash: "#lesson=write-and-commit&stop=2", act: answered },
  "lesson-chinese": { screens: BOTH, query: "?lang=zh-Hans", hash: "#lesson=write-and-commit&stop=2", act: answered },
  "first-chinese": { screens: BOTH, query: "?lang=zh-Hans" },
  ask: { screens: BOTH, act: (page) => page.locator("#question").fill("why is votedFor on disk") },
  "ask-chinese": {
    screens: BOTH,
    query: "?lang=zh-Hans",
    act: (page) => page.locator("#question").fill("领导者怎样选出"),
  },
  "ask-answered": {
    screens: BOTH,
    act: async (page) => {
      await page.locator("#question").fill("why is votedFor on disk");
      await page.keyboard.press("Enter");
      await page.locator("#answer").waitFor();
    },
  },
  answer: {
    screens: BOTH,
    path: "a/two-leaders.html",
    wait: "main",
    act: (page) => page.frameLocator("iframe").first().locator("html[data-boot=ready]").waitFor({ state: "attached" }),
  },
  playing: {
    stored: ["tools", "panel", "diagram"],
    act: async (page) => {
      await elected(page);
      await page.keyboard.press("w");
      await until(page, "it is on its way", ({ inFlight }) => inFlight > 2);
    },
  },
  candidate: { hash: "#demo=split-vote&at=165ms" },
  parted: { hash: "#demo=minority-leader-and-heal&at=395ms" },
  crash: { stored: ["panel", "diagram"], hash: CRASH },
  sites: {
    hash: text(
      "site east S1 S2",
      "site west S3 S4",
      "site north S5",
      "set latency 35ms on east-west",
      "at 0ms timeout S1",
    ),
    act: still,
  },
  lock: {
    screens: BOTH,
    hash: "#demo=lock-holder-stalls&at=1240ms",
    act: (page) => page.keyboard.press("0"),
  },
  "figure-7": { hash: "#demo=figure-7&at=120ms" },
  "figure-8": { hash: "#demo=figure-8&at=330ms" },
  "long-logs": {
    screens: BOTH,
    hash: `${text("servers 5", "seed 3", "set load 60/s", "at 1s crash S2", "at 1.8s restart S2")}&at=2s`,
  },
  snapshot: { hash: "#demo=snapshot-laggard&at=715ms" },
  streaming: { hash: "#demo=streaming-heartbeats&at=2.950s" },
  joint: {
    stored: ["panel"],
    hash: "#demo=joint-consensus&at=230ms",
    act: async (page, { screen }) => {
      if (screen === "embed") return;
      await page.keyboard.press("1");
      await page.keyboard.press("Escape");
    },
  },
  learner: { hash: "#demo=learner-promotion&at=600ms" },
  "space-time": { stored: ["diagram"], screens: BOTH, hash: CRASH },
  why: {
    screens: BOTH,
    hash: CRASH,
    act: async (page) => {
      await page.keyboard.press("2");
      await page.keyboard.press("/");
      await page.getByRole("button", { name: "What would it take?" }).click();
      await page.getByRole("button", { name: "Run these steps" }).waitFor();
    },
  },
  "lens-quorum": {
    stored: ["tools"],
    screens: BOTH,
    hash: CRASH,
    act: async (page) => {
      for (const key of ["q", "2", "4"]) await page.keyboard.press(key);
    },
  },
  "lens-knowledge": { stored: ["panel", "diagram"], screens: BOTH, hash: "#demo=minority-leader-and-heal&at=395ms", act: (page) => page.keyboard.press("b") },
  "lens-commit": { screens: BOTH, hash: "#demo=figure-8&at=330ms", act: (page) => page.keyboard.press("g") },
  branches: {
    screens: BOTH,
    hash: "#demo=first-election&at=900ms",
    act: otherFutures,
  },
  "branches-compared": {
    screens: BOTH,
    hash: "#demo=first-election&at=900ms",
    act: async (page) => {
      await otherFutures(page);
      await page.getByRole("button", { name: /^Compare with/ }).click();
      await page.getByText(/^Identical for/).waitFor();
    },
  },
  clients: {
    stored: ["diagram"],
    screens: BOTH,
    hash: "#demo=read-without-quorum&at=9s",
    act: async (page) => {
      await page.keyboard.press("0");
      await page.getByRole("button", { name: "Is this linearizable?" }).click();
      await page.getByText(/^No: until/).waitFor();
    },
  },
  "link-card": {
    screens: BOTH,
    hash: CRASH,
    act: async (page) => {
      await page.keyboard.press(",");
      await page.getByRole("heading", { name: /^Link S/ }).waitFor();
    },
  },
  faults: { screens: BOTH, hash: CRASH, act: async (page) => openSettings(page) },
  dial: {
    screens: BOTH,
    hash: CRASH,
    act: async (page) => {
      await openSettings(page, "Elections", "Measure 1,000 elections");
      await page.getByRole("status").filter({ hasText: /Of 1000 elections/ }).waitFor();
    },
  },
  compare: {
    screens: BOTH,
    hash: "#demo=streaming-heartbeats&at=2.950s&compare=replication.pipelined.streaming",
    act: (page) => page.getByRole("region", { name: "streaming" }).waitFor(),
  },
  sandbox: { screens: BOTH, hash: CRASH },
  modes: { screens: BOTH, hash: "#modes", wait: ".compare-panes .stream" },
  paxos: { screens: BOTH, hash: "#demo=paxos-old-log&at=370ms" },
  protocols: {
    screens: BOTH,
    hash: "#demo=paxos-old-log&at=1.200s&compare=protocol.raft.multi-paxos",
    act: (page) => page.getByRole("region", { name: "Multi-Paxos" }).waitFor(),
  },
  "paxos-lesson": { screens: BOTH, hash: "#lesson=raft-or-paxos&stop=5", act: answered },
  viewer: { screens: BOTH, hash: "#demo=figure-8&stop=4" },
  "viewer-end": { screens: BOTH, hash: "#demo=double-vote&stop=end" },
  whiteboard: { screens: BOTH, hash: "#board=figure-7", wait: ".setup-row" },
  "whiteboard-card": {
    screens: BOTH,
    hash: `${text("servers 3", "start S1 log 1 3", "start S2 log 1 3", "start S3 log 1 2", "set network manual", "at 0ms timeout S1", "at 0ms settle S1 S2", "at 0ms deliver S1->S3 append", "at 0ms stop S3 has another entry 2.")}&in=board`,
    wait: ".check.decides",
  },
  "possible-logs": { screens: BOTH, hash: "#logs=1.2.4_1.2_1.2_1_1.3", wait: ".logs-future" },
  "impossible-logs": { screens: BOTH, hash: "#logs=1.1.2_1_2.2.2", wait: ".logs-answer" },
  exam: { screens: BOTH, hash: "#exam=2.mixed.hard.8.7", wait: "#exam-preview" },
  "exam-sheet": printed("sheet"),
  "exam-key": printed("key"),
  ...PROGRAM_STATES,
  metrics: {
    stored: ["panel"],
    screens: BOTH,
    hash: "#demo=slow-follower&at=1.500s",
    act: async (page) => {
      await page.getByRole("tab", { name: "Metrics" }).click();
    },
  },
  rules: { screens: BOTH, hash: CRASH, act: (page) => page.keyboard.press("!") },
  violation: {
    screens: BOTH,
    hash: "#demo=commit-old-term&in=tools",
    act: async (page) => {
      const fall = page.getByRole("region", { name: "Violated safety property" });
      for (let stops = 0; stops < 8 && !(await fall.count()); stops += 1) {
        await command(page, "speed", { value: 10 });
        await command(page, "play");
        await until(page, "it stops", ({ playing }) => !playing);
      }
      await fall.waitFor();
      await page.keyboard.press("!");
    },
  },
  question: {
    screens: BOTH,
    hash: "#demo=first-election&in=tools",
    act: async (page) => {
      await command(page, "speed", { value: 10 });
      await until(page, "it asks", ({ playing }) => !playing);
    },
  },
  "server-chosen": {
    stored: ["panel"],
    screens: BOTH,
    hash: CRASH,
    act: async (page) => {
      await page.keyboard.press("4");
      await page.keyboard.press("Enter");
    },
  },
  share: { screens: BOTH, hash: CRASH, act: (page) => page.keyboard.press("s") },
  help: { screens: BOTH, act: (page) => page.keyboard.press("?") },
  scenarios: { screens: BOTH, act: (page) => openLibrary(page, "Commitment").then(() => picturesDrawn(page)) },
  exercise: {
    stored: ["tools"],
    screens: BOTH,
    hash: "#demo=two-leaders&in=tools",
    act: async (page) => {
      const at = async (t) => {
        await command(page, "pause");
        await command(page, "seek", { t });
        return until(page, "the moment", (now) => now.t === t);
      };
      await at(1_000_000);
      await page.keyboard.press("x");
      await page.getByRole("button", { name: "Partition", exact: true }).click();
      await at(4_000_000);
      await page.getByText(/^You reached the goal/).first().waitFor();
    },
  },
  observation: {
    stored: ["tools"],
    screens: BOTH,
    hash: "#demo=observed-crash&in=tools",
    act: async (page) => {
      await command(page, "pause");
      await command(page, "seek", { t: 1_000_000 });
      await page.getByRole("textbox", { name: "Caption" }).fill("S1 has crashed.");
    },
  },
  "written-answer": {
    screens: BOTH,
    hash: text("title Why?", "servers 3", 'at 1ms ask text "Why can two servers not both win this election?"').concat("&in=tools"),
    act: async (page) => {
      await command(page, "speed", { value: 10 });
      await page.getByRole("textbox", { name: "Your answer" }).fill("Each server votes once in a term.");
    },
  },
  "long-keys": {
    screens: BOTH,
    hash: text("clients 2", "at 0ms timeout S1", "at 300ms write balance=20", "at 400ms append account abcdef by C2", "at 500ms write x=1"),
    act: async (page) => {
      await command(page, "pause");
      await command(page, "seek", { t: 700_000 });
    },
  },
  "class-results": { screens: BOTH, hash: EXERCISE, act: (page) => results(page) },
  "class-texts": {
    screens: BOTH,
    hash: EXERCISE,
    act: async (page) => {
      await results(page);
      for (const name of ["Ada Example", "Ben Other"]) await button(page, `Compare the text of ${name}`).click();
      await button(page, "Compare these two").click();
    },
  },
  chinese: {
    stored: ["panel", "diagram"],
    screens: BOTH,
    hash: CRASH,
    query: "?lang=zh-Hans",
  },
  "chinese-scenarios": {
    screens: BOTH,
    query: "?lang=zh-Hans",
    act: (page) => openLibrary(page, "从这里开始").then(() => picturesDrawn(page)),
  },
  projector: { screens: ["desktop"], query: "?theme=projector", hash: CRASH },
  "projector-figure-8": { screens: ["desktop"], query: "?theme=projector", hash: "#demo=figure-8&at=330ms" },
  "projector-why": {
    screens: ["desktop"],
    query: "?theme=projector",
    hash: CRASH,
    act: async (page) => {
      await page.keyboard.press("2");
      await page.keyboard.press("/");
    },
  },
  "bad-link": {
    screens: BOTH,
    hash: text("at 0ms crsh S1"),
    act: (page) => page.getByRole("alert").waitFor(),
  },
  "cannot-run": {
    allow: /has no WebAssembly/,
    wait: "[role=alert]",
    prepare: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
  },
};

const SCREENS = {
  desktop: { viewport: { width: 1280, height: 800 } },
  phone: { viewport: { width: 390, height: 844 }, touch: true, context: { deviceScaleFactor: 2 } },
  embed: { viewport: { width: 640, height: 400 }, query: "?embed=1" },
};

const words = process.argv.slice(2);
const out = words.find((word) => word.startsWith("--out="))?.slice(6) ?? "target/shots";
const named = words.filter((word) => !word.startsWith("--"));
const unknown = named.filter((name) => !(name in STATES));
if (unknown.length > 0) {
  console.error(`no state ${unknown.join(", ")}; there are: ${Object.keys(STATES).join(", ")}`);
  process.exit(2);
}

mkdirSync(out, { recursive: true });
const browser = await launch();
// An answer has figures in frames, which the strict policy of the tests forbids.
const server = await servePage({ policy: null });
for (const [state, { act, serve, needs, screens = Object.keys(SCREENS), query = "", ...where }] of Object.entries(STATES)) {
  if (named.length > 0 && !named.includes(state)) continue;
  if (needs && spawnSync(needs, ["version"]).error) {
    console.error(`${state} is left out: ${needs} is not installed`);
    continue;
  }
  const served = await serve?.();
  for (const screen of screens) {
    for (const colorScheme of ["light", "dark"]) {
      const joined = [SCREENS[screen].query, query.replace("?", "&")].filter(Boolean).join("");
      const { page, problems, close } = await open(browser, server, {
        ...SCREENS[screen],
        ...where,
        ...(served && { url: served.url }),
        query: joined.replace(/^&/, "?"),
        colorScheme,
      });
      await act?.(page, { screen, colorScheme });
      await page.locator(".boot-loading").waitFor({ state: "detached" });
      // New elements fade in.
      await page.waitForTimeout(300);
      const file = join(out, `${state}-${screen}-${colorScheme}.png`);
      await page.screenshot({ path: file, animations: "disabled" });
      console.log(file);
      for (const problem of await problems()) {
        console.error(`  ${problem}`);
        process.exitCode = 1;
      }
      await close();
    }
  }
  served?.end();
}
await browser.close();
await server.close();
