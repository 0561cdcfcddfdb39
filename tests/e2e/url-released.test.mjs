// Every released form of URL opens what it opened in its release. Each row was recorded on the page of that release.
// The run of the home page is no promise: the rows that show it have the present one.
// `#logs=` has the same answers on the whiteboard, and a rule to write has the frame of an exercise.
// The bare link to a run with stops opens the viewer. The sandbox had the title "Free play".
// Outside an embed, an exercise opens at its first stop, and its row has the start of that run.
// The heading of a chapter counted only the chapters of part one.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { count } from "./lib/effort.mjs";
import { eventually, place } from "./lib/place.mjs";
import { button, command } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { loadAnew, typeOver } from "./lib/reuse.mjs";
import { serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after });

const ROWS = readFileSync(new URL("url-released.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n");

/** Returns the query and the first word of the fragment, which decide what a starting page loads. */
const formOf = (url) => /^[^#]*#?\w*/.exec(url)[0];

/** Returns what the loader and the views decide about a row. `released_urls.rs` checks the rest, for all rows. */
function kindOf({ url, layout, name, dialog, notice }) {
  const isNamedByRun = ["tools", "story", "lesson", "level"].includes(layout) && !url.startsWith("?");
  return String([formOf(url), layout, dialog, notice, isNamedByRun || name]);
}

/** Returns the first row of each kind, or all rows in a thorough run. */
function chosenRows() {
  const rows = ROWS.map((row) => JSON.parse(row));
  const rowsPerKind = count({ quick: 1, thorough: Infinity });
  const kinds = Map.groupBy(rows, kindOf);
  return rows.filter((row) => kinds.get(kindOf(row)).indexOf(row) < rowsPerKind);
}

test("each released form of URL opens the same place at the same moment", { timeout: 900_000 }, async (t) => {
  // With reduced motion, no run plays by itself.
  // A release asks for the file of `#demo=nothing` before it knows the names of the scenarios.
  const page = await openPage(t, { reducedMotion: "reduce", allow: /404.*scenarios\/nothing\.json/ });
  await page.route("**/own.raft*", (route) => route.fulfill({ body: "raft 1\ntitle A file\nservers 3\n" }));
  const loadedForms = new Set();
  for (const { url, ...expected } of chosenRows()) {
    await t.test(url.slice(0, 70) || "no fragment", async () => {
      const shown = await place(page);
      const isEmbed = url.startsWith("?") || new URL(page.url()).search !== "";
      // A notice or a dialog can leave the last run in place, and a row that is already shown could not fail.
      const needsStart = expected.notice || expected.dialog || shown.notice || shown.digest === expected.digest;
      if (isEmbed || needsStart || !loadedForms.has(formOf(url))) await loadAnew(page, openPage.server.url(url));
      else await typeOver(page, url);
      loadedForms.add(formOf(url));
      if (expected.name.startsWith("Exercise:") && expected.t === 0 && !url.startsWith("?")) {
        await page.getByText(expected.name).first().waitFor();
        await button(page, "Let time run").waitFor();
        await command(page, "seek", { t: 0 });
      }
      assert.deepEqual(await eventually(() => place(page), expected), expected);
    });
  }
});

test("a released link with a diagram shows that diagram", async (t) => {
  const urls = ROWS.map((row) => JSON.parse(row).url).filter((url) => url.includes("&diagram="));
  assert.equal(urls.length, 3);
  for (const url of urls) {
    const page = await openPage(t, { hash: url, reducedMotion: "reduce" });
    const chosen = page.getByRole("combobox", { name: "View of the story" }).locator("option:checked");
    await poll(
      `the diagram of ${url}`,
      () => chosen.textContent(),
      (name) => url.endsWith(`&diagram=${name.toLowerCase()}`),
    );
  }
});

test("the released snippets of a sandbox open at their moment, with the action buttons", async (t) => {
  const text = readFileSync(new URL("../embeds/v1/sandbox.html", import.meta.url), "utf8");
  const site = await serveSite({ "/": text.replaceAll("{PLAYGROUND}", openPage.server.url()) });
  t.after(site.close);
  const viewport = { width: 800, height: 1400 };
  const page = await openPage(t, { url: site.url(), wait: null, viewport, reducedMotion: "reduce" });

  for (const frame of ["raft-playground iframe", "body > iframe"]) {
    await button(page.frameLocator(frame), "Crash leader").waitFor();
    await button(page.frameLocator(frame), /^Write x=/).waitFor();
  }
  const { t: time, digest } = await page.locator("raft-playground").evaluate((embed) => embed.state());
  assert.deepEqual([time, digest], [1_000_000, "d66656158e924f3f"]);
});

test("the released snippets of charts, a story with a picture, and code blocks show their runs", async (t) => {
  const text = readFileSync(new URL("../embeds/v1/figures.html", import.meta.url), "utf8");
  const site = await serveSite({
    "/": text.replaceAll("{PLAYGROUND}", openPage.server.url()),
    "/a-power-cut-1.svg": '<svg xmlns="http://www.w3.org/2000/svg"/>',
  });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null, reducedMotion: "reduce" });

  const components = page.locator("raft-playground");
  const opened = async (index) => {
    await components.nth(index).scrollIntoViewIfNeeded();
    const { t: time, digest } = await components.nth(index).evaluate((embed) => embed.state());
    return { frame: components.nth(index).frameLocator("iframe"), moment: [time, digest] };
  };
  await page.locator("raft-playground:defined").nth(4).waitFor();

  const chart = await opened(0);
  assert.deepEqual(chart.moment, [2_000_000, "e127a2f624530b3d"]);
  for (const frame of [chart.frame, page.frameLocator("body > iframe")]) {
    await button(frame.locator(".load-marks"), "the power fails").waitFor();
    assert.equal(await frame.locator(".server:visible").count(), 0);
  }

  const story = await opened(1);
  assert.equal(story.moment[0], 200_000);
  await page.getByRole("img", { name: "Three servers have x=1." }).waitFor({ state: "hidden" });

  for (const [index, layout, moment] of [
    [2, "board", [0, "38d3e591648c16b1"]],
    [3, "tools", [100_000, "0640f8dd5b13dbc7"]],
  ]) {
    const block = await opened(index);
    await block.frame.locator(`.app[data-layout=${layout}]`).waitFor();
    assert.deepEqual(block.moment, moment);
  }

  const { frame } = await opened(4);
  await frame.getByText("The program is missing.").first().waitFor();
});
