// Retakes the pictures of the manual. Usage: cargo xtask pictures [NAME…]

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch, open } from "./lib/browser.mjs";
import { serveLab } from "./lib/lab.mjs";
import { examples } from "./lib/manual.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { button, state } from "./lib/play.mjs";
import { PROGRAM_STATES } from "./lib/program-shots.mjs";
import { servePage } from "./lib/server.mjs";
import { Author } from "./lib/whiteboard.mjs";
import { Camera, stopClock } from "./pictures/camera.mjs";
import { encode } from "./pictures/encode.mjs";
import { MARKS, showMark } from "./pictures/marks.mjs";

const MAX_BYTES = 1_000_000;

const linkTo = (text) => `#text=${encodeURIComponent(text)}`;

const LOG_REPAIR = `raft 1
drawn
title A follower with another entry
servers 3
start S1 log 1 3
start S2 log 1 3
start S3 log 1 2
set network manual
at 0ms timeout S1
at 0ms settle S1 S2
at 0ms deliver S1->S3 append
at 0ms stop S3 has another entry 2.
`;

const ALL_PARTS = `raft 1
servers 5
set latency 10ms
at 0ms timeout S1
at 100ms write x=1 to S1
at 200ms partition S1 S2 S3 | S4 S5
at 230ms write x=2 to S1
`;

/** The parts that docs/interface.md explains, in its order, each with its number's offset from the top left corner. */
const NUMBERED = [
  ["#server-1 .face", 52, -12],
  ["#server-5 .face", -30, 18],
  [".capsule", 8, -20],
  ["#log-1 .cell:last-of-type", 58, 12],
  [".wall", 160, 14],
  [".pips", 180, -6],
];

/** Puts a number beside each part. */
async function annotate(page) {
  for (const [index, [selector, right, down]] of NUMBERED.entries()) {
    const { x, y } = await page.locator(selector).first().boundingBox();
    const style = `position: fixed; left: ${x + right}px; top: ${y + down}px; width: 22px; border-radius: 50%;
      background: #ffd43b; outline: 1px solid; color: #000; font: bold 14px/22px sans-serif; text-align: center`;
    await page.evaluate(
      ([style, textContent]) =>
        document.body.append(Object.assign(document.createElement("b"), { style, textContent })),
      [style, index + 1],
    );
  }
}

async function serveFailingLab() {
  const folder = mkdtempSync(join(tmpdir(), "pictures-"));
  writeOneFile(join(folder, "page.html"));
  const { child, address } = await serveLab(folder, "monarch", "hasty", "at 250ms write x=1\nat 1s expect safe");
  child.on("exit", () => rmSync(folder, { recursive: true }));
  return { url: address, end: () => child.kill() };
}

/** Follows the tutorial of docs/whiteboard.md, and reads the story up to its last stop. */
async function drawFirstStory(page) {
  const author = new Author(page);
  await author.logs("S1", "5 6 7", "5 8", "5 8");
  await author.keep("S1 has the longest log.");
  await author.press("Time out: S1");
  await author.pile(1, 2);
  await author.keep("What will S2 answer?");
  await author.press("Deliver", /^Keep this stop/, /S1 has the longest log/);
  await author.menu("S3", "Crash");
  await author.press(/Read from the start/);
  await page.locator(".stop-list button").last().click();
}

/** Makes shared links start with a host's URL instead of the test server's. */
const setPublicUrl = (page) =>
  page.addInitScript(() => {
    if (window === top) localStorage["raft-playground.public-url"] = "https://example.org/raft/";
  });

/** Films an election, a write and the leader's crash in the sandbox. */
async function filmSandbox(page, name) {
  const camera = new Camera(page, await page.context().newCDPSession(page), { x: 700, y: 470 });
  const committed = (index, count) => async () =>
    (await state(page)).servers.filter(({ commit }) => commit >= index).length >= count;
  await camera.until("the first leader's commit", committed(1, 5));
  await camera.click(button(page, "Write x=1"));
  await camera.until("the write on all servers", committed(2, 5));
  camera.hold(1_000);
  await camera.click(button(page, "Crash leader"));
  await camera.until("the next leader's commit", committed(3, 4));
  camera.hold(3_000);
  save(name, await encode(camera.frames));
}

async function cutMarks(page) {
  for (const [name, mark] of Object.entries(MARKS)) {
    const clip = await showMark(page, mark);
    save(`mark-${name}`, await screenshot(page, { clip, quality: 95 }));
  }
}

