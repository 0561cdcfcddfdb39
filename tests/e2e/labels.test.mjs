// A story keeps its names and its look in each kind of link, in a comparison and in an embed.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, command, link, openLink, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const NAMES = "name S1 Ada\nname S2 Bob\nname S3 Cy\n";
const STEPS = ["stop One.", "timeout S1", "stop Two.", "settle", "stop Three."].map((it) => `at 0ms ${it}\n`).join("");

/** @param {string} lines */
const text = (lines) => `#text=${encodeURIComponent(`raft 1\nservers 3\n${lines}`)}`;
const DRAWN = text(`set network manual\ndrawn\n${NAMES}${STEPS}`);
const BOARD = `${DRAWN}&in=board`;
const TIMED = text(`${NAMES}at 0ms timeout S1\nat 100ms isolate S3\n`);

const caption = (page, words) =>
  page.locator(".kept-caption, .halt, .story-caption").getByText(words, { exact: true }).waitFor();
const layout = (page, name) => page.locator(`[data-layout=${name}]`).waitFor();

/** Opens a URL in a page that remembers nothing of the last run. */
async function reopen(page, url) {
  await page.goto("about:blank");
  await page.goto(url);
}

async function shareLink(page) {
  await button(page, "Share").click();
  return page.locator("#share-link").inputValue();
}

