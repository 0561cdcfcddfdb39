// The tasks of a visitor in the sandbox, with the controls on the screen and without the Text tab.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { actionsOf } from "./lib/cards.mjs";
import { glimpse } from "./lib/frames.mjs";
import { atRest } from "./lib/picture.mjs";
import { eventually, fragment, place } from "./lib/place.mjs";
import { button, command, leader, newCluster, openSettings, speed, state, until } from "./lib/play.mjs";
import { restorer } from "./lib/reuse.mjs";

const openPage = pages({ before, after });

const START = "#tools&at=1s";

const caption = (page, text) => glimpse(page, ".says", text);

/** Opens the rare actions of a server. */
async function unfoldMenu(page, server) {
  await button(page, server).click();
  await button(page.locator(".menu, .server-actions"), "More …").click();
}

/** Each task starts with five paused servers, of which S3 leads. `press` clicks buttons by their names. */
const TASKS = {
  async "three servers"(page) {
    await newCluster(page, { Servers: "3" });
    await until(page, "a leader of three", (now) => now.servers.length === 3 && leader(now));
  },
  async "grow to four"(page, press) {
    await newCluster(page, { Servers: "3" });
    // On a phone, the sheet has the room of the caption.
    await press("Tools", "Add server");
    await speed(page, "1/20");
    await glimpse(page, "#server-4 .seat", "learner");
    await caption(page, "The new configuration with 4 voters is committed.");
  },
  async "replace two servers at once"(page, press) {
    await press("More …", "Change voters …");
    const card = page.getByRole("dialog");
    for (const name of ["S4", "S5", "S6", "S7"]) await button(card, new RegExp(`^${name}( ?new)?$`)).click();
    await press("Change voters");
    await caption(page, /old servers \(S1, S2, S3, S4 and S5\).*new servers \(S1, S2, S3, S6 and S7\)/);
    await atRest(page);
    assert.deepEqual((await page.locator(".picture .rail-title").allTextContents()).sort(), ["new", "old"]);
    await speed(page, "1/5");
    await press("Play");
    await caption(page, "The new configuration with 5 voters is committed.");
  },
  async "a split vote"(page, press) {
    await press("Crash leader");
    for (const id of [1, 2, 4, 5]) {
      await press(new RegExp(`^S${id} `));
      await button(actionsOf(page, `S${id}`), /^Time out/).click();
    }
    await press("Close");
    await caption(page, "Split vote: 4 candidates have too few votes in term 2.");
  },
  async "drop one message and read another"(page, press) {
    await press(/^S1 /, /^Time out/, "Step forward");
    const messages = page.getByRole("button", { name: /, from S1 to S[2-5]$/ });
    const before = await messages.count();
    await messages.last().press("Enter");
    await press(/^Drop/);
    assert.equal(await eventually(() => messages.count(), before - 1), before - 1);
    await messages.last().press("Enter");
    await page
      .getByRole("dialog", { name: /^RequestVote from/ })
      .getByText("lastLogIndex")
      .waitFor();
  },
  async "an overwritten entry"(page, press) {
    await press(/^S3 /, "Cut its links", /^S3 /, /^Write to it/, "Close");
    await speed(page, "1/5");
    await press("Play");
    await caption(page, "both lead");
    await speed(page, "auto");
    await press("Heal links");
    await caption(page, "S3 has lost x=1, which was never confirmed");
    const logs = (await state(page)).servers.map(({ log }) => JSON.stringify(log));
    assert.equal(logs[2], logs[0]);
  },
  async "a follower that needs a snapshot"(page, press) {
    await speed(page, "1/5");
    await press(/^S5 /, /^Crash(?! leader)/, "Write x=1", "Play");
    await glimpse(page, ".client", "saved");
    await speed(page, "auto");
    // A phone's card has only one row of actions.
    if (page.viewportSize().width < 600) await unfoldMenu(page, /^S3 /);
    else await press(/^S3 /);
    await press("Snapshot", /^S5 /, /^Restart/, "Close");
    await caption(page, "S3 sends S5 a snapshot");
    await page.locator("#server-5 .value", { hasText: "x=1" }).waitFor();
  },
  async "a one-way link"(page, press) {
    await unfoldMenu(page, /^S3 /);
    await press("Links …", "Cut the link from S3 to S1", "Slow the link from S2 to S3");
    await axe(page);
    await page.locator(".picture .one-way").waitFor({ state: "attached" });
    await page.locator("#server-2 .slow", { hasText: /\d ms$/ }).waitFor();
    await press("Close", "Play");
    await caption(page, "S1 cannot hear S3");
  },
  async "streaming against stop-and-wait"(page) {
    await openSettings(page, "Compare …");
    await page.getByLabel("Runs to compare").selectOption("All three replication modes");
    const mode = (name) => page.getByRole("region", { name, exact: true });
    await mode("Streaming").getByText("■■■■ 4/4").waitFor();
    await mode("Streaming").locator(".stream").first().waitFor({ state: "attached" });
    await page
      .getByRole("heading", { name: /^Pipelined commits 90 writes\/s, streaming 90, and stop-and-wait 25/ })
      .waitFor();
    await button(page.getByRole("dialog"), "Pause").click();
    await axe(page);
    await page.getByRole("combobox", { name: "Writes" }).selectOption("Large entries");
    await mode("Streaming").getByText("400 KB").first().waitFor({ state: "attached" });
  },
};

