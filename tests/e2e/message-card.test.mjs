// The card of a message: following an exchange through Figure 2, and the card's place in each layout.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const run = (time, ...lines) =>
  `#text=${encodeURIComponent(["raft 1", "servers 3", "set latency 10ms", ...lines].join("\n"))}&at=${time}`;
// S3 is down, so the reply of S2 decides.
const ELECTION = run("4ms", "at 0ms crash S3", "at 0ms timeout S1");
const APPEND = run("24ms", "at 0ms crash S3", "at 0ms timeout S1");
const REPAIR = run("24ms", "start S1 log 1 1 3 3", "start S2 log 1 2", "start S3 log 1 1 3 3", "at 0ms timeout S1");

const card = (page) => page.locator(".message-card");
const verdict = (page, words) => card(page).getByRole("status").filter({ hasText: words }).waitFor();
const token = (page) => button(page, /, from S1 to S2/);
const paused = (page) => until(page, "a pause", ({ playing }) => !playing);

async function openRun(t, hash, options = {}) {
  const page = await openPage(t, { hash, ...options });
  await atRest(page);
  return page;
}

/** Plays so slowly that the message is in flight however long the test takes to reach it. */
async function playSlowly(page) {
  await page.evaluate(() => {
    const request = requestAnimationFrame;
    const start = performance.now();
    window.requestAnimationFrame = (frame) => request((now) => frame(start + (now - start) / 500));
    window.restoreFrames = () => Object.assign(window, { requestAnimationFrame: request });
  });
  await command(page, "play");
}

const INPUTS = {
  mouse: {
    async open(page) {
      const { x, y, width, height } = await token(page).boundingBox();
      await playSlowly(page);
      // The hand misses a little, and moves on during its click.
      await page.mouse.move(x + width / 2, y - 12);
      await page.mouse.down();
      await page.mouse.move(x + width / 2, y + height / 2);
      await page.mouse.up();
      await page.evaluate(() => window.restoreFrames());
    },
    press: (page, name) => button(card(page), name).click(),
  },
  keyboard: {
    async open(page) {
      await playSlowly(page);
      await page.keyboard.press("m");
      await page.evaluate(() => window.restoreFrames());
    },
    async press(page, name) {
      await button(card(page), name).and(page.locator(":focus")).waitFor();
      await page.keyboard.press("Enter");
    },
  },
};

const EXCHANGES = [
  { name: "AppendEntries", hash: APPEND, field: "prevLogIndex", checks: 5, effect: /S1 commits entry 1/ },
  { name: "RequestVote", hash: ELECTION, field: "lastLogTerm", checks: 3, effect: /S1 is the leader of term 1/ },
];

for (const [input, { open, press }] of Object.entries(INPUTS)) {
  for (const { name, hash, field, checks, effect } of EXCHANGES) {
    test(`by ${input}, three steps lead from a moving ${name} to the effect of its reply`, async (t) => {
      const page = await openRun(t, hash);
      await open(page);
      await page.getByRole("dialog", { name: `${name} from S1 to S2` }).waitFor();
      await card(page).getByText(field).waitFor();
      assert.equal((await state(page)).playing, false);

      await press(page, "Follow it to S2");
      await verdict(page, /replies true/);
      assert.equal(await card(page).getByRole("img", { name: "passed" }).count(), checks);

      await press(page, "Follow the reply");
      await verdict(page, effect);
      assert.equal((await paused(page)).servers[0].role, "leader");

      await press(page, "Play on");
      await card(page).waitFor({ state: "detached" });
      assert.equal((await state(page)).playing, true);
    });
  }

  test(`by ${input}, one button walks through a log repair`, async (t) => {
    const page = await openRun(t, REPAIR);
    await open(page);
    await press(page, "Follow it to S2");
    await verdict(page, /replies false/);
    await page.locator(".picture .deciding").waitFor();
    const mainButton = card(page).locator(".primary");
    const place = await mainButton.boundingBox();
    const labels = [];
    while (labels.length < 12 && (await mainButton.innerText()) !== "Play on") {
      labels.push(await mainButton.innerText());
      await press(page, /^Follow/);
      await paused(page);
      assert.deepEqual(await mainButton.boundingBox(), place, "the button stays under the pointer");
    }
    assert.deepEqual(labels.slice(0, 3), ["Follow the reply →", "Follow the next request →", "Follow the reply →"]);
    assert.equal(await mainButton.innerText(), "Play on");
    const [leader, follower] = (await state(page)).servers;
    assert.deepEqual(follower.log, leader.log);
  });
}

