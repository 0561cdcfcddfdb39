// What the author saw is what the reader gets. `web/src/saved/round_trip.rs` checks many more runs without a browser.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { eventually } from "./lib/place.mjs";
import { button, command, openLink, openSettings, state } from "./lib/play.mjs";
import { says } from "./lib/viewer.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {{ t: number, digest: string, messages: string[] }} Seen */

const openPage = pages({ before, after }, { fresh: true });

/**
 * Returns the moment, the state and the messages in the picture.
 * @param {Page} page
 * @returns {Promise<Seen>}
 */
async function look(page) {
  await frames(page);
  const { t, digest } = await state(page);
  return { t, digest, messages: await page.locator(".flight").evaluateAll((all) => all.map(({ id }) => id).sort()) };
}

/** @type {(page: Page, seen: Seen, form: string) => Promise<void>} */
const check = async (page, seen, form) => assert.deepEqual(await eventually(() => look(page), seen), seen, form);

/**
 * Works at random in the sandbox. Returns the picture under each caption.
 * @param {Page} page
 * @param {number} seed
 */
async function writeStory(page, seed) {
  let random = seed;
  const below = (/** @type {number} */ limit) => {
    random = (random * 48_271) % 2_147_483_647;
    return random % limit;
  };
  const pass = async (/** @type {number} */ micros) => command(page, "seek", { t: (await state(page)).t + micros });
  const set = async (/** @type {string} */ name, /** @type {number} */ value) => {
    const field = (await openSettings(page)).getByRole("textbox", { name: `${name}, value`, exact: true });
    await field.fill(String(value));
    await field.press("Enter");
  };
  const actions = [
    () => button(page, /^Write x/).click(),
    () => set("Lost messages", 1 + below(20)),
    () => button(page, "Crash leader").click(),
    () => set("Writes per second", 5 + below(20)),
  ];
  /** @type {Map<string, Seen>} */
  const stops = new Map();
  for (const act of actions) {
    // Each action follows a rewind, and so starts a branch.
    await pass(400_000 + below(300_000));
    await pass(-below(200_000));
    await act();
    await pass(below(100_000));
    while ((await look(page)).messages.length === 0) await pass(7_000);
    const words = `Caption ${stops.size + 1}.`;
    stops.set(words, await look(page));
    await keepStop(page, words);
  }
  return stops;
}

/** @type {(page: Page, stops: Map<string, Seen>, form: string) => Promise<void>} */
async function readStory(page, stops, form) {
  for (const [words, seen] of stops) {
    if (words !== "Caption 1.") await page.locator("#story-next").click();
    await says(page, words);
    await check(page, seen, `${form}, ${words}`);
  }
  await page.locator("#story-count", { hasText: "The end" }).waitFor();
}

for (const seed of [11, 12]) {
  test(`run ${seed} looks the same through a link, an embed, a file and the saved work`, async (t) => {
    const still = { reducedMotion: "reduce" };
    const author = await openPage(t, { ...still, hash: `#tools&seed=${seed}&at=1s`, stored: ["panel"] });
    const stops = await writeStory(author, seed);
    const last = await look(author);
    await author.getByRole("tab", { name: "Text" }).click();
    const [download] = await Promise.all([author.waitForEvent("download"), button(author, "Download .raft").click()]);
    await button(author, /^Share$/).click();
    const { hash } = new URL(await author.locator("#share-link").inputValue());
    await button(author, /^This moment/).click();
    const moment = new URL(await author.locator("#share-link").inputValue()).hash;
    await author.keyboard.press("Escape");

    await readStory(await openPage(t, { ...still, query: "?embed=1", hash }), stops, "an embed");
    const reader = await openPage(t, { ...still, hash });
    await readStory(reader, stops, "a link");
    await openLink(reader, moment);
    await check(reader, last, "the link to a moment");
    await reader.evaluate(
      (text) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([text], "story.raft"));
        document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
      },
      await readFile(await download.path(), "utf8"),
    );
    await readStory(reader, stops, "a file");

    await openLink(author, "#tools&at=5ms");
    assert.equal(await eventually(async () => (await state(author)).t, 5_000), 5_000);
    await author.keyboard.press("'");
    await button(author, /^Caption 4/).click();
    await check(author, last, "the saved work");
  });
}

test("a saved run whose replay takes several frames opens at its moment", async (t) => {
  const page = await openPage(t, { hash: "#trial=batch&at=5.5s", reducedMotion: "reduce" });
  const arrives = async (/** @type {number} */ time) =>
    assert.equal(await eventually(async () => (await state(page)).t, time), time);
  await arrives(5_500_000);
  const field = page.getByRole("region", { name: "Batch size" }).getByRole("textbox");
  await field.fill("64");
  await field.press("Enter");
  await command(page, "seek", { t: 8_500_000 });
  await arrives(8_500_000);
  const { digest } = await state(page);
  await button(page, "Share").click();
  await button(page, "Save in this browser").click();
  await button(page, "Save this run").click();
  await page.getByRole("dialog", { name: "Saved work" }).locator(".saved-runs .kept-open").click();
  await page.locator("dialog").waitFor({ state: "detached" });
  await arrives(8_500_000);
  assert.equal((await state(page)).digest, digest);
});
