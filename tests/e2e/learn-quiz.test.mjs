// Questions to the reader: play waits for an answer, and the run then shows the right one.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, scenario, speed, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

/** A shipped scenario plays to its first question. */
async function asked(t, demo, question) {
  const page = await openPage(t, { hash: `#demo=${demo}&in=tools` });
  await speed(page, "1×");
  await page.getByRole("group", { name: question }).waitFor();
  assert.equal((await state(page)).playing, false);
  return page;
}

test("a wrong answer is told, with the right one and its reason, and play goes on", async (t) => {
  const page = await asked(t, "first-election", /How many votes/);
  const at = (await state(page)).t;
  await button(page, "Continue without an answer").waitFor();
  await page.getByRole("group", { name: /How many votes/ }).getByRole("button", { name: "2", exact: true }).click();
  await page.getByText("Wrong. The right answer is: 3.").waitFor();
  await page.getByText(/^Three of five are a majority/).waitFor();
  const right = page.getByRole("group", { name: /How many votes/ }).getByRole("button", { name: "3 ✓" });
  assert.ok(await right.isDisabled());
  await button(page, "Continue").click();
  await until(page, "time goes on", (now) => now.playing && now.t > at);
  assert.equal(await page.getByText("Wrong.").count(), 0);
});

/** Returns the possible answers. */
const answers = (page, question) => page.getByRole("group", { name: question });
const answer = (page, question, name) => answers(page, question).getByRole("button", { name, exact: true });

test("all right ones are wanted: chosen by keyboard, by button and by digit, and taken back", async (t) => {
  const page = await asked(t, "figure-7", /Which servers refuse/);
  await page.getByText("Choose all right answers.").waitFor();
  const give = button(page, "Submit answer");
  assert.ok(await give.isDisabled());
  await answer(page, /Which servers refuse/, "S5").focus();
  await page.keyboard.press("Enter");
  // A server of the picture is chosen by its key, as ever, or by a click; a second time takes it back.
  await page.keyboard.press("2");
  await page.keyboard.press("4");
  await page.locator("#server-2").click();
  const pressed = async (name) => (await answer(page, /Which servers refuse/, name).getAttribute("aria-pressed")) === "true";
  assert.deepEqual(await Promise.all(["S2", "S3", "S4", "S5"].map(pressed)), [false, false, true, true]);
  assert.equal(await page.getByText("Right.", { exact: true }).count(), 0);
  await give.focus();
  await page.keyboard.press("Enter");
  await page.getByText("Right.", { exact: true }).waitFor();
  assert.equal(await button(page, /^Why not/).count(), 0);
  assert.equal(await button(page, "Show how this could happen").count(), 0);
});

test("an order is given by pressing one after the other, and told right in one order only", async (t) => {
  const question = /In which order/;
  const page = await asked(t, "write-and-commit", question);
  await page.getByText("Choose the answers in the right order.").waitFor();
  const shown = ["S1 appends it", "S1 commits it", "S2 commits it", "S2 stores it"];
  assert.deepEqual(await answers(page, question).getByRole("button").allInnerTexts(), shown);
  await axe(page);
  for (const name of ["S1 appends it", "S2 stores it", "S1 commits it"]) {
    await answers(page, question).getByRole("button", { name }).focus();
    await page.keyboard.press("Enter");
  }
  await answer(page, question, "2. S2 stores it").waitFor();
  await answer(page, question, "S2 commits it").click();
  await page.getByText("Right.", { exact: true }).waitFor();

  const again = await asked(t, "write-and-commit", question);
  for (const name of shown) await answers(again, question).getByRole("button", { name }).click();
  await again.getByText("Wrong. The right order is: S1 appends it, S2 stores it, S1 commits it, S2 commits it.").waitFor();
});

test("an entry is chosen where it stands in a log, by the keyboard too", async (t) => {
  const question = /Which is the last entry/;
  const page = await asked(t, "figure-6", question);
  await page.locator("[data-fact='e8.3']").first().click();
  await page.getByText("Wrong. The right answer is: entry 7 of term 3.").waitFor();

  const other = await asked(t, "figure-6", question);
  await other.getByRole("group", { name: "Logs, one row per server" }).focus();
  await other.keyboard.press("ArrowLeft");
  await other.keyboard.press("Enter");
  await other.getByText("Right.", { exact: true }).waitFor();
});