test("the card stays during steps, and Back returns to the unchanged run", async (t) => {
  const page = await openRun(t, ELECTION, { reducedMotion: "reduce" });
  const text = await scenario(page);
  const start = await state(page);
  await token(page).click();
  await button(page, "If it arrived now").click();
  await card(page).getByText("Is term at least currentTerm?").waitFor();
  await axe(page);
  while ((await state(page)).servers[1].term === 0) await button(page, "Step forward").click();
  await verdict(page, /replies true/);
  await button(card(page), "Back").click();
  await page.keyboard.press("Escape");
  await card(page).waitFor({ state: "detached" });
  await atRest(page);
  await token(page).and(page.locator(":focus")).waitFor();
  assert.deepEqual(await state(page), start);
  assert.equal(await scenario(page), text);
});

test("the card's actions have keys, and closing it resumes the run that its click paused", async (t) => {
  const page = await openRun(t, ELECTION);
  await INPUTS.mouse.open(page);
  await button(card(page), /^Hold/).click();
  await button(card(page), /^Release/).waitFor();
  assert.equal(await button(card(page), /^Follow/).count(), 0);
  await page.keyboard.press("a");
  await verdict(page, /replies true/);
  await button(card(page), "Close").click();
  assert.equal((await state(page)).playing, true);
});

test("a rejection leads back to its request, whose card and caption say why", async (t) => {
  const page = await openRun(t, REPAIR.replace("&at=24ms", "&at=35ms"), { reducedMotion: "reduce" });
  await button(page, /, from S2 to S1/).click();
  await button(card(page), "Its request").click();
  await card(page).locator(".check.decides", { hasText: "ends at index 2" }).waitFor();
  await page.locator(".hint .says", { hasText: /S2 rejects/ }).waitFor();
  await button(card(page), "Follow the reply").click();
  await verdict(page, /S1 tries again/);
});

const PLACES = {
  "a low window": { viewport: { width: 1366, height: 650 } },
  "a phone": { viewport: { width: 390, height: 844 } },
  "an embed": { viewport: { width: 640, height: 475 }, query: "?embed=1" },
};

for (const [name, options] of Object.entries(PLACES)) {
  test(`in ${name}, the card shows its deciding check and covers nothing of the picture`, async (t) => {
    const page = await openRun(t, REPAIR, { ...options, reducedMotion: "reduce" });
    await page.keyboard.press("m");
    await button(page, "Follow it to S2").click();
    await verdict(page, /replies false/);
    const parts = [".picture-box", ".message-card", ".check.decides", ".check-verdict"];
    const [picture, whole, check, result] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
    const bottom = (box) => Math.floor(box.y + box.height);
    assert.ok(whole.x >= picture.x + picture.width || whole.y >= bottom(picture));
    assert.ok(check.y > whole.y && bottom(check) <= result.y && bottom(whole) <= options.viewport.height);
    await axe(page);
  });
}

test("during a story's question, the card has no checks and leaves the answers in view", async (t) => {
  const lines = ["raft 1", "servers 3", "at 0ms timeout S1", 'at 4ms ask "Will S2 vote?" (Yes) No'];
  const page = await openRun(t, `#text=${encodeURIComponent(lines.join("\n"))}`, PLACES["a phone"]);
  await button(page, /^(Next|Start)/).click();
  await token(page).click();
  await card(page).getByText("lastLogTerm").waitFor();
  assert.equal(await card(page).locator(".check, .primary").count(), 0);
  await button(page, /^Yes/).click();
});
