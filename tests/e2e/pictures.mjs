// Retakes the pictures of the manual. Usage: cargo xtask pictures [NAME…]
// A picture that fails keeps its old file, and leaves a screenshot in target/shots.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { atRest } from "../../xtask/built-page/visitor.mjs";
import { launch, open } from "./lib/browser.mjs";
import { EXAMPLE_NOTES, readPartition } from "./lib/inline.mjs";
import { serveLab } from "./lib/lab.mjs";
import { picturesDrawn } from "./lib/library.mjs";
import { examples } from "./lib/manual.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { button, command, openSettings, showEvents, state, until } from "./lib/play.mjs";
import { PROGRAM_STATES } from "./lib/program-shots.mjs";
import { servePage } from "./lib/server.mjs";
import { Author } from "./lib/whiteboard.mjs";
import { Camera, stopClock } from "./pictures/camera.mjs";
import { encode } from "./pictures/encode.mjs";
import { addInter, requireInter, TEXT_FLAGS } from "./pictures/font.mjs";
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

/** The parts that docs/interface.md explains, in its order, each with the side on which its number stands. */
const NUMBERED = [
  ["#server-1 .face", "above"],
  ["#server-5 .face", "left"],
  [".capsule >> nth=-1", "right"],
  ["#log-1 .cell:last-of-type", "right"],
  [".wall", "end"],
  [".pips", "left"],
];

/** The distance from a part's edge to the centre of its number. */
const NUMBER_GAP = 16;

/** Puts a number beside each part. */
async function annotate(page) {
  await atRest(page);
  for (const [index, [selector, side]] of NUMBERED.entries()) {
    const { x, y, width, height } = await page.locator(selector).first().boundingBox();
    const [left, top] = {
      left: [x - NUMBER_GAP, y + height / 2],
      right: [x + width + NUMBER_GAP, y + height / 2],
      above: [x + width / 2, y - NUMBER_GAP],
      end: [x + width - NUMBER_GAP, y + height + NUMBER_GAP],
    }[side];
    const style = `position: fixed; left: ${left}px; top: ${top}px; translate: -50% -50%; width: 22px; border-radius: 50%;
      background: #ffd43b; outline: 1px solid; color: #000; font: bold 14px/22px Inter; text-align: center`;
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
  await author.press("Deliver");
  await author.keep("S2 refuses: its last term is newer.");
  await author.press(/S1 has the longest log/);
  await author.menu("S3", "Crash");
  await author.press(/Read from the start/);
  await page.locator(".stop-list button").last().click();
}

/** Overloads a cluster and then switches on pipelining, as the first steps of docs/settings.md do. */
async function overload(page) {
  const panel = await openSettings(page);
  const load = panel.getByRole("textbox", { name: "Writes per second, value" });
  const runUntil = async (t) => {
    await command(page, "pause");
    await command(page, "seek", { t });
    await until(page, `${t} µs`, (now) => now.t === t);
  };
  await runUntil(400_000);
  await load.fill("3000");
  await load.press("Enter");
  await runUntil(2_500_000);
  await button(panel, "Pipelined").click();
  await runUntil(4_800_000);
  await page.mouse.move(0, 0);
}

/** Takes the first two steps of "Follow a message" in docs/interface.md. */
async function followMessage(page) {
  await button(page, /from S1 to S2/).click();
  await button(page, "Follow it to").click();
  await page.mouse.move(0, 0);
}

/** Makes shared links start with a host's URL instead of the test server's. */
const setPublicUrl = (page) =>
  page.addInitScript(() => {
    if (window === top) localStorage["raft-playground.public-url"] = "https://example.org/raft/";
  });

/** Films the card of the written entry, and from its history the message that copied it. */
async function filmCards(page, camera) {
  const read = async (target, content) => {
    await camera.click(target);
    await camera.until("a card", () => content.isVisible());
    await camera.roll(400);
    camera.hold(4_000);
  };
  await read(page.locator("#log-5 .cell", { hasText: "x=1" }), page.getByText("Entry 2 is committed:"));
  camera.useAsPoster();
  await read(button(page, /^Show the message: Entry 2 is copied/), page.getByText("Is term at least currentTerm?"));
}

/** Films an election, a write, the leader's crash and the write's cards in the sandbox. */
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
  camera.hold(1_000);
  await filmCards(page, camera);
  save(name, await encode(camera.frames));
}

