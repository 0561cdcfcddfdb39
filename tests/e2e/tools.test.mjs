// Every tool either is true of a kind of run, or refuses it with a reason. `tools/table.txt` says which.
//
// Each row of the table has an object with:
// - `check(run)`, which compares the tool's result with the run, or returns the reason for which the tool refuses;
// - `controls`, the names of the buttons, tabs, formats and commands that belong to the tool;
// - `changesRun`, if the next tool needs a fresh page, and `needsRelease`.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { button, openTab, raftlab } from "./lib/play.mjs";
import { DRAFT } from "./lib/server.mjs";
import { COMMANDS } from "./tools/commands.mjs";
import { KINDS, openKind } from "./tools/kinds.mjs";
import { SANDBOX } from "./tools/sandbox.mjs";
import { SHARE } from "./tools/share.mjs";

const openPage = pages({ before, after });

const TOOLS = { ...SANDBOX, ...SHARE, ...COMMANDS };
const [[, ...COLUMNS], ...ROWS] = readFileSync(new URL("tools/table.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(/ +/));

/** The controls that take no run: they open another one, or belong to the frame of the page. */
const NO_TOOLS = [
  /^Library/,
  /^Help/,
  "Tools",
  "Close",
  "New cluster",
  "Try this",
  "Enter a public URL",
  "choose a format",
  /^raftlab (find|logs|exam|new|completions|man|help)$/,
];

function open(t, kind) {
  const folder = mkdtempSync(join(tmpdir(), "tools-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return openKind(kind, (options) => openPage(t, options), folder);
}

/** Returns the names of the controls in a part of the page, without the items of its lists, tables and fields. */
async function controlsOf(part) {
  const lines = (await part.ariaSnapshot()).split("\n");
  const names = [];
  let skippedDepth = Number.POSITIVE_INFINITY;
  for (const line of lines) {
    const depth = line.indexOf("-");
    if (depth > skippedDepth) continue;
    skippedDepth = /^ *- '?(list|table|group "(Cluster|Replication)|combobox "(?!Other formats))/.test(line)
      ? depth
      : Number.POSITIVE_INFINITY;
    const name = /^ *- '?(?:button|tab|switch|option) "([^"]+)"/.exec(line)?.[1];
    if (name) names.push(name);
  }
  return names;
}

test("the table has each kind of run, and a row for each tool", async (t) => {
  assert.deepEqual(COLUMNS, Object.keys(KINDS));
  assert.deepEqual(ROWS.map(([name]) => name).sort(), Object.keys(TOOLS).sort());

  const { page } = await open(t, "plain");
  const offered = [...raftlab("--help").matchAll(/^ {2}([a-z]+) {2}/gm)].map(([, name]) => `raftlab ${name}`);
  for (const part of [page.getByRole("banner"), page.getByRole("region", { name: /^(Time|Controls)$/ })]) {
    for (const each of await part.all()) offered.push(...(await controlsOf(each)));
  }
  for (const tab of await page.getByRole("tab").allInnerTexts()) {
    await openTab(page, tab);
    await page.getByRole("tabpanel", { name: tab }).getByRole("button").first().waitFor();
    offered.push(...(await controlsOf(page.getByRole("complementary"))));
  }
  await button(page, "Share").click();
  await page.getByRole("combobox", { name: "Other formats" }).waitFor();
  offered.push(...(await controlsOf(page.getByRole("dialog"))));

  const known = [...NO_TOOLS, ...Object.values(TOOLS).flatMap(({ controls = [] }) => controls)];
  const isKnown = (name) =>
    known.some((control) => (control instanceof RegExp ? control.test(name) : control === name));
  assert.deepEqual(
    [...new Set(offered)].filter((name) => !isKnown(name)),
    [],
    "these controls have no row",
  );
  const isOffered = (control) => control instanceof RegExp || offered.includes(control);
  assert.deepEqual(
    known.filter((control) => !isOffered(control)),
    [],
    "these controls were not found",
  );
});

for (const kind of sample(COLUMNS, 2)) {
  describe(`${kind}:`, () => {
    // The rows of a column share a page, until one of them changes the run or fails.
    const cleanUps = [];
    let run;
    let needsFreshPage = false;
    after(async () => {
      for (const cleanUp of cleanUps.reverse()) await cleanUp();
    });

    for (const [name, ...cells] of ROWS) {
      const { check, changesRun, needsRelease } = TOOLS[name];
      const cell = cells[COLUMNS.indexOf(kind)];
      test(`${name} ${cell}`, { skip: needsRelease && DRAFT, timeout: 300_000 }, async () => {
        if (needsFreshPage) await run.reopen();
        run ??= await open({ name: kind, diagnostic: console.log, after: (cleanUp) => cleanUps.push(cleanUp) }, kind);
        needsFreshPage = true;
        const reason = await check(run);
        needsFreshPage = Boolean(changesRun);
        assert.equal(reason ? "refuses" : "serves", cell, reason);
      });
    }
  });
}
