// "Export all to a file" has all work, and no preference.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { makeMoves } from "./lib/game.mjs";
import { drop } from "./lib/logs.mjs";
import { settled } from "./lib/place.mjs";
import { button, openLink } from "./lib/play.mjs";
import { write } from "./lib/program.mjs";
import { names, openSaved, save } from "./lib/saved.mjs";
import { chooseForm } from "./lib/share.mjs";
import { bestMoves } from "./lib/shipped.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after }, { fresh: true });

const SANDBOX = { hash: "#tools&at=1s", stored: ["panel"], reducedMotion: "reduce" };
const NO_WORK = ["panel", "layout", "exam.draft"];
const PROGRAM = '// Mine: "二"\n\tlet x;\n';

/** Returns all stored values but those that are known to be no work, so a value that the backup forgets is among them. */
async function work(page) {
  const all = await page.evaluate(() => Object.entries(localStorage));
  const named = all.map(([key, text]) => [key.replace("raft-playground.", ""), text]);
  return Object.fromEntries(named.filter(([name]) => !NO_WORK.includes(name)));
}

const stores = (page, start) =>
  page.waitForFunction(
    (start) => Object.keys(localStorage).some((key) => key.startsWith(`raft-playground.${start}`)),
    start,
  );

async function visit(page, hash) {
  await openLink(page, hash);
  await settled(page);
}

async function exported(page) {
  const link = page.getByRole("link", { name: "Export all to a file" });
  const [file] = await Promise.all([page.waitForEvent("download"), link.click()]);
  return readFileSync(await file.path(), "utf8");
}

