// A reader sees what the author saw at a stop, and an experiment asks "what if", for drawn and written stories alike.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button, command, link, scenario, state } from "./lib/play.mjs";
import { Author, savedNames, turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const HEADER = ["raft 1", "servers 3", "set network manual", "set no-op off", "drawn"];
const drawn = (...lines) => `#text=${encodeURIComponent([...HEADER, ...lines].join("\n"))}`;

/** The first step is a hidden set-up, after which only the leader S1 has entry 2. */
const COMMIT = drawn(
  ...["S1", "S2", "S3"].map((server) => `start ${server} term 1 log 1`),
  "at 0ms timeout S1\nsettle\nwrite _=_ to S1\ndrop all",
  "at 0ms stop One copy.",
  "at 0ms heartbeat S1",
  "at 0ms stop S1 sends it.",
  "at 0ms settle",
  "at 0ms stop It is committed.",
);

async function open(t, hash, options = {}) {
  const page = await openPage(t, { hash, reducedMotion: "reduce", ...options });
  return [page, new Author(page)];
}

test("an experiment replaces the ending of a drawn story, also after a reload, and leads back", async (t) => {
  const [page, author] = await open(t, `${COMMIT}&stop=1`);
  await author.press("Experiment from here");
  await page.locator(".whiteboard").waitFor();
  await page.reload();
  await page.getByText("a move here replaces the rest of the story").waitFor();
  await author.menu("S1", "Crash");
  await button(page, "Move 1: Crash: S1").waitFor();
  assert.match(await scenario(page), /stop One copy\.\nat 0ms crash S1\n$/);
  assert.equal(await page.locator(".board-note").count(), 0);

  await author.press("Undo");
  await button(page, "Stop 3: It is committed.").waitFor();
  await author.press("Redo");
  await turn(page, false);
  await link(page, "Back to the story").click();
  await page.locator("#story-count").getByText("1 of 3").waitFor();
  assert.doesNotMatch(await scenario(page), /crash/);
  assert.deepEqual(await savedNames(page), []);
});

test("an experiment replaces the ending of a library story that is played by hand", async (t) => {
  const [page, author] = await open(t, "#demo=delayed-append&stop=4");
  await author.press("Experiment from here");
  await author.menu("S3", "Crash");
  await button(page, /^Move \d+: Crash: S3/).waitFor();
  assert.match(await scenario(page), /crash S3\n$/);
  assert.equal(await page.locator(".board-note").count(), 0);

  await link(page, "Back to the story").click();
  await page.locator("#story-count").getByText(/^4 of/).waitFor();
  assert.match(await scenario(page), /All three logs agree again/);
});

test("Edit a copy inserts a move before the later ones", async (t) => {
  const [page, author] = await open(t, `${COMMIT}&stop=1`);
  await author.press("Edit a copy");
  await page.getByText("A move that you make here is inserted").waitFor();
  await author.menu("S3", "Crash");
  await button(page, "Move 1: Crash: S3").waitFor();
  assert.match(await scenario(page), /crash S3\nat 0ms heartbeat S1\n.*stop It is committed\.\n$/s);
});

test("the author, the viewer and an embed have the same marks for nextIndex at each stop", async (t) => {
  const marks = async (page) => ({
    // A narrow picture abbreviates the name.
    labels: (await page.locator(".picture .next-label").allTextContents()).map((it) => it.replace("Index", "")),
    arrowheads: await page.locator(".picture .log-row .next").count(),
  });
  const expected = [
    ["Seven logs.", { labels: [], arrowheads: 0 }],
    ["Each nextIndex starts at 11.", { labels: Array(6).fill("next 11"), arrowheads: 0 }],
  ];

  const [page, author] = await open(t, "#whiteboard");
  await author.press("Figure 7", "Go to the moves");
  await page.locator(".picture .log-row .next").first().waitFor({ state: "attached" });
  for (const [caption, shown] of expected) {
    await author.keep(caption);
    assert.deepEqual(await marks(page), shown, "whiteboard");
    await author.press("Heartbeat: L");
  }

  const hash = `#text=${encodeURIComponent(await scenario(page))}`;
  for (const query of ["", "?embed=1"]) {
    const [reader] = await open(t, hash, { query });
    for (const [caption, shown] of expected) {
      await reader.locator("#story-says").getByText(caption).waitFor();
      assert.deepEqual(await marks(reader), shown, `viewer ${query}`);
      await button(reader, /^(Next|To the end)/).click();
    }
  }
});

test("the card of a drawn entry tells nothing of the hidden set-up", async (t) => {
  const [page] = await open(t, `${COMMIT}&stop=1`);
  await page.locator("#log-1 .cell").first().click();
  await page.getByText("term 1, on all servers").waitFor();
  await page.getByText("The scenario starts with this entry").waitFor();
  assert.doesNotMatch(await page.locator("#app").innerText(), /no-op|lost|dropped/);
});

test("a second request for a stop skips the animation", async (t) => {
  const [page] = await open(t, COMMIT, { query: "?embed=1", reducedMotion: "no-preference" });
  await command(page, "go-to-stop", { stop: 3 });
  assert.equal((await state(page)).playing, true);
  await command(page, "go-to-stop", { stop: 3 });
  const { playing, servers } = await state(page);
  assert.deepEqual([playing, servers[0].commit], [false, 2]);
});
