// Helpers for a reader's own program: in the panel "Code", and behind `raftlab play`.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";

import { button, command, leader, pause, play, speed, state, until } from "./play.mjs";
import { poll } from "./poll.mjs";

/** Opens the editor, with this code if there is one. */
export async function write(page, code) {
  await page.getByRole("tab", { name: "Code" }).click();
  const editor = page.getByRole("textbox", { name: "Your Raft in JavaScript" });
  await editor.waitFor();
  if (code !== undefined) {
    const file = { name: "raft.mjs", mimeType: "text/javascript", buffer: Buffer.from(code) };
    await page.getByLabel("Open a file").setInputFiles(file);
    await page.waitForFunction((code) => localStorage["raft-playground.program"] === code, code);
  }
  return editor;
}

/** Lets the servers run the program of the editor, and waits until they do. */
export async function run(page) {
  await button(page, "Run on the servers").click();
  await page.getByText("The servers run your program.").waitFor({ timeout: 60_000 });
}

/** Tests the program of the editor, and plays its first failed run up to the wrong step. Returns what the page says. */
export async function showFailure(page, timeout = 90_000) {
  await button(page, /^Test$/).click();
  const failed = page.getByRole("list", { name: "Test results" }).locator("[data-result=failed]").last();
  await failed.waitFor({ timeout });
  const [stage, title] = await failed.locator("b").allTextContents();
  const says = await failed.locator("p").last().textContent();
  await button(failed, "Show this run").click();
  await page.locator("#stop-says").waitFor({ timeout });
  return { stage, title, says };
}

/** Crashes the leader, steps back, and writes before the crash: a branch that only the program can compute. */
export async function crashAndBranch(page) {
  await speed(page, "1×");
  const first = leader(await until(page, "a leader", leader, 60_000));
  const { t: crash } = await pause(page);
  await button(page, /^Crash (the )?leader/).click();
  await play(page);
  const next = leader(await until(page, "another leader", (now) => leader(now)?.term > first.term, 60_000));
  assert.notEqual(next.id, first.id);
  const { t: end } = await pause(page);
  await command(page, "seek", { t: crash });
  await button(page, "Step back").click();
  assert.equal(leader(await state(page)).id, first.id);
  await page.keyboard.press("w");
  await play(page);
  await button(page, /^C1 .*saved/).waitFor({ timeout: 60_000 });
  await until(page, "the end of the old run", (now) => now.t > end + 500_000, 60_000);
  assert.equal(leader(await pause(page)).term, first.term);
  await button(page, /branch/i).waitFor();
}

/** Waits until the leader has so many entries after a second: a Raft without the empty entry has one less than the page's. */
export async function expectEntries(page, count, what) {
  const entries = async () => {
    await command(page, "pause");
    await command(page, "seek", { t: 1_000_000 });
    const now = await state(page);
    return now.t === 1_000_000 ? leader(now)?.log.length : undefined;
  };
  await poll(`${count} entries with ${what}`, entries, (found) => found === count, 60_000);
}

/** Opens one of the library's first stories by its title. */
export async function openShipped(page, title) {
  await button(page, /^Library/).click();
  await page.getByRole("link", { name: title, exact: true }).click();
  await button(page, new RegExp(`^Library.*${title}`)).waitFor();
}

/** Copies the correct program of a language into a folder. Returns the path of its main file. */
export function copyProgram(language, ending, folder) {
  const copy = (from, name) => {
    copyFileSync(new URL(`../../../core/cli/${from}/${language}/${name}`, import.meta.url), join(folder, name));
    return join(folder, name);
  };
  copy("templates", `protocol.${ending}`);
  return copy("tests/students", `raft.${ending}`);
}

/** Starts `raftlab play` with the page as one file, and the file of a scenario if there is one. Returns the process and its address. */
export const servePlay = (raftlab, file, command, ...scenario) =>
  serveCommand(raftlab, ["play", ...scenario, "--page", file, "--", ...command]);

/** Starts a command of `raftlab` that serves the page, on a free port. Returns the process and its address. */
export async function serveCommand(raftlab, [command, ...rest], options) {
  const child = spawn(raftlab, [command, "--no-browser", "--port", "0", ...rest], options);
  let errors = "";
  child.stderr.on("data", (text) => (errors += text));
  const address = await new Promise((told, fail) => {
    child.stdout.once("data", (line) => told(String(line).trim()));
    child.once("close", () => fail(new Error(`raftlab ${command} has ended: ${errors}`)));
  });
  return { child, address };
}
