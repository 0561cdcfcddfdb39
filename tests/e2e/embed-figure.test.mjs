// An author's figures: chosen parts, lessons and charts inline, one slider for two embeds, and a picture that comes first.

import assert from "node:assert/strict";
import { mkdtempSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { embedOf } from "./lib/inline.mjs";
import { component, notes } from "./lib/notes.mjs";
import { eventually, settled } from "./lib/place.mjs";
import { button, raftlab, scenario } from "./lib/play.mjs";
import { outOfView } from "./lib/screen-faults.mjs";
import { serveSite } from "./lib/server.mjs";
import { chooseForm } from "./lib/share.mjs";

const openPage = pages({ before, after });

const PHONE = { width: 390, height: 664 };
const RAFT_WORDS = /term|\bt\d|vote|commit|AppendEntries|Bug|violated/i;

const HEADER = `raft 1
title A power cut
name S3 Cleo
show roles logs durability
set no-op off
set election-timeout 20s..21s
set latency 10ms
`;
const STEPS = `at 0ms timeout S5
at 100ms set fsync DISK on S3
  partition S1 S2 | S3 S4 S5
at 110ms write m=a to S5
at 200ms stop Three servers have m=a.
at 210ms crash S3
at 300ms stop Cleo has lost power.
`;
const LAZY = `${HEADER}bug ack-before-fsync\n${STEPS.replace("DISK", "120s")}`;
const FIXED = `${HEADER}${STEPS.replace("DISK", "2ms")}at 310ms write m=b to S5\nat 400ms stop No majority has m=b.\n`;
const LESSON = LAZY.replace("at 210ms", "  press Pull the plug\nat 210ms");
const CHART = `raft 1
show roles
set load 100/s
at 0ms timeout S1
at 2s crash S1
  mark the power fails
at 2.3s restart S1
  mark it is back
at 5s expect safe
`;

const fragmentOf = (text) => `#text=${encodeURIComponent(text)}`;
const embed = (id, text, attributes, children) =>
  component(openPage.server, `id="${id}" link="${fragmentOf(text)}" ${attributes}`, children);
const call = (page, id, method, ...values) =>
  page.locator(`#${id}:defined`).evaluate((own, [name, given]) => own[name](...given), [method, values]);
const heightOf = async (page, id) => (await page.locator(`#${id}`).boundingBox()).height;
const pictureWords = (frame) => frame.locator(".picture text").allTextContents();
const frameOf = async (page, id) => (await page.locator(`#${id} iframe`).elementHandle()).contentFrame();

async function openNotes(t, body, { files = {}, ...options } = {}) {
  const site = await serveSite({ "/": notes(body), ...files });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null, viewport: PHONE, reducedMotion: "reduce", ...options });
}

/** Returns the picture that `raftlab` makes for a story. */
function posterOf(text) {
  const file = join(mkdtempSync(join(tmpdir(), "figure-")), "story.raft");
  writeFileSync(file, text);
  return raftlab("export", file, "--as", "svg", "--view", "embed");
}

test("an inline story has only its parts and no line about its bug, until its reader experiments", async (t) => {
  const page = await openNotes(t, embed("bare", LAZY, 'inline="1"') + embed("told", LAZY, 'inline="1" caption="1"'));
  const bare = embedOf(page, "bare");
  await bare.locator(".cell.committed.unsaved").waitFor();
  assert.doesNotMatch((await pictureWords(bare)).join(" "), RAFT_WORDS);
  assert.equal(await bare.locator(".story-rule").isVisible(), false);
  await call(page, "told", "state");
  await embedOf(page, "told").getByText(/Bug: /).waitFor();

  const full = await openPage(t, { hash: `${fragmentOf(LAZY)}&stop=1` });
  assert.doesNotMatch((await pictureWords(full)).join(" "), RAFT_WORDS);
  await button(full, "Experiment from here").click();
  await full.locator(".picture .term").first().waitFor();
  await full.goBack();
  await full.locator(".picture .term").first().waitFor({ state: "detached" });
});

test("an author chooses the parts with boxes, in the story editor and on the whiteboard", async (t) => {
  const drawn = "raft 1\nservers 3\ndrawn\nset network manual\nat 0ms timeout S1\nat 0ms stop S1 asks.\n";
  for (const hash of [`${fragmentOf(drawn)}&in=board`, `${fragmentOf("raft 1\nat 1s stop Look.\n")}&at=1s&in=tools`]) {
    const page = await openPage(t, { hash });
    const openParts = async () => {
      if (hash.endsWith("tools")) await button(page, /^(Make a|Edit the) story/).click();
      await button(page, "Parts").click();
    };
    await openParts();
    const terms = page.getByRole("checkbox", { name: "Terms and votes" });
    await terms.uncheck();
    await page.locator(".picture .term").first().waitFor({ state: "detached" });
    await axe(page);

    await settled(page);
    await page.reload();
    await openParts();
    assert.equal(await terms.isChecked(), false);
    await button(page, "Show everything").click();
    await page.locator(".picture .term").first().waitFor();
  }
});

