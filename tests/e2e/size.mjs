// Weighs each way into the page: every file that the browser fetches, and the icon, as brotli sends it.
// When it is too much: the target folder has a list of the functions of each file, such as `first-visit.txt`.

import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

import { launch, open } from "./lib/browser.mjs";
import { endOf, hurried, hurry } from "./lib/hurried.mjs";
import { watchPicture } from "./lib/picture.mjs";
import { SHARE_LINK } from "./lib/random-scenarios.mjs";
import { DIST, servePage } from "./lib/server.mjs";
import { course, shippedScenarios } from "./lib/shipped.mjs";

const texts = shippedScenarios();
const longest = (all) => [...all].reduce((a, b) => (b[1].length > a[1].length ? b : a))[0];
const [demo, lesson] = [longest(texts), longest(course().map(({ name, texts: own }) => [name, [...own.values()].join("")]))];
const play = (name) => (page) => hurried(page, "playTo", endOf(texts.get(name)), 0.4);
const inspect = (page) => page.locator("#server-1").click().then(() => page.locator(".inspect").waitFor());

/** The ways in. A way without an `act` ends with its first picture. */
const WAYS = [
  { name: "the first picture", limit: 230_000 },
  { name: "a share link", limit: 550_000, hash: SHARE_LINK, act: play("leader-crash") },
  { name: "a link to the longest scenario", limit: 550_000, hash: `#demo=${demo}`, act: play(demo) },
  { name: "a figure with all parts", limit: 550_000, query: "?embed=1&view=all&controls=all", hash: `#demo=${demo}`, act: play(demo) },
  { name: "the longest lesson", limit: 600_000, hash: `#lesson=${lesson}`, act: (page) => hurried(page, "learn", 1) },
  { name: "an exercise", limit: 600_000, hash: "#demo=two-leaders", act: play("two-leaders") },
  { name: "a link, and a click on a server", limit: 600_000, hash: SHARE_LINK, act: inspect },
  { name: "a level", limit: 600_000, hash: "#level=figure-8", act: (page) => hurried(page, "gamble", 0, 30) },
];

const MODULE_LIMIT = 1_650_000;

const browser = await launch();
for (const way of WAYS) report(way.name, await fetchedBy(way), way.limit);
await browser.close();
report("the whole module", readdirSync(DIST).filter((name) => /^playground-.*\.wasm$/.test(name)), MODULE_LIMIT);

/** Returns the files of a way. The server counts them, so that those of a service worker count, too. */
async function fetchedBy({ query, hash, act }) {
  const paths = [];
  const server = await servePage({ prefix: "/", missing: (path) => void paths.push(path) });
  const prepare = (page) => (act ? hurry(page) : page.addInitScript(watchPicture));
  const { page, problems, close } = await open(browser, server, { query, hash, layout: "start", prepare, context: { serviceWorkers: "allow" } });
  await act?.(page);
  await page.locator("html[data-loaded]").waitFor({ state: "attached" });
  await page.waitForLoadState("networkidle");
  await page.waitForTimeout(500);
  const later = act ? [] : await page.evaluate(afterPicture);
  // A browser without a window fetches no icon; all others do.
  const icon = await page.locator("link[rel~=icon]").evaluate((link) => new URL(link.href).pathname);
  const found = await problems();
  await close();
  await server.close();
  if (found.length > 0) throw new Error(found.join("\n"));
  const counted = [...paths.filter((path) => path !== icon && !later.includes(path)), icon];
  return counted.map((path) => path.slice(1) || "index.html");
}

/** Runs in the page: the files whose requests began when the picture stood. */
async function afterPicture() {
  const { placed } = await globalThis.firstPicture;
  return performance.getEntriesByType("resource").filter(({ startTime }) => startTime >= placed).map(({ name }) => new URL(name).pathname);
}

function report(title, files, limit) {
  const sizeOf = (name, ending) => statSync(join(DIST, existsSync(join(DIST, name + ending)) ? name + ending : name)).size;
  const rows = files.map((name) => ({ name, sizes: ["", ".gz", ".br"].map((ending) => sizeOf(name, ending)) }));
  const sums = [0, 1, 2].map((column) => rows.reduce((sum, { sizes }) => sum + sizes[column], 0));
  const print = (cells, name) => console.log(`${cells.map((cell) => String(cell).padStart(9)).join(" ")}  ${name}`);
  print(["bytes", "gzip", "brotli"], title);
  for (const { name, sizes } of rows.sort((a, b) => b.sizes[2] - a.sizes[2])) print(sizes, name);
  const holds = rows.length > 0 && sums[2] <= limit;
  print(sums, `together: ${holds ? "within" : "MORE THAN"} the limit of ${limit}\n`);
  if (!holds) process.exitCode = 1;
}
