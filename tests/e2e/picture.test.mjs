// The picture shows the data: values, entries, counts, clients and walls, as a ring or in rows.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { arrangement, atRest, centreOf, wordsOf } from "./lib/picture.mjs";
import { button, goTo, play, scenario } from "./lib/play.mjs";

const openPage = pages({ before, after });

const run = (steps, at) => {
  const lines = ["raft 1", "servers 5", "clients 2", "set latency 10ms", "at 0ms timeout S1", "at 100ms write x=1", ...steps];
  return `#text=${encodeURIComponent(`${lines.join("\n")}\n`)}&at=${at}`;
};

const PARTITION = [
  "at 300ms partition S1 S2 | S3 S4 S5",
  "at 300ms write x=7 to S1 by C1",
  "at 310ms timeout S4",
  "at 400ms write x=2 to S4 by C2",
  "at 600ms heal",
];

const texts = (page, selector) => page.locator(`.picture ${selector}`).allTextContents();

test("a write travels in AppendEntries, its copies are counted, and then the client hears that it is saved", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: run([], "115ms") });
  await atRest(page);
  assert.deepEqual(await texts(page, ".server .value"), []);
  assert.deepEqual(await texts(page, ".exchange"), ["AppendEntries"]);
  assert.deepEqual(await texts(page, ".capsule .cmd"), Array(4).fill("x=1"));
  assert.deepEqual(await texts(page, ".count .standing"), ["lacks 2 copies"]);
  assert.deepEqual(await wordsOf(page, "client-1", "heard"), ["awaits commit"]);
  await goTo(page, 145_000);
  assert.deepEqual(await texts(page, ".count .standing"), ["committed"]);
  assert.deepEqual(await wordsOf(page, "client-1", "heard"), ["saved"]);
  assert.deepEqual(await wordsOf(page, "server-1", "value"), ["x=1"]);
  await button(page, /^S1 leader term 1 x=1/).waitFor();
});

test("a partition is a wall with a count on each side, and after it the minority's entry falls out", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: run(PARTITION, "550ms") });
  await atRest(page);
  assert.equal(await page.locator(".picture .wall").count(), 1);
  assert.equal(await page.locator(".picture .cut").count(), 0, "no line crosses the wall");
  assert.deepEqual(await texts(page, ".majority"), [], "the counts tell the sizes of the sides");
  assert.deepEqual(await texts(page, ".run-term"), ["term 1"]);
  assert.deepEqual(await texts(page, ".server .value"), ["x=1", "x=1", "x=2", "x=2", "x=2"]);
  assert.deepEqual(await texts(page, ".count .standing"), ["in conflict", "committed"]);
  assert.deepEqual(await texts(page, ".client .heard"), ["awaits commit", "saved"]);
  await axe(page);
  await goTo(page, 690_000);
  await atRest(page);
  assert.equal(await page.locator(".picture .wall").count(), 0);
  assert.deepEqual(await texts(page, ".replaced .cmd"), ["x=7", "x=7"]);
});

const REORDERING = ["at 310ms partition S1 S3 | S2 S4 S5"];

test("the servers slide to the sides of a partition, in one picture even for a reader who once chose the ring", async (t) => {
  const prepare = (page) => page.addInitScript(() => localStorage.setItem("raft-playground.arrangement", "ring"));
  const page = await openPage(t, { stored: ["panel"], hash: run(REORDERING, "300ms"), prepare });
  assert.equal(await arrangement(page), "rows");
  const places = page.evaluate(async () => {
    const seen = new Set();
    while (!document.querySelector("[data-sliding]")) await new Promise(requestAnimationFrame);
    do {
      seen.add(document.querySelector("#server-3").getAttribute("transform"));
      await new Promise(requestAnimationFrame);
    } while (document.querySelector("[data-sliding]"));
    return seen.add(document.querySelector("#server-3").getAttribute("transform")).size;
  });
  await goTo(page, 320_000);
  assert.ok((await places) > 1, "S3 is somewhere on its way");
});

test("with reduced motion, the servers jump to their places", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: run(REORDERING, "300ms"), reducedMotion: "reduce" });
  await atRest(page);
  await page.evaluate(() => {
    globalThis.slid = false;
    new MutationObserver(() => (globalThis.slid = true)).observe(document.querySelector(".picture"), { attributeFilter: ["data-sliding"] });
  });
  await goTo(page, 320_000);
  await atRest(page);
  assert.ok((await centreOf(page, "S3")).y < (await centreOf(page, "S2")).y);
  assert.equal(await page.evaluate(() => globalThis.slid), false);
});

test("the page offers to draw a wall, and a line across the logs makes one", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: run([], "300ms") });
  await atRest(page);
  await button(page, "Partition …").click();
  const instruction = page.getByText("You can also drag a line between the servers");
  await instruction.waitFor();
  assert.equal(await button(page, "Draw a wall").count(), 0, "a mouse needs no button");
  const [s2, s3] = [await centreOf(page, "S2"), await centreOf(page, "S3")];
  const y = (s2.y + s3.y) / 2;
  await page.mouse.move(s2.x + 200, y);
  await page.mouse.down();
  await page.mouse.move(s2.x + 320, y + 4, { steps: 6 });
  await page.mouse.up();
  await page.locator(".picture .wall").waitFor();
  assert.match(await scenario(page), /at 300ms partition S1 S2 \| S3 S4 S5/);
  await instruction.waitFor({ state: "detached" });
});

test("a question hides the facts of the cluster that would answer it", async (t) => {
  const page = await openPage(t, { hash: run(['at 115ms ask "Is x=1 committed?" Yes (No)'], "112ms") });
  const count = page.locator(".picture .count");
  await count.getByText("lacks 2 copies").waitFor();
  await play(page);
  await page.getByRole("main").getByText("Is x=1 committed?").waitFor();
  await count.waitFor({ state: "detached" });
  await page.getByRole("button", { name: "No", exact: true }).click();
  await button(page, /^Continue/).click();
  await count.waitFor();
});

test("the parts of a figure keep their meaning, and `rows` or `ring,logs` is the whole picture", async (t) => {
  const parts = {
    ring: { arrangement: "ring", cells: 0 },
    "ring,logs": { arrangement: "rows", cells: 10 },
    all: { arrangement: "rows", cells: 10 },
    rows: { arrangement: "rows", cells: 10 },
  };
  for (const [view, expected] of Object.entries(parts)) {
    const page = await openPage(t, { query: `?embed=1&poster=0&view=${view}`, hash: run([], "300ms") });
    assert.deepEqual({ arrangement: await arrangement(page), cells: await page.locator(".cell").count() }, expected, view);
  }
  const many = await openPage(t, { query: "?embed=1&poster=0&view=ring", hash: "#demo=first-election&servers=15&at=0ms" });
  assert.equal(await arrangement(many), "ring");
  const logs = await openPage(t, { query: "?embed=1&view=logs", hash: run([], "115ms") });
  await logs.locator(".logs-picture .cell").first().waitFor();
  assert.equal(await logs.locator(".logs-picture :is(.capsule, .token, .client)").count(), 0);
});