test("one slider moves two inline embeds, which stay inline with their rows level", async (t) => {
  const bare = 'inline="1" controls="0" height="300"';
  const page = await openNotes(t, embed("lazy", LAZY, bare) + embed("fixed", FIXED, bare));
  const rows = (id) =>
    embedOf(page, id)
      .locator(".picture .server .name")
      .evaluateAll((names) => names.map((name) => Math.round(name.getBoundingClientRect().y)));

  for (const time of [115_000, 200_000, 50_000, 250_000]) {
    for (const id of ["lazy", "fixed"]) assert.equal((await call(page, id, "seek", time)).t, time);
    await eventually(async () => String(await rows("lazy")) === String(await rows("fixed")), true);
    assert.equal(await embedOf(page, "lazy").locator(".viewer.is-inline").count(), 1);
  }
  assert.equal((await call(page, "lazy", "state")).playing, false);
  assert.equal(await call(page, "lazy", "next"), true);
  assert.equal((await call(page, "lazy", "state")).t, 300_000);
});

test("a lesson has its names, is inline, fits its height, and follows the page's commands", async (t) => {
  for (const attributes of ['inline="1"', 'height="480"', 'height="380"']) {
    const page = await openNotes(t, embed("plug", LESSON, attributes));
    const lesson = embedOf(page, "plug");
    await lesson.locator(".fault-target").waitFor();
    assert.ok((await heightOf(page, "plug")) <= 480, attributes);
    assert.deepEqual(await outOfView(await frameOf(page, "plug"), "#server-5 .hit, #lesson-go-on"), [], attributes);
    assert.ok((await pictureWords(lesson)).includes("Cleo"));

    // The target lies on its server, even in a picture that has shrunk.
    const [target, server] = await Promise.all(
      [".fault-target", "#server-3 .face"].map((it) => lesson.locator(it).boundingBox()),
    );
    assert.ok(Math.abs(target.y + target.height / 2 - server.y - server.height / 2) < 2, attributes);

    await button(lesson, "Pull the plug").click();
    await lesson.getByText("crashed").first().waitFor();
    assert.deepEqual(await call(page, "plug", "goToStop", 1), { stop: 1, stops: 2 });
  }
});

test("an exercise opens at its stop, and offers only the faults that it allows", async (t) => {
  const exercise = LAZY.replace("show roles logs durability", "goal no leader\nallow 1 crash, 0 requests");
  const page = await openNotes(t, embed("task", exercise, 'stop="1" controls="sandbox" poster="0"'));
  assert.equal((await call(page, "task", "state")).t, 200_000);

  const task = embedOf(page, "task");
  const offered = (selector) => task.locator(`${selector} button:visible`).allInnerTexts();
  assert.deepEqual(await offered(".main-actions"), ["Crash leader", "Restart", "Heal links"]);
  await task.locator("#server-4").click();
  await task.getByRole("button", { name: /^Time out/ }).waitFor();
  assert.doesNotMatch(String(await offered(":is(.menu, .server-actions)")), /Write|Read|Cut/);

  await page.keyboard.press("i");
  await task.getByText(/permits 0 partitions/).waitFor();
});

test("a chart is a figure with ticks and the author's marks", async (t) => {
  const page = await openNotes(t, embed("chart", CHART, 'view="charts" inline="1"'));
  const chart = embedOf(page, "chart");
  await eventually(() => chart.locator(".load-marks button").allInnerTexts(), ["the power fails", "it is back"]);
  assert.deepEqual(await chart.locator(".load-ticks > span").allInnerTexts(), ["0", "1 s", "2 s", "3 s", "4 s", "5 s"]);
  assert.doesNotMatch(await chart.locator(".app").innerText(), RAFT_WORDS);
  assert.deepEqual(await outOfView(await frameOf(page, "chart"), ".load-plot"), []);
  assert.equal(await heightOf(page, "chart"), 300);
});