async function photograph(page, name) {
  save(name, await screenshot(page, { quality: 80 }));
}

/** Returns a screenshot as WebP, which keeps the repository small. */
async function screenshot(page, options) {
  const tools = await page.context().newCDPSession(page);
  const { data } = await tools.send("Page.captureScreenshot", { format: "webp", ...options });
  return Buffer.from(data, "base64");
}

function save(name, image) {
  const path = `docs/pictures/${name}.webp`;
  if (image.length >= MAX_BYTES) throw new Error(`${path} has ${image.length} bytes; keep it under ${MAX_BYTES}`);
  writeFileSync(new URL(`../../${path}`, import.meta.url), image);
  console.log(`${path} (${Math.ceil(image.length / 1_000)} KB)`);
}

const WIDE = { width: 1280, height: 800 };

/** Each picture has the options of `open`. `capture` takes it after `act`, once the element `shows` is visible. */
const PICTURES = {
  // GitHub shows a README about this wide, so the text keeps its size.
  readme: { stored: ["tools"], viewport: { width: 840, height: 620 }, prepare: stopClock, capture: filmSandbox },
  marks: { stored: ["tools"], viewport: { width: 1100, height: 640 }, reducedMotion: "reduce", capture: cutMarks },
  library: { hash: "#library=elections", viewport: WIDE, shows: "main svg" },
  sandbox: { hash: "#demo=leader-crash&at=585ms", viewport: WIDE, stored: ["panel", "diagram"] },
  parts: {
    query: "?embed=1&view=rows&controls=0&caption=0&poster=0&links=0",
    hash: `${linkTo(ALL_PARTS)}&at=245ms`,
    viewport: { width: 720, height: 520 },
    act: annotate,
  },
  course: { hash: "#lesson=one-vote&stop=6" },
  game: { hash: "#level=anyone&moves=w11s12t3" },
  whiteboard: { hash: "#board=figure-7", viewport: WIDE, shows: ".setup-row" },
  "first-story": {
    hash: "#whiteboard",
    viewport: { width: 1024, height: 700 },
    reducedMotion: "reduce",
    act: drawFirstStory,
    shows: "#story-says",
  },
  checks: { hash: `${linkTo(LOG_REPAIR)}&in=board`, viewport: WIDE, shows: ".check.decides" },
  teach: {
    hash: "#teach",
    viewport: { width: 1280, height: 900 },
    prepare: setPublicUrl,
    shows: "text=/^Slide \\d+ of/",
  },
  exercise: { hash: linkTo(examples("docs/authoring.md")[0]), shows: "text=Make a second server the leader" },
  scenario: { hash: `${linkTo(examples("docs/scenario-guide.md")[0])}&stop=end`, shows: "#story-says" },
  embed: { query: "?embed=1", hash: "#demo=leader-crash&stop=3", viewport: { width: 640, height: 475 } },
  diagnosis: {
    hash: "#library",
    act: (page) => page.locator("#library-words").fill("etcdmain: member a1 has already been bootstrapped"),
    shows: "text=Read-only checks",
  },
  paxos: {
    hash: "#demo=paxos-old-log&at=1.200s&compare=protocol.raft.multi-paxos",
    viewport: WIDE,
    shows: "dialog svg",
  },
  code: { ...PROGRAM_STATES["code-failed"], viewport: WIDE },
  lab: { serve: serveFailingLab, shows: "text=Look at raft/raft.go" },
};

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in PICTURES));
if (unknown.length > 0) {
  console.error(`no picture ${unknown.join(", ")}; there are: ${Object.keys(PICTURES).join(", ")}`);
  process.exit(2);
}

const browser = await launch();
const server = await servePage();

async function take(name, { act, shows = ".picture .server", capture = photograph, ...where }) {
  const { page, problems, close } = await open(browser, server, { viewport: { width: 1024, height: 640 }, ...where });
  await act?.(page);
  await page.locator(shows).filter({ visible: true }).first().waitFor({ timeout: 60_000 });
  // New elements fade in, and the library draws its cards one by one.
  await page.waitForTimeout(1500);
  await capture(page, name);
  const found = await problems();
  if (found.length > 0) throw new Error(`${name}: ${found.join("\n")}`);
  await close();
}

for (const name of asked.length > 0 ? asked : Object.keys(PICTURES)) {
  const served = await PICTURES[name].serve?.();
  await take(name, { ...PICTURES[name], url: served?.url }).finally(() => served?.end());
}
await browser.close();
await server.close();
