// Moving through time while the servers run the reader's program, which has answered only a part of the run.
// `web/src/state/playback/program/tests.rs` compares each kind of move with a run whose answers are all known.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { changed, NO_EMPTY_ENTRY, RAFT } from "./lib/mistakes.mjs";
import { settled } from "./lib/place.mjs";
import { button, goTo, leader, openLink, pause, state, until } from "./lib/play.mjs";
import { expectEntries, run, write } from "./lib/program.mjs";

const openPage = pages({ before, after });

const PROGRAM = changed(NO_EMPTY_ENTRY);
const SLOW = 40_000;

const STORIES = {
  "a story of the library": "#demo=first-election&in=tools",
  "the user's own story": `#text=${encodeURIComponent("raft 1\ntitle Mine\nservers 5\nwhen leader note Elected.\n")}&in=tools`,
};

/** Opens a run, and lets the program play it up to one second. */
async function openWithProgram(t, hash) {
  const page = await openPage(t, { hash, stored: ["tools", "panel"], reducedMotion: "reduce" });
  await write(page, PROGRAM);
  await run(page);
  await expectEntries(page, 0, "the program");
  return page;
}

for (const [name, hash] of Object.entries(STORIES)) {
  test(`Go to and a clicker wait for the program in ${name}`, { timeout: 200_000 }, async (t) => {
    const page = await openWithProgram(t, hash);
    const card = page.getByRole("dialog", { name: "Go to an event" });
    const crashLeader = async () => {
      const { term } = leader(await state(page));
      await button(page, /^Crash leader/).click();
      return (now) => leader(now)?.term > term;
    };

    const hasSecondLeader = await crashLeader();
    await button(page, "Go to …").click();
    await button(card, "Next ›").click();
    await card.getByText(/^At .*: a leader is elected\.$/).waitFor({ timeout: SLOW });
    assert.ok(hasSecondLeader(await state(page)));

    await card.getByRole("textbox", { name: "Go to this time" }).fill("8s");
    await button(card, /^Go$/).click();
    await until(page, "the typed time", (now) => now.t === 8_000_000, SLOW);
    await button(card, "Close").click();

    const hasThirdLeader = await crashLeader();
    await button(page, "Go to …").click();
    await card.getByRole("combobox", { name: "Condition" }).fill("joint");
    await button(card, "Run until the condition holds").click();
    await card.getByText("programs do not report their configuration").waitFor();
    assert.equal(await card.locator('option[value="joint"]').count(), 0);
    await card.getByRole("combobox", { name: "Condition" }).fill("leader");
    await button(card, "Run until the condition holds").click();
    await card.getByText(/^At .*: leader\.$/).waitFor({ timeout: SLOW });
    const elected = await state(page);
    assert.ok(hasThirdLeader(elected));
    await button(card, "Close").click();

    // A restarted server lets the cluster elect once more.
    await button(page, /^Restart S/).click();
    const hasFourthLeader = await crashLeader();
    await button(page, "Present").click();
    await page.keyboard.press("PageDown");
    const turned = await until(page, "the next turning point", (now) => now.t > elected.t, SLOW);
    assert.ok(!turned.playing && hasFourthLeader(turned), "the clicker pauses at the new leader");
  });
}

test("an export waits for the program, and a reload runs the stored program again", { timeout: 200_000 }, async (t) => {
  const page = await openWithProgram(t, "#tools");
  await button(page, /^Crash leader/).click();
  await button(page, "Share").click();
  await page.getByRole("combobox", { name: "Other formats" }).selectOption({ label: "servers at the end, as SVG" });
  const end = page.locator(".exporting input[type=text]").last();
  await end.fill("7s");
  await end.press("Enter");
  await page.getByText("Waiting for your program").waitFor();
  await button(page, "Create a PNG").waitFor({ timeout: SLOW });
  assert.equal(await page.getByText("The answers of the program end").count(), 0);
  await page.keyboard.press("Escape");

  await page.keyboard.press("n");
  await until(page, "the next line of the event list", (now) => now.t > 1_000_000, SLOW);
  const left = await pause(page);
  await settled(page);
  await page.reload();
  await until(page, "the same run", (now) => now.t === left.t && now.digest === left.digest, SLOW);
  await page.getByRole("tab", { name: "Code" }).click();
  await page.getByText("The servers run your program.").waitFor();
  assert.equal(await page.getByText("The program is missing.").count(), 0);
});

test("the first run after the home page quotes no line that the user never wrote", { timeout: 120_000 }, async (t) => {
  const page = await openPage(t, { reducedMotion: "reduce" });
  await page.getByRole("combobox", { name: /^Ask a question/ }).fill("write my own Raft");
  await page.getByRole("option", { name: "Write your own Raft in JavaScript" }).click();
  await write(page, PROGRAM);
  await run(page);
  assert.equal(await page.getByText(/cannot play|no meaning/).count(), 0);
});

test("another branch and Back show the program as it is now", { timeout: 200_000 }, async (t) => {
  const page = await openWithProgram(t, "#tools");
  await goTo(page, 2_000_000);
  await goTo(page, 1_500_000);
  await button(page, /^Crash leader/).click();
  await write(page, RAFT);
  await page.getByText("Your program has changed.").first().waitFor({ timeout: SLOW });

  await button(page, /branch/i).click();
  await button(page, /^without/).click();
  await expectEntries(page, 1, "the changed program in the other branch");

  await settled(page);
  await openLink(page, STORIES["a story of the library"]);
  await button(page, /^Library.*First election/).waitFor();
  await write(page, PROGRAM);
  await page.goBack();
  await page.getByText("The servers run your program.").waitFor({ timeout: SLOW });
  await expectEntries(page, 0, "the first program after Back");
});

test("Compare plays both branches with the program as it is now", { timeout: 200_000 }, async (t) => {
  const page = await openWithProgram(t, "#tools");
  await goTo(page, 2_000_000);
  await goTo(page, 1_500_000);
  await button(page, /^Crash leader/).click();
  await write(page, RAFT);
  await page.getByText("Your program has changed.").first().waitFor({ timeout: SLOW });

  await button(page, /branch/i).click();
  await button(page.getByRole("dialog", { name: "Other branches" }), /^Compare with/).click();
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  // The two programs differ from their first election on, and the two branches only from the crash.
  await dialog.getByText(/^Identical for \d+ events, until 1500\.0 ms/).waitFor({ timeout: SLOW });
});
