// Weighs each entry point: every file that the browser fetches, and the icon, with gzip. The limit catches a tool that
// slips into the first chunk, usually by a direct call that belongs in a table of `web/src/app/chunks.rs`.

import { existsSync, statSync } from "node:fs";
import { join } from "node:path";

import { launch, open } from "./lib/browser.mjs";
import { endOf, hurried, hurry } from "./lib/hurried.mjs";
import { iframe as iframeOf, notes } from "./lib/notes.mjs";
import { DIST, servePage, serveSite } from "./lib/server.mjs";
import { embedCode } from "./lib/share.mjs";
import { course, SHARE_LINK, shippedScenarios } from "./lib/shipped.mjs";

const texts = shippedScenarios();
const longest = (all) => [...all].reduce((a, b) => (b[1].length > a[1].length ? b : a))[0];
const [demo, lesson] = [longest(texts), longest(course().map(({ name, texts: own }) => [name, [...own.values()].join("")]))];
const read = (page) => hurried(page, "read");
const play = (name) => (page) => read(page).then(() => hurried(page, "playTo", endOf(texts.get(name)), 0.4));
async function inspect(page) {
  await page.locator("#server-1").click();
  await page.locator("#inspect-reason").waitFor();
}

/**
 * The limit of a story's link and its default embed. It stays, like the next two: a new feature goes into a later chunk.
 * The other sizes are only reported.
 */
const OF_STORY = 965_000;

/** The limit of the home page. */
const OF_HOME = 1_000_000;

/** The limit of an embed with the charts of a load, which come in a chunk of their own. */
const OF_CHART = 1_300_000;

// An embed is measured on another site, in the code that the Share dialog writes for it.
const browser = await launch();
const author = await servePage({ prefix: "/" });
const shared = await open(browser, author, { hash: `#demo=${demo}` });
const iframe = await embedCode(shared.page, "Iframe");
const component = await embedCode(shared.page, "Component");
await shared.close();
await author.close();

const LOAD = encodeURIComponent("raft 1\nset load 100/s\nat 1s crash leader\nat 3s mark End\n");
const chartOf = (options) => iframeOf(author.url(`?embed=1&${options}#text=${LOAD}&at=3s`));
const showCharts = (page) => page.frameLocator("iframe").locator(".load-charts").waitFor({ timeout: 60_000 });

const WAYS = [
  { name: "the home page", limit: OF_HOME, act: (page) => hurried(page, "frames", 20) },
  { name: "a share link", limit: OF_STORY, hash: SHARE_LINK, act: read },
  { name: "a link to the longest scenario", limit: OF_STORY, hash: `#demo=${demo}`, act: read },
  // The sandbox fetches its cards after its first picture.
  { name: "the same, played on in the sandbox", hash: `#demo=${demo}`, act: play(demo) },
  { name: "two iframes", limit: OF_STORY, snippet: iframe.repeat(2), act: inEmbeds(read) },
  { name: "two components", limit: OF_STORY, snippet: component.repeat(2), act: inEmbeds(read) },
  { name: "the same, played on in the sandbox", snippet: component.repeat(2) },
  { name: "two iframes with all parts", snippet: iframe.replace("?embed=1", "$&&view=all&controls=all").repeat(2) },
  { name: "an inline chart", limit: OF_CHART, snippet: chartOf("view=charts&inline=1"), act: showCharts },
  { name: "an embed with the cluster and its charts", limit: OF_CHART, snippet: chartOf("charts=1"), act: showCharts },
  { name: "an embedded trial", snippet: iframeOf(author.url("?embed=1#trial=batch")), act: showTrial },
  { name: "the longest lesson", hash: `#lesson=${lesson}`, act: (page) => hurried(page, "learn", 1) },
  { name: "an exercise", hash: "#demo=two-leaders", act: play("two-leaders") },
  { name: "a link, and the card of a server", hash: `${SHARE_LINK}&stop=1`, act: inspect },
  // The first move also starts the offline copy, for which nobody waits.
  { name: "the whiteboard", serviceWorkers: "block", hash: "#board", act: (page) => page.getByRole("button", { name: "Time out: S1" }).click() },
  { name: "a level", hash: "#level=figure-8", act: (page) => hurried(page, "gamble", 0, 30) },
];

for (const way of WAYS) report(way.name, await fetchedBy(way), way.limit);
await browser.close();

/** Returns the files of a way. The server counts them, so that those of a service worker count, too. */
async function fetchedBy({ hash, snippet, act = inEmbeds(play(demo)), serviceWorkers = "allow" }) {
  const paths = [];
  const server = await servePage({ prefix: "/", cached: Boolean(snippet), missing: (path) => void paths.push(path) });
  const site = snippet && (await serveSite({ "/": notes(snippet.replaceAll(author.origin, server.origin)) }));
  const place = site ? { url: site.url(), wait: null } : { hash };
  const { page, problems, close } = await open(browser, server, { ...place, prepare: hurry, context: { serviceWorkers } });
  await act(page);
  await page.waitForLoadState("networkidle");
  await page.waitForTimeout(500);
  // A browser without a window fetches no icon; all others do, except for an iframe.
  const icon = !site && await page.locator("link[rel~=icon]").evaluate((link) => new URL(link.href).pathname);
  const found = await problems();
  await close();
  await server.close();
  await site?.close();
  if (found.length > 0) throw new Error(found.join("\n"));
  const counted = [...paths.filter((path) => path !== icon), ...(icon ? [icon] : [])];
  return counted.map((path) => path.slice(1) || "index.html");
}

/** Returns the function that does something in both embeds of a page. */
function inEmbeds(act) {
  return (page) => visitEmbeds(page, act);
}

async function visitEmbeds(page, act) {
  // An embed obeys only its parent, which therefore returns the reader's commands and their replies.
  await page.evaluate(() => addEventListener("message", ({ data, source }) => data.id && source.postMessage(data, "*")));
  for (const place of [0, 1]) {
    await page.locator("body > :is(iframe, raft-playground)").nth(place).evaluate((embed) => embed.scrollIntoView());
    const frame = await (await page.locator("iframe").nth(place).elementHandle()).contentFrame();
    await frame.locator("html[data-boot=ready]").waitFor({ state: "attached" });
    await act(frame);
  }
}

/** Waits until the embed of a page shows the card and the charts of its trial. */
async function showTrial(page) {
  for (const part of [".trial", ".load-charts"]) await page.frameLocator("iframe").locator(part).waitFor({ timeout: 60_000 });
}

function report(title, files, limit) {
  const sizeOf = (name, ending) => statSync(join(DIST, existsSync(join(DIST, name + ending)) ? name + ending : name)).size;
  const rows = files.map((name) => ({ name, sizes: ["", ".gz", ".br"].map((ending) => sizeOf(name, ending)) }));
  const sums = [0, 1, 2].map((column) => rows.reduce((sum, { sizes }) => sum + sizes[column], 0));
  const print = (cells, name) => console.log(`${cells.map((cell) => String(cell).padStart(9)).join(" ")}  ${name}`);
  print(["bytes", "gzip", "brotli"], title);
  for (const { name, sizes } of rows.sort((a, b) => b.sizes[2] - a.sizes[2])) print(sizes, name);
  const holds = rows.length > 0 && (limit === undefined || sums[1] <= limit);
  print(sums, limit === undefined ? "together\n" : `together: ${holds ? "within" : "MORE THAN"} the limit of ${limit}\n`);
  if (!holds) process.exitCode = 1;
}
