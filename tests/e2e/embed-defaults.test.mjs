// An embed without options suits its run, and can be read before the first click.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { arrangement, atRest, centreOf } from "./lib/picture.mjs";
import { button, command, until } from "./lib/play.mjs";

const openPage = pages({ before, after });
const FIGURE_8 = { viewport: { width: 640, height: 475 }, query: "?embed=1", hash: "#demo=figure-8&at=0ms" };

test("the run chooses rows or the ring, and a write of the reader keeps them", async (t) => {
  const page = await openPage(t, FIGURE_8);
  assert.equal(await arrangement(page), "rows");
  await command(page, "load", { link: "#demo=first-election&at=1s" });
  assert.equal(await arrangement(page), "ring");
  await page.keyboard.press("w");
  await page.locator(".client", { hasText: "x=1" }).waitFor();
  assert.equal(await arrangement(page), "ring");
});

test("a library story that mentions no entry has no logs, until the reader experiments", async (t) => {
  const page = await openPage(t, { hash: "#demo=split-vote&stop=1" });
  assert.equal(await arrangement(page), "ring");
  await page.getByText("Experiment from here").click();
  await page.locator(".picture .matrix[role=group]").waitFor({ state: "attached" });
  assert.equal(await arrangement(page), "rows");
});

test("view, exam and like keep the ring", async (t) => {
  for (const option of ["view=ring,legend", "exam=1"]) {
    assert.equal(await arrangement(await openPage(t, { ...FIGURE_8, query: `?embed=1&${option}` })), "ring", option);
  }
  // The events leave the picture only 500 px.
  const viewport = { width: 800, height: 580 };
  const page = await openPage(t, { ...FIGURE_8, viewport, query: "?embed=1&like=raftscope", paused: true });
  assert.equal(await arrangement(page), "rows", "RaftScope has logs beside its ring");
  const [left, top, right] = await Promise.all(["S2", "S1", "S3"].map((server) => centreOf(page, server)));
  assert.ok(left.x + 40 < top.x && top.x + 40 < right.x, "the servers stand in a ring");
});

test("the title is above an uncovered picture, and a click on the picture plays", async (t) => {
  const page = await openPage(t, FIGURE_8);
  await atRest(page);
  const poster = button(page, /^Play: Figure 8/);
  const title = await poster.getByText(/^Figure 8/).boundingBox();
  assert.ok(title.y + title.height <= (await page.locator(".picture").boundingBox()).y);
  await poster.hover();
  assert.equal(await poster.evaluate((element) => getComputedStyle(element).backgroundColor), "rgba(0, 0, 0, 0)");
  await axe(page);
  const { x, y } = await centreOf(page, "S3");
  await page.mouse.click(x, y);
  await until(page, "time runs", (now) => now.t > 0);
});
