// "Test yourself": its entry points, a whole round, and the way to a proof and back.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { settled } from "./lib/place.mjs";
import { button } from "./lib/play.mjs";

const openPage = pages({ before, after });

const STILL = { reducedMotion: "reduce" };

test("the contents and the end of part one open it, each time with a seed of its own", async (t) => {
  const rounds = new Set();
  for (const hash of ["#library=course", "#lesson=still-lost&stop=14"]) {
    const page = await openPage(t, { ...STILL, hash });
    await page.getByText("Test yourself", { exact: true }).click();
    await page.getByRole("radio").first().check();
    await button(page, "Check answer").click();
    await page.waitForURL(/[#=]practice$/);
    rounds.add(await page.evaluate(() => localStorage["raft-playground.practice"]));
  }
  assert.equal(rounds.size, 2);
});

test("a round gives each verdict with its reason and its proof, and survives a reload", async (t) => {
  const page = await openPage(t, {
    ...STILL,
    hash: "#practice",
    prepare: (page) =>
      page.addInitScript(() => {
        localStorage["raft-playground.practice"] ??= "#exam=2.mixed.easy.10.3 0";
      }),
  });
  const dialog = page.getByRole("dialog", { name: "Test yourself" });
  const back = page.getByRole("link", { name: "Back to the question" });
  assert.ok(await button(page, "Check answer").isDisabled());
  assert.doesNotMatch(await dialog.innerText(), /Log Matching/);
  await dialog.getByLabel("A. Yes").check();
  assert.equal(await dialog.locator(".answer-mark").count(), 0);
  await button(page, "Check answer").click();
  await dialog.getByRole("radio", { name: "A. Yes ✕ wrong answer" }).waitFor();
  await dialog.getByRole("radio", { name: "B. No ✓ right answer" }).waitFor();
  await dialog.getByText(/The right answer is: No.*checks only the index.*violates Log Matching/).waitFor();
  assert.ok(await dialog.getByLabel("B. No").isDisabled());
  await dialog.getByRole("link", { name: "Revisit chapter 9: The leftover entry" }).waitFor();
  await axe(page);
  await button(page, "Show the contradiction").click();
  await back.click();
  await button(page, "Next question").click();

  await dialog.getByLabel("S3", { exact: true }).check();
  await button(page, "Check answer").click();
  await button(page, "Play the run").click();
  await page.locator("#story-next").waitFor();
  await settled(page);
  await page.reload();
  await back.click();
  await dialog.getByText("✓ Right.").waitFor();
  await button(page, "Next question").click();

  await dialog.getByLabel("Up to index").fill("99");
  await dialog.getByText("“99” is not an index").waitFor();
  assert.ok(await button(page, "Check answer").isDisabled());
  await dialog.getByLabel("Up to index").clear();
  for (let number = 3; number <= 15; number++) {
    await dialog.getByText(`Question ${number} of 15`).waitFor();
    const field = dialog.locator("input").first();
    await field.press(number === 3 || number === 8 ? "7" : "Space");
    await field.press("Enter");
    await page.locator("#practice-verdict:focus").waitFor();

    // The verdict's links to the paper come before the button.
    const links = await page.locator("#practice-verdict a").count();
    for (let tabs = 0; tabs <= links; tabs++) await page.keyboard.press("Tab");
    await page.locator("button:focus").press("Enter");
  }
  await dialog.getByText("You got 4 of 15 right.").waitFor();
  await dialog.getByRole("link", { name: "Revisit chapter 21: The large entry" }).click();
  await page.getByRole("region", { name: /^Chapter 21 of/ }).waitFor();
  await settled(page);
  await page.goBack();
  await button(page, /^✕ 1\./).click();
  assert.ok(await dialog.getByLabel("A. Yes").isChecked());
  await button(page, "See your result").click();
  await button(page, "Harder questions").click();
  await dialog.getByText("Question 1 of 15").waitFor();
  assert.equal(await dialog.locator("option:checked").textContent(), "medium");
});

/** Opens a round whose first question has a wrong answer. */
function afterWrongAnswer(t, hash) {
  const prepare = (page) =>
    page.addInitScript(() => {
      localStorage["raft-playground.practice"] ??= "#exam=2.mixed.easy.10.3 0 0";
    });
  return openPage(t, { ...STILL, hash, prepare });
}

test("another difficulty discards answers only if the student agrees", async (t) => {
  const page = await afterWrongAnswer(t, "#practice");
  const difficulty = page.getByRole("combobox", { name: "Difficulty" });
  await difficulty.selectOption("hard");
  await page.getByText("discards your answers").waitFor();
  await axe(page);
  await button(page, "Keep this round").click();
  assert.equal(await difficulty.locator("option:checked").textContent(), "easy");
  assert.ok(await page.getByLabel("A. Yes").isChecked());

  await difficulty.selectOption("hard");
  await button(page, "Start a new round").click();
  await button(page, "Check answer").waitFor();
  assert.equal(await difficulty.locator("option:checked").textContent(), "hard");

  // This round has no answer to lose.
  await difficulty.selectOption("medium");
  await page.waitForFunction(() => localStorage["raft-playground.practice"].includes("medium"));
});

test("the chapter to revisit opens where the student has left it", async (t) => {
  const page = await afterWrongAnswer(t, "#lesson=leftover-entry&stop=4");
  await settled(page);
  await page.goto(openPage.server.url("#practice"));
  await page.getByRole("link", { name: /^Revisit chapter 9/ }).click();
  await page.waitForURL(/#lesson=leftover-entry&stop=4$/);
});

test("a second tab continues the round, and the first one overwrites none of its answers", async (t) => {
  const page = await afterWrongAnswer(t, "#practice");
  await button(page, "Next question").click();
  await page.getByLabel("S1", { exact: true }).check();

  const other = await page.context().newPage();
  await other.goto(page.url());
  await other.getByLabel("S3", { exact: true }).check();
  await button(other, "Check answer").click();
  await page.getByText("✓ Right.").waitFor();
  assert.ok(await page.getByRole("dialog").locator("input:checked").and(page.getByLabel(/^S3/)).isVisible());
  assert.equal(await page.getByRole("dialog").locator("input:checked").count(), 1);
  await other.close();

  // A tab gets no event for its own write, like one that has missed the event.
  const stored = await page.evaluate(() => {
    localStorage["raft-playground.practice"] = "#exam=2.mixed.easy.10.3 3 0 4 7";
    return localStorage["raft-playground.practice"];
  });
  await button(page, "Next question").click();
  await page.getByText("Question 4 of 15").waitFor();
  assert.equal(await page.evaluate(() => localStorage["raft-playground.practice"]), stored);
});