/** Each part of the page that stores work, by the start of the name under which it does. */
const PARTS = {
  async "program.others"(page) {
    await write(page, "// An older one.\n");
    await write(page, PROGRAM);
  },
  async draft(page) {
    await page.getByRole("tab", { name: "Text" }).click();
    await page.getByRole("textbox", { name: "Text of this run" }).fill("raft 1\n# Unfinished.\nat 1s cra");
  },
  async embeds(page) {
    await visit(page, "#demo=leader-crash");
    await chooseForm(page, "Component");
    await page.getByRole("checkbox", { name: /inline/i }).check();
  },
  async done(page) {
    await visit(page, "#lesson=still-lost&stop=14");
  },
  async chapter(page) {
    await visit(page, "#lesson=one-vote&stop=3");
  },
  async levels(page) {
    await visit(page, "#level=anyone");
    await makeMoves(page, bestMoves().get("anyone"));
  },
  async homework(page) {
    await visit(page, "#grade");
    await page.getByRole("textbox", { name: "Level numbers" }).fill("3-4");
  },
  async practice(page) {
    await visit(page, "#practice");
    await page.getByRole("radio").first().check();
    await button(page, "Check answer").click();
  },
  async "sheet."(page) {
    await visit(page, "#exam=2.mixed.easy.3.7");
    await page.getByText("Assign as homework").click();
    const download = page.waitForEvent("download");
    const lastFile = page.waitForEvent("download", (file) => file.suggestedFilename() === "raft-exam-private.txt");
    await button(page, "Save a link for each student (CSV)").click();
    await lastFile;
    await visit(page, readFileSync(await (await download).path(), "utf8").match(/#[^\s",]+/)[0]);
    await page.getByRole("radio").first().check();
  },
  async saved(page) {
    await visit(page, "#tools&at=2s");
    await keepStop(page, "A story.");
    await visit(page, "#tools&at=3s");
    await button(page, "Crash leader").click();
    await openSaved(page);
    await save(page, "A run");
  },
};

test("the work of every part of the page is in a fresh browser after an export and a drop", {
  timeout: 180_000,
}, async (t) => {
  const page = await openPage(t, SANDBOX);
  for (const [name, use] of Object.entries(PARTS)) {
    await use(page);
    await stores(page, name);
  }
  await settled(page);
  await page.reload();
  await settled(page);
  await openSaved(page);
  const file = await exported(page);
  const before = await work(page);
  assert.ok(before.exam && Object.keys(before).some((name) => name.startsWith("work.")), Object.keys(before).join());

  const other = await openPage(t, SANDBOX);
  await drop(other, "raft-playground-runs.json", file);
  await other.getByText(/^New runs: 2\..*was added to yours\.$/).waitFor();
  assert.deepEqual(await work(other), before);
  assert.deepEqual(await names(other), ["A run", "A story."]);

  await drop(other, "raft-playground-runs.json", file);
  await other.getByText("New runs: 0. Runs saved before: 2.", { exact: true }).waitFor();
  assert.deepEqual(await work(other), before);
  await other.keyboard.press("Escape");
  assert.match(await (await write(other)).innerText(), /Mine: "二"/);
});

/** Runs in the page: from now on, the storage refuses each value. */
function fillStorage() {
  Storage.prototype.setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
}

test("the work of every part of the page is in the backup although the storage has refused it", {
  timeout: 180_000,
}, async (t) => {
  const page = await openPage(t, SANDBOX);
  await write(page, "// Stored.\n");
  await page.evaluate(fillStorage);
  await page.getByLabel("Open a file").setInputFiles({ name: "raft.mjs", mimeType: "", buffer: Buffer.from(PROGRAM) });
  await page.getByText("The storage of this browser is full.").waitFor();
  for (const name of ["draft", "embeds", "done", "chapter", "levels", "homework"]) await PARTS[name](page);
  await page.getByRole("dialog").getByRole("alert").getByText("The storage of this browser is full.").waitFor();
  for (const name of ["practice", "sheet."]) await PARTS[name](page);
  await visit(page, "#tools&at=2s");
  await keepStop(page, "A story.");
  await visit(page, "#tools&at=3s");
  await openSaved(page);

  const { runs, done, values } = JSON.parse(await exported(page));
  assert.deepEqual(values.program, [PROGRAM, "// Stored.\n"]);
  assert.match(values.draft[0], /Unfinished/);
  assert.deepEqual([values.homework, runs.map((run) => run.name), done], [["3-4"], ["A story."], ["still-lost"]]);
  for (const start of ["embeds", "chapter", "levels", "practice", "exam", "sheet.", "work."]) {
    assert.ok(
      Object.keys(values).some((name) => name.startsWith(start)),
      start,
    );
  }
});

test("an import replaces no work of this browser, and changes no preference", async (t) => {
  const page = await openPage(t, SANDBOX);
  await write(page, PROGRAM);
  const values = { program: ["// Theirs.\n"], "public-url": ["https://example.org/"], theme: ["dark"], later: ["x"] };
  await drop(page, "backup.json", JSON.stringify({ raftPlayground: 1, runs: [], values }));
  await page.getByText(/was added to yours\. Some work in the file is damaged, or needs a newer version/).waitFor();
  const { saved, ...others } = await work(page);
  assert.deepEqual(JSON.parse(saved).runs, []);
  assert.deepEqual(others, { program: PROGRAM, "program.others": JSON.stringify(values.program) });
  await page.keyboard.press("Escape");
  await page.locator(".versions .with", { hasText: "// Theirs." }).waitFor();
});

test("a backup that is dropped on the library reports there, and its round replaces one without answers", async (t) => {
  const page = await openPage(t, { hash: "#practice", reducedMotion: "reduce" });
  await button(page, "Check answer").waitFor();
  await visit(page, "#library=your-runs");
  await page.getByLabel("Import a file").waitFor({ state: "attached" });
  const values = { practice: ["#exam=2.mixed.easy.10.3 1 0"] };
  await drop(page, "backup.json", JSON.stringify({ raftPlayground: 1, runs: [], values }));
  await page.getByText(/was added to yours/).waitFor();
  assert.equal(await page.getByRole("dialog").count(), 0);

  await visit(page, "#practice");
  await page.getByText("Question 2 of 15").waitFor();
});
