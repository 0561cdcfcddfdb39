// An installed `raftlab` in an empty folder outside the repository. `cargo xtask test installed` and
// `cargo xtask packages` run these tests.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { launch, open } from "./lib/browser.mjs";
import { pagesOf, saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { button, leader, until } from "./lib/play.mjs";
import { copyProgram, serveCommand } from "./lib/program.mjs";

const { RAFTLAB } = process.env;
const PATIENCE = 60_000;

let browser;
let folder;
before(async () => {
  folder = mkdtempSync(join(tmpdir(), "installed-"));
  browser = await launch();
});
saveEvidenceOfFailures(() => pagesOf(browser));
after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

/** Runs a command of raftlab in the folder, and opens the address that it prints. */
async function served(t, ...words) {
  const { child, address: url } = await serveCommand(RAFTLAB, words, { cwd: folder });
  t.after(() => child.kill());
  const { page, problems, close } = await open(browser, { origin: new URL(url).origin }, { url });
  t.after(async () => {
    const found = await problems();
    await close();
    assert.deepEqual(found, []);
  });
  return page;
}

test("raftlab open shows five servers that elect a leader", async (t) => {
  const page = await served(t, "open");
  const { id } = leader(await until(page, "a leader", leader, PATIENCE));
  await page.getByRole("button", { name: new RegExp(`^${id}\\b.*leader`) }).first().waitFor();
});

test("its page has the search", async (t) => {
  const page = await served(t, "open", `#text=${encodeURIComponent("raft 1\nrule may-vote-for = true\n")}`);
  await page.keyboard.press("!");
  await button(page, "Search for a violation").click();
  await button(page, "Open it").waitFor({ timeout: PATIENCE });
});

test("raftlab play, as `raftlab new` prints it, runs a program on the page", async (t) => {
  const printed = execFileSync(RAFTLAB, ["new", "javascript", "."], { cwd: folder, encoding: "utf8" });
  const [, words] = /^\$ raftlab (play .*)$/m.exec(printed);
  copyProgram("javascript", "mjs", folder);
  const page = await served(t, ...words.split(" "));
  await button(page, /raft\.mjs/).waitFor({ timeout: PATIENCE });
  await until(page, "a leader", leader, PATIENCE);
});
