// The marks that docs/interface.md explains, each cut from a run that has it.

import { openLink, state } from "../lib/play.mjs";
import { fail, save, screenshot } from "./capture.mjs";

const story = (name, stop) => `#demo=${name}&stop=${stop}`;
const run = (text, place) => `#text=${encodeURIComponent(`raft 1\nservers 3\n${text}\n`)}&${place}`;

const REPAIR = `drawn
start S1 log 1 3
start S2 log 1 3
start S3 log 1 2 2 2
set network manual
at 0ms timeout S1
at 0ms settle S1 S2
at 0ms deliver S1->S3 append
at 0ms deliver S3->S1
at 0ms stop S1 lowers nextIndex.
at 0ms deliver S1->S3 append
at 0ms stop S3 removes three entries.`;

const SLOW_FOLLOWER = `set latency 2ms
set replication pipelined
set load 500/s
at 0ms timeout S1
at 300ms pause S3`;

const LOST = `set latency 10ms
at 0ms timeout S1
at 100ms write x=1
at 115ms drop S1->S2 append
note Lost.`;

const ONE_WAY = `at 0ms timeout S1
at 100ms cut S2->S1
cut S3->S1
note S1 hears nothing.`;

const MARGIN = 6;
const MAX_WIDTH = 380;

/** Each mark has the link of a run, and the selectors of the elements that its picture is cut around. */
const MARKS = {
  delayed: [story("delayed-append", 1), ".messages .held", ".messages .queued", "#server-3 .face"],
  lost: [run(LOST, "stop=1"), ".untravelled", ".capsule >> nth=0", "#server-2 .face"],
  "one-way": [run(ONE_WAY, "stop=1"), ".links .one-way", ".server .face"],
  stream: [story("streaming-heartbeats", 5), ".links .stream", ".server .face", ".capsule"],
  votes: [story("longer-log", 3), ".refusals", "#server-1 .face", "#server-1 .role"],
  removed: [run(REPAIR, "stop=2"), ".replaced", "#log-3 .signs-of-log", "#log-3 .cell"],
  folded: [story("learner-promotion", "end"), ".headings text:text-is('1–5')", "#log-1 .fold >> nth=0", "#log-1 .cell"],
  configuration: [story("joint-consensus", 3), "#log-1 .cell:has-text('joint')"],
  "next-index": [run(REPAIR, "stop=1"), "#log-3 .next-index", "#log-3 .cell", "#server-3 .next-label"],
  unacknowledged: [story("streaming-heartbeats", 2), ".unacknowledged >> nth=0", "#log-1 .cell"],
  retried: [story("duplicate-request", 3), ".retried text >> nth=0", ".effect >> nth=0", "#log-2 .cell"],
  voters: [story("one-way-link", 1), ".rail"],
  disk: [story("power-cut", 1), ".tray >> nth=0", "text:text-is('on disk') >> nth=0"],
  leases: [story("lease-clock-skew", 2), ".unsafe-lease", ".leases text"],
  violation: [story("no-prev-check", 3), ".conflicting-facts", "#log-1 .cell", "#log-2 .cell"],
  progress: [
    run("at 0ms timeout S1\nat 100ms write x=1\nat 2s note Done.", "at=300ms&in=tools"),
    "#log-2 .next",
    "#log-2 .cell",
  ],
  load: [run(SLOW_FOLLOWER, "at=450ms"), ".bar-known", ".commit-name", ".distance", ".lag"],
};

/** Opens the run of a mark, and returns the area of the page that shows the mark, with its scale. */
async function showMark(page, [link, ...selectors]) {
  await openLink(page, link);
  await state(page);
  const parts = selectors.map((selector) => page.locator(`.picture ${selector}`));
  for (const part of parts) await part.first().waitFor({ state: "attached" });
  // The picture fits itself to the new run over the next frames.
  await page.waitForTimeout(700);
  const boxes = [];
  for (const part of parts) {
    boxes.push(...(await part.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()))));
  }
  const edges = (side) => boxes.map((box) => Math.round(box[side]));
  const x = Math.min(...edges("left")) - MARGIN;
  const y = Math.min(...edges("top")) - MARGIN;
  const width = Math.max(...edges("right")) + MARGIN - x;
  const height = Math.max(...edges("bottom")) + MARGIN - y;
  const window = page.viewportSize();
  if (x < 0 || y < 0 || x + width > window.width || y + height > window.height) {
    throw new Error("a part of the mark is hidden or outside the window");
  }
  return { x, y, width, height, scale: Math.min(1, MAX_WIDTH / width) };
}

/** Saves a picture of each mark. */
export async function cutMarks(page) {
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