/** Returns what a task relies on: the run, its speed, and the buttons. */
async function startingPoint(page) {
  const { digest, playing } = await state(page);
  const pace = await page.locator("select").evaluateAll((all) => all.map(({ value }) => value));
  return JSON.stringify([digest, playing, pace, await page.locator("button:visible").allTextContents()]);
}

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`the tasks at ${viewport.width}×${viewport.height}`, async (t) => {
    const page = await openPage(t, { viewport, hash: START });
    const restore = await restorer(page, START, startingPoint);
    for (const [title, task] of Object.entries(TASKS)) {
      await t.test(title, async () => {
        await restore();
        await task(page, async (...names) => {
          for (const name of names) await page.getByRole("button", { name, exact: true }).first().click();
        });
      });
    }
  });
}

test("a second write takes another client, and the URL reopens both with a new server", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s" });
  const { digest } = await state(page);
  for (const name of ["Write x=1", "Write x=2", "Add server"]) await page.getByRole("button", { name }).click();
  await page.locator(".client", { hasText: /C2.*x=2/ }).waitFor();
  await command(page, "seek", { t: 1_500_000 });
  const other = await openPage(t, { hash: await fragment(page) });
  const shown = await place(page);
  assert.deepEqual(await eventually(() => place(other), shown), shown);
  await unfoldMenu(other, /^S6 /);
  await other.getByRole("button", { name: "Remove from the cluster" }).click();
  await caption(other, "a new configuration with 5 voters");
  await unfoldMenu(other, /^S5 /);
  await other.getByRole("button", { name: "Remove from the cluster" }).click();
  await other.getByText(/S3 rejects the configuration change: .* is not committed yet/).waitFor();
  await command(other, "seek", { t: 999_999 });
  await other.getByRole("group", { name: "Cluster of 5 servers" }).waitFor();
  await command(page, "load", { link: "#tools&at=1s" });
  assert.equal((await state(page)).digest, digest);
});

test("each comparison has a URL, and Back closes it", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=300ms" });
  const reopens = async (pattern) => {
    assert.match(await fragment(page), pattern);
    const [other, shown] = [await openPage(t, { hash: await fragment(page) }), await place(page)];
    assert.deepEqual(await eventually(() => place(other), shown), shown);
    return other;
  };
  await page.keyboard.press("r");
  await page.getByLabel("Runs to compare").selectOption("PreVote");
  const other = await reopens(/compare=pre-vote\.off\.on.*dialog=compare-settings/);
  assert.equal(await other.getByLabel("Runs to compare").locator("option:checked").textContent(), "PreVote");
  await page.goBack();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await command(page, "seek", { t: 250_000 });
  await page.getByRole("button", { name: "Crash leader" }).click();
  await page.keyboard.press("r");
  await page.getByRole("region", { name: "This run" }).waitFor();
  assert.match(await fragment(page), /dialog=compare-branch/);
  const elsewhere = await openPage(t, { hash: await fragment(page) });
  await elsewhere.getByText("The run opens without its comparison.").waitFor();
  assert.equal(await elsewhere.getByRole("dialog").count(), 0);
  assert.equal((await state(elsewhere)).digest, (await state(page)).digest);
});

test("the end of a linked comparison ends with its run", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s&compare=pre-vote.off.on&until=17s" });
  const clock = page.getByRole("dialog").getByRole("slider");
  assert.equal(await clock.getAttribute("max"), "17000");
  await page.keyboard.press("Escape");
  await newCluster(page, { Servers: "3" });
  await page.keyboard.press("r");
  assert.ok(Number(await clock.getAttribute("max")) < 17_000);
});
