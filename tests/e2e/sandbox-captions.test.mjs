// Any run becomes a story in the sandbox, and Share offers the story or the moment.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, command, link, state } from "./lib/play.mjs";
import { embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after });

const RUN = "raft 1\nservers 3\nat 0ms timeout S1\nafter 500ms crash S1\n";

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`captions are added, edited and removed at ${viewport.width} px, and the later run stays`, async (t) => {
    const page = await openPage(t, { viewport, hash: `#text=${encodeURIComponent(RUN)}&at=1s` });
    const { digest } = await state(page);
    await button(page, "Share").click();
    await button(page, "Captions …").click();
    const card = page.getByRole("dialog", { name: "Captions" });
    const row = (words) => card.getByRole("listitem").filter({ hasText: words });
    for (const [time, words] of [
      [100_000, "Elected."],
      [300_000, "Calm."],
    ]) {
      await command(page, "seek", { t: time });
      await card.getByRole("textbox").fill(words);
      await button(card, "Save caption").click();
      await page.getByRole("main").getByText(words).waitFor();
    }
    await button(row("Elected."), "Edit caption").click();
    await card.getByRole("textbox", { name: "Edit caption" }).fill("Chosen.");
    await button(card.getByRole("list"), "Save caption").click();
    await row("Chosen.").waitFor();
    await button(row("Calm."), "Remove").click();
    await page.getByRole("main").getByText("Calm.").waitFor({ state: "detached" });
    assert.equal((await state(page)).t, 300_000);
    await button(page, "Step back").click();
    await button(card, "Share the story").click();
    await page.getByRole("button", { name: /^The story 1 stop,/, pressed: true }).waitFor();
    assert.match(await page.locator("#share-text").inputValue(), /at 100ms\n {2}stop Chosen\.\n {2}point messages /);
    const friend = await openPage(t, { url: `${await page.locator("#share-link").inputValue()}&at=1s` });
    assert.equal((await state(friend)).digest, digest);
  });
}

test("the link, its preview and the embed follow the choice between the story and this moment", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&at=300ms", stored: ["panel"] });
  await button(page, "Captions …").click();
  await button(page, "Share the story").waitFor();
  await axe(page);
  await button(page, /^Share$/).click();
  const preview = page.getByRole("group", { name: "What the recipient gets" });
  for (const [choice, isMoment] of [
    [/^The story/, false],
    [/^This moment/, true],
  ]) {
    await button(page, choice).click();
    const shared = await page.locator("#share-link").inputValue();
    assert.match(shared, isMoment ? /&at=300ms/ : /#s2\.[^&]+$/);
    assert.equal(await link(preview, "Open as the recipient").getAttribute("href"), shared);
    assert.equal((await preview.locator("svg").textContent()).includes("term 4"), isMoment);
    assert.ok((await embedCode(page, "Iframe")).includes(`?embed=1&theme=light${new URL(shared).hash}"`));
  }
  await axe(page);
});