test("a picture shows before the playground has arrived, and the text under it never moves", async (t) => {
  const picture = '<img src="still.svg" alt="Three copies" width="100%" height="360">';
  const body = `<style>img { height: auto }</style>
    ${component(openPage.server, 'id="first" inline="1"', `${picture}\n${LAZY}`)}<p id="below">Text</p>`;
  const { promise: mayLoad, resolve: letLoad } = Promise.withResolvers();
  const prepare = (page) => page.route(/\.wasm/, (route) => mayLoad.then(() => route.fallback()));
  const page = await openNotes(t, body, { files: { "/still.svg": posterOf(LAZY) }, prepare });

  await page.locator("#first iframe").waitFor({ state: "attached" });
  const image = page.getByRole("img", { name: "Three copies" });
  await image.waitFor();
  const { y } = await page.locator("#below").boundingBox();
  assert.doesNotMatch(await page.locator("body").innerText(), /raft 1/);

  letLoad();
  await image.waitFor({ state: "hidden" });
  assert.ok((await pictureWords(embedOf(page, "first"))).includes("Cleo"), "the text beside the picture is the run");
  assert.equal((await page.locator("#below").boundingBox()).y, y);
});

test("while a lesson or a chart loads, its embed shows no other run, and reports one height", async (t) => {
  const watch = `<script>var heights = {};
    addEventListener("resize", ({ target, detail }) => detail && (heights[target.id] ??= []).push(detail.height), true);
  </script>`;
  const prepare = (page) =>
    page.addInitScript(() => {
      const note = () => {
        const servers = [...document.querySelectorAll(".picture .server .name")];
        window.sawOtherRun ||= servers.some(
          (name) => name.textContent === "S3" && name.checkVisibility({ visibilityProperty: true }),
        );
        requestAnimationFrame(note);
      };
      note();
    });
  const page = await openNotes(t, watch + embed("plug", LESSON, "") + embed("load", CHART, 'charts="1" at="3s"'), {
    prepare,
  });
  await button(embedOf(page, "plug"), "Pull the plug").waitFor();
  await call(page, "load", "state");
  await embedOf(page, "load").locator(".load-charts").waitFor();

  await eventually(() => page.evaluate(() => [heights.plug?.length, heights.load?.length]), [1, 1]);
  assert.equal(await (await frameOf(page, "plug")).evaluate(() => window.sawOtherRun), false);
});

test("Share saves the picture that its code names, and raftlab makes the same", async (t) => {
  const page = await openPage(t, { hash: `${fragmentOf(LAZY)}&stop=1` });
  await chooseForm(page, "Component");
  await page.getByRole("checkbox", { name: "Inline in my text" }).check();
  await page.getByRole("checkbox", { name: "With a picture while it loads" }).check();
  const code = await page.getByRole("textbox", { name: "Embed code" }).inputValue();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "Save the picture" }).click(),
  ]);
  const saved = await readFile(await download.path(), "utf8");

  const withoutLink = (svg) => svg.replace(/<metadata.*\n/, "");
  assert.equal(withoutLink(saved), withoutLink(posterOf(LAZY)));
  assert.match(code, / link="#s2\./);

  const files = { [`/${download.suggestedFilename()}`]: saved };
  const feed = await openNotes(t, code, { files, context: { javaScriptEnabled: false } });
  const image = feed.getByRole("img", { name: "Three servers have m=a." });
  assert.equal(`${(await image.boundingBox()).height}`, /height="(\d+)"/.exec(saved)[1]);
});

test("Compare offers a run with and without its bug, and its link opens that comparison", async (t) => {
  const twoVotes = "raft 1\nservers 3\nbug double-vote\nat 0ms cut S1-S2\n  timeout S1\n  timeout S2\n";
  const page = await openPage(t, { hash: `${fragmentOf(twoVotes)}&at=0ms&in=tools` });
  await page.keyboard.press("r");
  const result = "The run with the bug violates Election Safety, and the run without the bug does not.";
  await page.getByRole("heading", { name: result }).waitFor();

  await button(page, "Copy link").click();
  const link = await page.locator("#compare-link").inputValue();
  const other = await openPage(t, { hash: link.slice(link.indexOf("#")) });
  await other.getByRole("heading", { name: result }).waitFor();
  await other.keyboard.press("Escape");
  assert.match(await scenario(other), /bug double-vote/);
});

test("an exercise keeps its parts with all tools", async (t) => {
  const exercise = "raft 1\ntitle Crash\nabout Crash S1.\nshow roles logs\ngoal S1 is down\nat 1s stop Look.\n";
  const page = await openPage(t, { hash: `${fragmentOf(exercise)}&in=exercise` });
  await button(page, "All tools").click();
  await page.locator("[data-layout=tools]").waitFor();
  assert.match(await scenario(page), /^show roles logs$/m);
});
