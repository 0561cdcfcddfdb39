// The second time works like the first: a rehearsed story, a slide that goes back, and a key or a click that repeats.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, play, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const atStop = (page, number) =>
  page.locator("#story-count", { hasText: `${number} of` }).waitFor({ state: "attached" });

test("Back shows a question's caption with its verdict, and Again asks anew", async (t) => {
  const page = await openPage(t, { hash: "#demo=first-election&stop=2", reducedMotion: "reduce" });
  const caption = page.locator("#story-says .story-caption");
  const answers = page.locator(".story-question .answers button");
  const verdict = page.locator(".story-verdict");
  await answers.first().waitFor();
  const asked = [await caption.innerText(), await answers.allInnerTexts()];

  await answers.nth(1).click();
  await page.keyboard.press("ArrowRight");
  await atStop(page, 3);
  await page.keyboard.press("ArrowLeft");
  await atStop(page, 2);
  await verdict.waitFor();
  assert.equal(await caption.innerText(), asked[0]);
  assert.ok(await caption.isVisible());

  const again = button(page, /Again/);
  while (!(await again.isVisible())) {
    await page.keyboard.press("ArrowRight");
    await frames(page, 4);
  }
  await again.click();
  while (!(await page.locator(".story-question").isVisible())) {
    await page.keyboard.press("ArrowRight");
    await frames(page, 4);
  }
  assert.deepEqual([await caption.innerText(), await answers.allInnerTexts()], asked);
  assert.ok(await verdict.isHidden());
});

test("Page Up at the moment that a slide opens asks the deck for its previous slide", async (t) => {
  // The page is its own deck, so it hears what it asks of one.
  const listen = () => {
    window.opener = window;
    addEventListener("message", ({ data }) => (window.hasTurnedBack ||= data === '{"method":"prev"}'));
  };
  const query = "?embed=1&slide=1&clicker=1&controls=sandbox&poster=0";
  const page = await openPage(t, { query, hash: "#tools&at=1s" });
  await until(page, "the moment opens", (now) => now.t > 0 && !now.playing);
  await page.evaluate(listen);
  await page.keyboard.press("PageUp");
  await page.waitForFunction(() => window.hasTurnedBack);
});

test("a live run waits behind a blank screen, and plays on afterwards", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s" });
  await button(page, "Present").click();
  await page.locator("[data-layout=present]").waitFor();
  await play(page);
  await page.keyboard.press("b");
  const { t: blankedAt } = await until(page, "the run waits", (now) => !now.playing);
  await frames(page, 10);
  assert.equal((await state(page)).t, blankedAt);
  await page.keyboard.press("b");
  await until(page, "the run plays on", (now) => now.playing && now.t > blankedAt);
});

test("after a choice in the list of views, the arrow keys change the stop and not the view", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&stop=1", reducedMotion: "reduce" });
  const view = page.getByRole("combobox", { name: "View of the story" });
  await view.selectOption({ label: "Roles" });
  const chosen = await view.inputValue();
  for (const [key, stop] of [
    ["ArrowRight", 2],
    ["ArrowLeft", 1],
  ]) {
    await view.press(key);
    await atStop(page, stop);
    assert.equal(await view.inputValue(), chosen);
  }
});

test("a quick Play after Pause counts", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=1s" });
  await play(page);
  await page.locator("#play").hover();
  for (const [clickCount, playing] of [
    [1, false],
    [2, true],
  ]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await until(page, `playing is ${playing}`, (now) => now.playing === playing);
  }
});
