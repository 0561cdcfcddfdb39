// All releases on a site share one storage. This one keeps what a newer one has stored.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, openTab } from "./lib/play.mjs";
import { dialog, names, openSaved } from "./lib/saved.mjs";

const openPage = pages({ before, after }, { fresh: true });

const run = (name, at, text = "") => ({ name, at, link: `#text=${encodeURIComponent(`raft 1\nservers 3\n${text}`)}` });
const NEWER = { name: "Lecture 3", at: 3, link: "#s1.K0pMK1Ew5CpOLSpLLSpWMOYqTi1RyEksSS3SLU4tKcnMS1fIz-MCAA" };
const LECTURES = [NEWER, run("Lecture 2", 2), { ...run("Lecture 1", 1), tags: ["week 1"] }];
const list = (runs) => JSON.stringify({ raftPlayground: 1, runs });

const stored = (page, name) => page.evaluate((key) => localStorage[`raft-playground.${key}`], name);
const storedRuns = async (page) => JSON.parse(await stored(page, "saved")).runs;

/** Opens a link in a browser whose storage has these values. */
async function openWith(t, values, hash) {
  const page = await openPage(t, { stored: ["panel"], reducedMotion: "reduce" });
  await store(page, values);
  await page.goto("about:blank");
  await page.goto(openPage.server.url(hash));
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  return page;
}

const store = (page, values) =>
  page.evaluate((all) => {
    for (const [name, text] of Object.entries(all)) localStorage[`raft-playground.${name}`] = text;
  }, values);

test("a run with an unknown statement is listed, and outlasts a new story, its deletion's undo and an export", async (t) => {
  const page = await openWith(t, { saved: list(LECTURES) }, "#board");
  await button(page, "Time out: S1").click();
  await page.waitForFunction(() => localStorage["raft-playground.saved"].includes("Untitled story"));
  assert.deepEqual((await storedRuns(page)).slice(1), LECTURES);

  await openSaved(page);
  assert.deepEqual(await names(page), ["Untitled story", "Lecture 3", "Lecture 2", "Lecture 1"]);
  await dialog(page)
    .getByRole("listitem")
    .filter({ hasText: /Lecture 3\s*Needs a newer version/ })
    .waitFor();
  await axe(page);
  await button(page, "Delete: Lecture 3").click();
  await button(dialog(page), "Undo").click();
  assert.deepEqual((await storedRuns(page)).slice(1), LECTURES);

  const link = page.getByRole("link", { name: "Export all to a file" });
  const [download] = await Promise.all([page.waitForEvent("download"), link.click()]);
  const buffer = readFileSync(await download.path());
  const other = await openWith(t, {}, "#tools");
  await openSaved(other);
  await other.getByLabel("Import a file").setInputFiles({ name: "runs.json", mimeType: "application/json", buffer });
  await other.getByText("New runs: 4.").waitFor();
  assert.deepEqual((await storedRuns(other)).slice(1), LECTURES);
});

/** For each other kind of stored work: its key, a link, and the steps that write it. */
const OTHER_WORK = {
  levels: {
    hash: "#solved=half.t1w11s12t3s34.end",
    work: (page) => button(page, "Keep these solutions in this browser").click(),
  },
  practice: {
    hash: "#practice",
    work: async (page) => {
      await page.getByRole("radio").first().check();
      await button(page, "Check answer").click();
    },
  },
  "draft.others": {
    hash: "#tools",
    more: { draft: "raft 1\n# earlier" },
    work: async (page) => {
      await openTab(page, "Text");
      await page.getByRole("textbox", { name: "Text of this run" }).fill("raft 1\n# now");
    },
  },
};

for (const [name, { hash, more, work }] of Object.entries(OTHER_WORK)) {
  test(`an unknown form of "${name}" stays, and new work is stored beside it`, async (t) => {
    const page = await openWith(t, { [name]: "in a later form", ...more }, hash);
    await work(page);
    await page.waitForFunction((key) => localStorage[`raft-playground.spare1.${key}`], name);
    assert.equal(await stored(page, name), "in a later form");
  });
}
