// Takes screenshots of the states in `lib/shot-states.mjs`, and reports those that differ from a baseline.
// Usage: node shots.mjs [--out=FOLDER] [--baseline] [--dark] [STATE…]

import { copyFileSync, existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

import { launch, open } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { settled } from "./lib/place.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";
import { RELEASE, servePage } from "./lib/server.mjs";
import { SCREENS, STATES } from "./lib/shot-states.mjs";
import { compare, summary, writeReport } from "./pictures/changes.mjs";

const MAX_ATTEMPTS = 20;

const { values: options, positionals: prefixes } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string", default: "target/shots" },
    baseline: { type: "boolean" },
    dark: { type: "boolean" },
  },
});

/**
 * Saves a screenshot once two in a row are equal.
 * @param {import("playwright-core").Page} page
 * @param {string} path
 */
async function saveWhenStill(page, path) {
  let previous;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    await frames(page, 10);
    const image = await page.screenshot({ path, animations: "disabled" });
    if (previous?.equals(image)) return;
    previous = image;
  }
  throw new Error("the screen keeps changing");
}

/**
 * @param {{ name: string, state: string, screen: string }} wanted
 * @returns {Promise<import("./pictures/changes.mjs").Shot>}
 */
async function shoot({ name, state, screen }) {
  const { act, isPublished, expectedFaults, ...place } = STATES[state];
  const server = isPublished ? releaseServer : draftServer;
  if (!server) return { name, result: "skipped", notes: ["it needs a release: cargo xtask dist"] };

  // With reduced motion, no run plays by itself, so each state is at a fixed moment.
  const looks = { reducedMotion: "reduce", colorScheme: options.dark ? "dark" : "light" };
  const { page, problems, close } = await open(browser, server, { ...SCREENS[screen], ...looks, ...place });
  try {
    if (!("wait" in place)) await settled(page);
    await act?.(page);
    await page.locator(".boot-loading").waitFor({ state: "detached" });
    const file = join(options.out, "current", `${name}.png`);
    await saveWhenStill(page, file);
    const shot = await compare(options.out, name);
    if (options.baseline) copyFileSync(file, join(options.out, "baseline", `${name}.png`));
    const faults = (await screenFaults(page)).filter((fault) => !expectedFaults?.test(fault));
    shot.notes.push(...(await problems()), ...faults);
    return shot;
  } finally {
    await close();
  }
}

const all = Object.entries(STATES).flatMap(([state, { screens = ["desktop", "phone"] }]) =>
  screens.map((screen) => ({ name: `${state}-${screen}${options.dark ? "-dark" : ""}`, state, screen })),
);
const unknown = prefixes.find((prefix) => !all.some(({ name }) => name.startsWith(prefix)));
if (unknown) {
  console.error(`no state begins with "${unknown}"; the states are ${Object.keys(STATES).join(", ")}`);
  process.exit(2);
}
const chosen = all.filter(({ name }) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)));

for (const folder of ["baseline", "current", "difference"]) mkdirSync(join(options.out, folder), { recursive: true });
// A partly repainted tile has other edges than a new one, depending on the frames before it.
const browser = await launch(["--disable-partial-raster"]);
// Playwright hides the caret with a style that the strict policy forbids.
const draftServer = await servePage({ policy: null });
const releaseServer = existsSync(join(RELEASE, "docs")) ? await servePage({ root: RELEASE, policy: null }) : null;
const shots = [];
for (const wanted of chosen) {
  const shot = await shoot(wanted).catch((error) => ({ name: wanted.name, result: "failed", notes: [error.message] }));
  console.log([`${shot.name}: ${shot.result}`, ...shot.notes].join("\n  "));
  shots.push(shot);
}
await browser.close();
await draftServer.close();
await releaseServer?.close();

console.log(summary(shots));
console.log(options.baseline ? `The baseline is in ${options.out}` : `Open ${writeReport(options.out, shots)}`);
// A changed screen is no failure, but a state that cannot be reached is.
if (shots.some(({ result }) => result === "failed")) process.exitCode = 1;
