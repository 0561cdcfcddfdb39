// The course leaves each answer to its reader, and keeps their place.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { button, link } from "./lib/play.mjs";

const openPage = pages({ before, after });

const STILL = { reducedMotion: "reduce" };
const hash = (page) => page.evaluate(() => location.hash);

for (const key of ["Space", "ArrowRight"]) {
  test(`${key} goes through a chapter, but answers no question and chooses no rule`, async (t) => {
    const page = await openPage(t, { ...STILL, hash: "#lesson=one-vote" });
    const answers = page.locator("#lesson-answers");

    for (const asks of [".answers:not(.rule-choice)", ".rule-choice"]) {
      while ((await answers.count()) === 0) {
        const here = await hash(page);
        await page.keyboard.press(key);
        await page.waitForFunction((here) => location.hash !== here, here);
      }
      await answers.locator(asks).waitFor();

      const here = await hash(page);
      for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press(key);
      await staysTheSame(page, () => hash(page), "the chapter waits");
      assert.equal(await hash(page), here);
      assert.equal(await page.locator(".found-rules li.new").count(), 0);

      // A clicker has no other key, so it gets through.
      await page.keyboard.press("PageDown");
      await page.waitForFunction((here) => location.hash !== here, here);
    }
  });
}

test("a hint shows beside an empty rule, and a verdict goes with its rule", async (t) => {
  const page = await openPage(t, { hash: "#demo=up-to-date" });
  const step = page.locator("#rule-step");
  const rule = step.getByRole("textbox");

  await rule.fill("");
  const hints = new Set();
  for (const number of [1, 2, 3]) {
    await button(step, `Hint ${number} of 3`).click();
    await button(step, `Hint ${(number % 3) + 1} of 3`).waitFor();
    hints.add(await step.locator("#rule-hint").innerText());
  }
  assert.equal(hints.size, 3);
  await step.getByText("A number or an input of the rule is missing").waitFor();
  await axe(page);

  await rule.fill("candidate >= voter");
  await rule.press("Enter");
  await step.getByText(/^Right: /).waitFor();
  await rule.fill("candidate.index >= voter.index");
  await step.getByText(/^Right: /).waitFor({ state: "detached" });
});

test("a look at another chapter keeps the stop in the unfinished one", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=old-leader&stop=5" });
  for (const [title, url] of [
    ["One vote", /#lesson=one-vote$/],
    ["The old leader returns", /#lesson=old-leader&stop=5$/],
  ]) {
    await page.locator("#lesson-name").click();
    await link(page.locator(".contents"), title).click();
    await page.waitForURL(url);
  }
});

test("part two lists only the rules of completed chapters, with their numbers", async (t) => {
  const prepare = (page) => page.addInitScript(() => localStorage.setItem("raft-playground.done", "returning-server"));
  const fresh = await openPage(t, { ...STILL, hash: "#lesson=returning-server" });
  await fresh.locator(".found-rules").waitFor();
  assert.equal(await fresh.locator(".found-rules li").count(), 0);

  const page = await openPage(t, { ...STILL, hash: "#lesson=applied-twice", prepare });
  assert.equal(await page.locator(".found-rules li").getAttribute("value"), "18");
});
