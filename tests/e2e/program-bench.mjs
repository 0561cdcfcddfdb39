// Measures a reader's own program on the page in Chromium, and prints the times for docs/benchmarks.md.
// Usage: node program-bench.mjs [--dist=FOLDER] [--raftlab=PROGRAM] [--python=PROGRAM] [mistakes] [saves]
// The folder comes from `cargo xtask dist`. The exit code is 1 if a real time is above its limit.

import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";

import { launch, open } from "./lib/browser.mjs";
import { MISTAKES, RAFT } from "./lib/mistakes.mjs";
import { button, command, pause, raftlabPath } from "./lib/play.mjs";
import { copyProgram, run, servePlay, showFailure, write } from "./lib/program.mjs";
import { DIST, servePage } from "./lib/server.mjs";

/** The limits in seconds, and the number of saves for a median. */
const TO_FIND = 20;
const TO_SEE = 1;
const SAVES = 9;

const PARTS = { mistakes, saves };
const options = { dist: { type: "string", default: DIST }, raftlab: { type: "string" }, python: { type: "string", default: "python3" } };
const { values: given, positionals: chosen } = parseArgs({ options, allowPositionals: true });
if (chosen.some((name) => !(name in PARTS))) {
  console.error(`the parts are: ${Object.keys(PARTS).join(", ")}`);
  process.exit(2);
}

const [browser, server] = await Promise.all([launch(), servePage({ root: resolve(given.dist) })]);
const system = await browser.newBrowserCDPSession();
try {
  for (const name of chosen.length > 0 ? chosen : Object.keys(PARTS)) {
    await PARTS[name]();
    console.log(`\nload ${loadavg()[0].toFixed(1)} on ${availableParallelism()} cores\n`);
  }
} finally {
  await Promise.all([browser.close(), server.close()]);
}

/** From the button "Test" until the failed run stands at its wrong step, each time in a new page. */
async function mistakes() {
  console.log("| A server that … | Stage | Real time | Processor |\n|---|---|---|---|");
  for (const { name, says, code } of MISTAKES) {
    const { page, close } = await editor(code);
    const time = await timed(() => showFailure(page, 300_000));
    assert.match(time.result.says, says, name);
    row([name, `\`${time.result.stage}\``], time, TO_FIND);
    await close();
  }
}

/** From a change of the program until the page has drawn the first difference, in a run of five seconds. */
async function saves() {
  console.log(`| Program | Real time, median of ${SAVES} | Processor |\n|---|---|---|`);
  const { page, close } = await editor(RAFT);
  await run(page);
  const file = (code) => ({ name: "raft.mjs", mimeType: "text/javascript", buffer: Buffer.from(code) });
  await changes("JavaScript in the page", page, (ms) => page.locator(".program [type=file]").setInputFiles(file(RAFT.replace("input.heartbeat", ms))));
  await close();
  await played("JavaScript", "mjs", process.execPath, "input.heartbeat");
  await played("Python", "py", given.python, 'input["heartbeat"]');
}

async function played(language, ending, interpreter, heartbeat) {
  const folder = mkdtempSync(join(tmpdir(), "program-"));
  const path = copyProgram(language.toLowerCase(), ending, folder);
  const code = readFileSync(path, "utf8");
  assert.ok(code.includes(heartbeat), heartbeat);
  const { child, address } = await servePlay(given.raftlab ?? raftlabPath(), join(given.dist, "raft-playground.html"), [interpreter, path]);
  try {
    const { page, close } = await open(browser, { origin: address }, { url: address });
    await button(page, `raft.${ending}`).waitFor({ timeout: 60_000 });
    await changes(`${language} with \`raftlab play\``, page, (ms) => writeFileSync(path, code.replace(heartbeat, ms)), child);
    await close();
  } finally {
    child.kill();
    rmSync(folder, { recursive: true });
  }
}

/** Saves the program with ever shorter heartbeats, so that each first difference has another time. */
async function changes(name, page, save, child) {
  await pause(page);
  const times = [];
  for (let n = 1; n <= SAVES; n += 1) {
    await command(page, "seek", { t: 4_900_000 });
    await page.waitForTimeout(500);
    const before = await page.evaluate(() => document.querySelector(".notice, .program-says")?.textContent);
    const isNew = (before) => {
      const now = document.querySelector(".notice, .program-says")?.textContent;
      return now !== before && now?.includes("first effect");
    };
    const see = async () => {
      await save(50 - n);
      await page.waitForFunction(isNew, before, { timeout: 60_000 });
      await page.evaluate(() => new Promise(requestAnimationFrame));
    };
    times.push(await timed(see, child));
  }
  const median = (of) => times.map((time) => time[of]).sort((a, b) => a - b)[SAVES >> 1];
  row([name], { real: median("real"), processor: median("processor") }, TO_SEE);
}

async function editor(code) {
  const opened = await open(browser, server, { stored: ["tools", "panel"] });
  await pause(opened.page);
  await write(opened.page, code);
  return opened;
}

async function timed(act, child) {
  const [used, began] = [await processor(child), performance.now()];
  const result = await act();
  const real = (performance.now() - began) / 1_000;
  const each = [...(await processor(child))].map(([id, time]) => time - (used.get(id) ?? 0));
  return { result, real, processor: each.reduce((sum, time) => sum + time) };
}

/** The processor time of each process of the browser in seconds, and on Linux of `raftlab` with its ended programs. */
async function processor(child) {
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  const times = new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime]));
  const file = `/proc/${child?.pid}/stat`;
  const ticks = existsSync(file) ? readFileSync(file, "utf8").split(") ")[1].split(" ").slice(11, 15) : [];
  return times.set("raftlab", ticks.reduce((sum, tick) => sum + tick / 100, 0));
}

function row(cells, { real, processor }, limit) {
  const seconds = (time) => `${time.toFixed(limit > 1 ? 1 : 2)} s`;
  if (real > limit) process.exitCode = 1;
  console.log(`| ${[...cells, seconds(real) + (real > limit ? `: MORE than ${limit}` : ""), seconds(processor)].join(" | ")} |`);
}