async function cutMarks(page) {
  page.setDefaultTimeout(10_000);
  for (const [name, mark] of Object.entries(MARKS)) {
    try {
      const clip = await showMark(page, mark);
      save(`mark-${name}`, await screenshot(page, { clip, quality: 95 }));
    } catch (error) {
      fail(`mark-${name}`, error);
    }
  }
}

async function photograph(page, name) {
  save(name, await screenshot(page, { quality: 80 }));
}

async function photographDialog(page, name) {
  await page.evaluate(() => document.activeElement.blur());
  const { x, y, width, height } = await page.getByRole("dialog").boundingBox();
  // The backdrop shows through the round corners.
  const inset = 6;
  const clip = { x: x + inset, y: y + inset, width: width - 2 * inset, height: height - 2 * inset, scale: 1 };
  save(name, await screenshot(page, { clip, quality: 80 }));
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

/** Reports a picture that is not retaken. The others still are. */
function fail(name, error) {
  console.error(`${name} failed: ${error.message}`);
  process.exitCode = 1;
}

/** Waits for an element, and fails if it lies outside the window. */
async function requireInView(page, selector) {
  const { x, y, width, height } = await page.locator(selector).filter({ visible: true }).first().boundingBox();
  const window = page.viewportSize();
  const [across, down] = [(x + width / 2) / window.width, (y + height / 2) / window.height];
  if (Math.min(across, down) < 0 || Math.max(across, down) > 1) throw new Error(`${selector} is outside the picture`);
}

const WIDE = { width: 1280, height: 800 };

/** Each picture has the options of `open`. `capture` takes it after `act`, once all that it `shows` is in view. */
const PICTURES = {
  // GitHub shrinks a wide picture, but the ring needs this width beside the card.
  readme: {
    stored: ["tools", "panel"],
    viewport: { width: 1080, height: 660 },
    prepare: stopClock,
    capture: filmSandbox,
  },
  marks: { stored: ["tools"], viewport: { width: 1100, height: 640 }, reducedMotion: "reduce", capture: cutMarks },
  load: {
    stored: ["tools"],
    paused: true,
    viewport: { width: 1200, height: 800 },
    act: overload,
    shows: [
      ".load-charts",
      'role=slider[name="Writes per second"]',
      'text="Pipelined"',
      ".bar-known",
      "text=keeps up with 3,000",
    ],
  },
  library: { hash: "#library=elections", viewport: WIDE, act: picturesDrawn, shows: [".topics", "[data-story]"] },
  sandbox: {
    hash: "#demo=leader-crash&at=585ms",
    viewport: WIDE,
    stored: ["diagram"],
    act: showEvents,
    shows: ["#log-1 .cell", "text=S4 becomes the leader", "text=/^no leader, /"],
  },
  parts: {
    query: "?embed=1&view=rows&controls=0&caption=0&poster=0&links=0",
    hash: `${linkTo(ALL_PARTS)}&at=245ms`,
    viewport: { width: 720, height: 520 },
    act: annotate,
    shows: NUMBERED.map((_, index) => `body > b:text-is("${index + 1}")`),
  },
  message: {
    hash: `${linkTo(ALL_PARTS)}&at=115ms&in=tools`,
    viewport: { width: 1200, height: 660 },
    reducedMotion: "reduce",
    act: followMessage,
    shows: ["text=Is term at least currentTerm?", "text=Follow the reply"],
  },
  course: { hash: "#lesson=one-vote&stop=6", shows: ["text=One x, two answers", "text=Which rule would you add?"] },
  game: {
    hash: "#level=anyone&moves=w11s12t3",
    shows: ["text=Level 7", "text=3 moves", "text=starts an election for term 2"],
  },
  whiteboard: {
    hash: "#board=figure-7",
    viewport: WIDE,
    shows: [".setup-row >> nth=6", "text=Raft can reach these logs"],
  },
  "first-story": {
    hash: "#whiteboard",
    viewport: { width: 1100, height: 800 },
    reducedMotion: "reduce",
    act: drawFirstStory,
    shows: ["#story-says:has-text('refuses')", ".check.decides"],
  },
  checks: { hash: `${linkTo(LOG_REPAIR)}&in=board`, viewport: WIDE, shows: [".check.decides"] },
  teach: {
    hash: "#teach",
    viewport: { width: 1280, height: 900 },
    prepare: setPublicUrl,
    shows: ["text=/^Slide \\d+ of/"],
  },
  exercise: {
    hash: linkTo(examples("docs/authoring.md")[0]),
    viewport: { width: 1100, height: 740 },
    shows: ["text=Make a second server the leader"],
  },
  scenario: {
    hash: `${linkTo(examples("docs/scenario-guide.md")[0])}&stop=end`,
    shows: ["#story-says:has-text('still has')"],
  },
  embed: {
    query: "?embed=1",
    hash: "#demo=leader-crash&stop=3",
    viewport: { width: 640, height: 475 },
    shows: ["#log-1 .cell", "text=/^3 of \\d/"],
  },
  notes: {
    ...EXAMPLE_NOTES,
    viewport: { width: 760, height: 630 },
    reducedMotion: "reduce",
    act: readPartition,
    shows: ['a[href="#partition"][aria-current]', "#partition", "text=entry is overwritten"],
  },
  diagnosis: {
    hash: "#library",
    viewport: { width: 1024, height: 600 },
    act: (page) => page.locator("#library-words").fill("etcdmain: member a1 has already been bootstrapped"),
    shows: ["text=Read-only checks"],
  },
  paxos: {
    hash: "#demo=paxos-old-log&at=600ms&compare=protocol.raft.multi-paxos",
    viewport: { width: 1280, height: 1000 },
    shows: [
      "text=without a leader, and Raft",
      'role=region[name="Raft"] >> text=candidate',
      'role=region[name="Multi-Paxos"] >> text=leader',
    ],
    capture: photographDialog,
  },
  code: { ...PROGRAM_STATES["code-failed"], viewport: WIDE, shows: ["main >> text=Raft does this instead"] },
  lab: { serve: serveFailingLab, viewport: WIDE, shows: ["text=Look at raft/raft.go", ".inspect-card"] },
};

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in PICTURES));
if (unknown.length > 0) {
  console.error(`no picture ${unknown.join(", ")}; there are: ${Object.keys(PICTURES).join(", ")}`);
  process.exit(2);
}

const browser = await launch(TEXT_FLAGS);
const server = await servePage({ unpacked: true });

async function take(name, { serve, prepare, act, shows = [], capture = photograph, ...where }) {
  const served = await serve?.();
  let opened;
  try {
    opened = await open(browser, server, {
      viewport: { width: 1024, height: 640 },
      ...where,
      url: served?.url,
      prepare: (page) => Promise.all([addInter(page), prepare?.(page)]),
    });
    const { page, problems } = opened;
    await act?.(page);
    for (const selector of shows) await requireInView(page, selector);
    // New elements fade in.
    await page.waitForTimeout(1500);
    await requireInter(page);
    await capture(page, name);
    const found = await problems();
    if (found.length > 0) throw new Error(found.join("\n"));
  } catch (error) {
    await opened?.page.screenshot({ path: `target/shots/failed-${name}.png` });
    throw error;
  } finally {
    await opened?.close();
    served?.end();
  }
}

for (const name of asked.length > 0 ? asked : Object.keys(PICTURES)) {
  await take(name, PICTURES[name]).catch((error) => fail(name, error));
}
await browser.close();
await server.close();