for (const [kind, hash, labels, opensIn] of [
  ["drawn", BOARD, `drawn\n${NAMES}`, "board"],
  ["timed", `${TIMED}&at=200ms`, NAMES, "tools"],
]) {
  test(`a ${kind} story keeps its labels in a share link, the URL, a saved run and its record`, async (t) => {
    const page = await openPage(t, { hash, reducedMotion: "reduce" });
    const check = async (way) => {
      await layout(page, opensIn);
      await page.locator("svg text").getByText("Bob", { exact: true }).first().waitFor();
      assert.ok((await scenario(page)).includes(labels), way);
    };
    await button(page, kind === "drawn" ? /^Time out/ : /^Crash leader/).click();
    await page.waitForURL(/#s2\./);
    await reopen(page, page.url());
    await check("the URL");

    const shared = await shareLink(page);
    assert.match(shared, /#s2\./);
    // The whiteboard has saved its story with the move.
    if (kind === "timed") {
      await button(page, "Save in this browser").click();
      await button(page, "Save this run").click();
      await page.getByText("Saved.").waitFor();
    }
    await reopen(page, shared);
    if (kind === "drawn") await button(page, "Edit a copy").click();
    await check("a share link");

    await reopen(page, shared.split("#")[0]);
    await page.locator(".resume").click();
    await check("its record");

    await openLink(page, "#tools&at=1ms");
    await until(page, "another run", (now) => now.servers.length === 5);
    assert.doesNotMatch(await scenario(page), /Ada|drawn/);
    await page.keyboard.press("'");
    await page.locator(".saved-runs .kept-open").click();
    await check("a saved run");
  });
}

test("the link after a panic has the labels", async (t) => {
  const page = await openPage(t, { hash: BOARD, allow: /panicked|unreachable|RuntimeError/ });
  await caption(page, "One.");
  await page.evaluate(() => {
    Document.prototype.createElementNS = () => {
      throw new Error("broken on purpose");
    };
  });
  await button(page, /^Help/).dispatchEvent("click");
  await reopen(page, await link(page, "Open the last valid state").getAttribute("href"));
  await layout(page, "board");
  assert.ok((await scenario(page)).includes(`drawn\n${NAMES}`));
});

test("a comparison and its link have the names", async (t) => {
  const page = await openPage(t, { hash: `${TIMED}&at=1s&compare=pre-vote.off.on` });
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  const check = async () => {
    await button(dialog, "More figures").click();
    await dialog.getByRole("row", { name: /^Cy vote.* Cy Ada$/ }).waitFor();
    await dialog.locator("svg text").getByText("Bob", { exact: true }).nth(1).waitFor();
    assert.equal(await dialog.getByRole("img", { name: /^Ada: leader/ }).count(), 2);
    assert.doesNotMatch(await dialog.textContent(), /S[123]/);
  };
  await check();
  await button(dialog, "Copy link").click();
  await reopen(page, await dialog.getByRole("textbox", { name: "Link to this comparison" }).inputValue());
  await check();
});

test("a comparison shows drawn entries without the writes that made them", async (t) => {
  const start = "at 0ms timeout S1\ndeliver all\ndeliver all\nwrite _=_ to S1\nsettle S1 S2\n";
  const hash = `${text(`set network manual\ndrawn\n${NAMES}${start}`)}&at=0ms&compare=pre-vote.off.on`;
  const page = await openPage(t, { hash });
  await button(page, "More figures").click();
  const differences = page.getByRole("region", { name: "Differences" });
  await differences.getByRole("row", { name: /^Ada log/ }).waitFor();
  assert.doesNotMatch(await differences.textContent(), /_/);
});

test("a comparison names no event of the hidden set-up", async (t) => {
  const start = "at 0ms timeout S1\nsettle\nwrite _=_ to S1\ndrop all\n";
  const hash = `${text(`set network manual\ndrawn\n${start}`)}&at=0ms&compare=pre-vote.off.on`;
  const said = (await openPage(t, { hash })).getByRole("status").filter({ hasText: "set up the drawn start" });
  await said.waitFor();
  assert.equal(await said.getByRole("listitem").count(), 0);
});

test("the clusters of the replication modes do not take the names of the open run", async (t) => {
  const page = await openPage(t, { hash: `${TIMED}&at=1s&dialog=modes`, reducedMotion: "reduce" });
  await page.locator("dialog").getByRole("img", { name: /^S1: / }).first().waitFor();
  assert.doesNotMatch((await page.locator("dialog svg").allTextContents()).join(), /Ada|Bob/);
});

test("a new story says that it is drawn, and an older one once time passes", async (t) => {
  const page = await openPage(t, { hash: text(`set network manual\nset fsync 5ms\n${STEPS}`).concat("&in=board") });
  await caption(page, "One.");
  assert.doesNotMatch(await scenario(page), /^drawn$/m);
  await button(page, /^Time out/).click();
  await button(page, "Let time pass").click();
  assert.match(await scenario(page), /^drawn$/m);
  const bare = (await shareLink(page)).split("&")[0];
  await reopen(page, bare);
  await button(page, "Edit a copy").click();
  await layout(page, "board");

  await reopen(page, `${bare.split("#")[0]}#board`);
  await button(page, "Share").click();
  assert.match(await page.getByRole("textbox", { name: "The same as text" }).inputValue(), /^drawn$/m);
});

test("a drawn story that runs by itself is shared as a live run", async (t) => {
  const page = await openPage(t, { hash: BOARD, reducedMotion: "reduce" });
  await page.getByRole("switch", { name: "By hand" }).click();
  await layout(page, "tools");
  await reopen(page, await shareLink(page));
  await layout(page, "tools");
  assert.ok((await scenario(page)).includes(`drawn\n${NAMES}`));
});

test("an embed of a drawn story obeys view and controls", async (t) => {
  for (const [options, hash, hasViewer, hasScrubBar, hasStory] of [
    ["", DRAWN, true, false, false],
    ["&view=rows,legend", `${DRAWN}&in=board`, true, false, false],
    ["&view=rows,legend", DRAWN, true, false, false],
    ["&view=ring,story", `${DRAWN}&in=board`, false, true, true],
    ["&controls=play", text(`set network manual\n${NAMES}${STEPS}`), false, false, false],
  ]) {
    const page = await openPage(t, { hash, query: `?embed=1${options}` });
    await caption(page, "One.");
    await page.locator("svg text").getByText("Bob", { exact: true }).first().waitFor();
    const parts = [page.locator(".viewer"), page.getByRole("slider", { name: "Time" }), page.getByRole("tablist")];
    assert.deepEqual(
      await Promise.all(parts.map((part) => part.isVisible())),
      [hasViewer, hasScrubBar, hasStory],
      options,
    );
  }
});

for (const options of ["", "&controls=play"]) {
  test(`play leads an embed${options} of a drawn story from stop to stop, and then plays on`, async (t) => {
    const page = await openPage(t, { hash: DRAWN, query: `?embed=1${options}` });
    for (const words of ["One.", "Two.", "Three."]) {
      await caption(page, words);
      assert.equal((await state(page)).t, 0);
      await command(page, "play");
    }
    await until(page, "time runs", (now) => now.playing && now.t > 0);
  });
}