test("where the run itself has the answer, play shows it", async (t) => {
  const page = await asked(t, "check-quorum", /Will S1 step down/);
  const at = (await state(page)).t;
  await page.getByRole("group", { name: /Will S1/ }).getByRole("button", { name: "No", exact: true }).click();
  await page.getByText(/Wrong\. It happened at/).waitFor();
  const now = await state(page);
  assert.ok(now.t > at && !now.playing);
  assert.notEqual(now.servers.find(({ id }) => id === "S1").role, "leader");
});

test("a server that was the wrong answer: what would it take, and the future in which it is right", async (t) => {
  const page = await asked(t, "minority-leader-and-heal", /Who can win an election/);
  await answer(page, /Who can win/, "S2").click();
  await page.getByText("Wrong. The right answer is: S3, S4, S5.").waitFor();
  await button(page, "Why not S2?").click();
  await button(page, "What would it take?").waitFor();
  await page.getByRole("combobox", { name: "Question", exact: true }).waitFor();
  await button(page, "Show how this could happen").click();
  await page.getByText(/^\d+ steps achieve this:/).first().waitFor();
  const now = await until(page, "S2 leads", ({ servers }) => servers.find(({ id }) => id === "S2").role === "leader");
  assert.equal(now.playing, false);
  await button(page, /other branch/).click();
  await page.getByText("If: S2 is leader").first().waitFor();
});

test("what the run said otherwise: a future in which it does not come true", async (t) => {
  const page = await asked(t, "check-quorum", /Will S1 step down/);
  await answer(page, /Will S1/, "No").click();
  await page.getByText(/Wrong\. It happened at/).waitFor();
  const { t: fell } = await state(page);
  await button(page, "Show how this could happen").click();
  await page.getByText("Never: not S1 is leader").first().waitFor();
  const now = await until(page, "it is past that moment", (now) => now.t > fell);
  assert.equal(now.servers.find(({ id }) => id === "S1").role, "leader");
});

test("an answer in the reader's own words is text, travels in the link, and can be changed", async (t) => {
  const lines = ["servers 3", "at 0ms timeout S1", 'when leader ask text "Why S1?"', "after 20ms crash leader"];
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}&in=tools` });
  await speed(page, "1×");
  const field = page.getByRole("group", { name: "Why S1?" }).getByRole("textbox", { name: "Your answer" });
  const save = button(page, "Save answer");
  await field.fill("x".repeat(2_001));
  await page.getByText("This text has 2001 characters, and 2000 are allowed.").waitFor();
  assert.ok(await save.isDisabled());
  await field.fill("<img src=x>\nIts timer = 0.");
  await save.click();
  await page.getByText("Your answer is part of this run.").waitFor();
  await axe(page);
  const text = await scenario(page);
  assert.match(text, /when leader ask text "Why S1\?" = <img src=x> Its timer = 0\.\nafter 20ms crash leader\n/);
  const friend = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&in=tools` });
  await speed(friend, "1×");
  assert.equal(await friend.getByRole("textbox", { name: "Your answer" }).inputValue(), "<img src=x> Its timer = 0.");
  await button(friend, "Continue").click();
  await until(friend, "the rest of the scenario happens", ({ servers }) => servers.some(({ role }) => role === "down"));
});

test("a text that is written from right to left keeps that to itself, in a question and in a title", async (t) => {
  const lines = ["title \u05e9\u05dc\u05d5\u05dd (1)", "at 0ms ask \"\u05de\u05d9 (S1)?\" \"\u05d0 1\" (\"b 2\")"];
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}&in=tools` });
  const group = page.getByRole("group", { name: /\u05de\u05d9/ });
  await group.waitFor();
  const kept = (locator) => locator.evaluate((element) => getComputedStyle(element).unicodeBidi);
  const title = page.locator("body").getByText("\u05e9\u05dc\u05d5\u05dd (1)").first();
  assert.deepEqual([await kept(title), await title.getAttribute("dir")], ["isolate", "rtl"]);
  assert.equal(await kept(group.getByRole("button").first()), "plaintext");
  assert.equal(await kept(page.locator("#stop-says")), "plaintext");
});
