// Any run becomes a story in the sandbox, and Share offers the story or the moment.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, command, link, state, until } from "./lib/play.mjs";
import { embedCode } from "./lib/share.mjs";
import { says } from "./lib/viewer.mjs";
import { Author, captionField, keepStop, savedNames, turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const RUN = "raft 1\nservers 3\nat 0ms timeout S1\nafter 500ms crash S1\n";

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`captions are added, edited and removed at ${viewport.width} px, and the later run stays`, async (t) => {
    const page = await openPage(t, { viewport, hash: `#text=${encodeURIComponent(RUN)}&at=1s` });
    const { digest } = await state(page);
    const author = new Author(page);
    assert.equal(await captionField(page).count(), 0, "the editor is closed");
    for (const [time, words] of [
      [100_000, "Elected."],
      [300_000, "Calm."],
    ]) {
      await command(page, "seek", { t: time });
      await keepStop(page, words);
    }
    await author.press("Stop 1: Elected.", "Edit caption");
    await author.keep("Chosen.");
    await author.press("Next stop", "Remove stop");
    await button(page, /^Stop 2/).waitFor({ state: "detached" });
    assert.match(await captionField(page).inputValue(), /^S1 is the leader/);
    assert.equal((await state(page)).t, 300_000);
    await author.press("Make a story", "Share");
    await page.getByRole("button", { name: /^The story 1 stop,/, pressed: true }).waitFor();
    assert.match(await page.locator("#share-text").inputValue(), /at 100ms\n {2}stop Chosen\.\n {2}point messages /);
    const friend = await openPage(t, { url: `${await page.locator("#share-link").inputValue()}&at=1s` });
    assert.equal((await state(friend)).digest, digest);
  });
}

test("the link, its preview and the embed follow the choice between the story and this moment", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&at=700ms", stored: ["panel"] });
  await button(page, "Make a story").click();
  await button(page, /^Stop 1/).waitFor();
  await axe(page);
  await button(page, /^Share$/).click();
  const preview = page.getByRole("group", { name: "What the recipient gets" });
  for (const [choice, isMoment] of [
    [/^The story/, false],
    [/^This moment/, true],
  ]) {
    await button(page, choice).click();
    const shared = await page.locator("#share-link").inputValue();
    assert.match(shared, isMoment ? /&at=700ms/ : /#s2\.[^&]+$/);
    assert.equal(await link(preview, "Open as the recipient").getAttribute("href"), shared);
    assert.equal((await preview.locator("svg").textContent()).includes("term 5"), isMoment);
    assert.ok((await embedCode(page, "Iframe")).includes(`?embed=1&theme=light${new URL(shared).hash}"`));
  }
  await axe(page);
});

test("a story ends at its last stop for the reader and on the projector, and can keep running", async (t) => {
  const page = await openPage(t, { hash: "#sandbox&at=1s", reducedMotion: "reduce" });
  const author = new Author(page);
  await author.press(/^Write x/);
  await keepStop(page, "Not saved yet.");
  await author.press("Present");
  await says(page, "Not saved yet.");
  await page.locator("[data-present] #story-count", { hasText: "The end" }).waitFor();
  await author.press(/^Edit the story/, "Read from the start", "Edit the story", "Link");

  const { hash } = new URL(await page.locator("#share-link").inputValue());
  const reader = await openPage(t, { hash: `${hash}&stop=end`, reducedMotion: "reduce" });
  await says(reader, "Not saved yet.");
  assert.equal((await state(reader)).t, 1_000_000);
  await new Author(reader).press("Present", "End the presentation", /^Keep running/);
  await until(reader, "a later time", (now) => now.t > 1_000_000);
});

test("a stop keeps the followed message with its card, for its author, a reader and an embed", async (t) => {
  const still = { reducedMotion: "reduce" };
  const page = await openPage(t, { ...still, hash: `#text=${encodeURIComponent(RUN)}&at=4ms` });
  const author = new Author(page);
  const verdict = (of) => of.locator(".check-verdict:visible", { hasText: /S2 .*replies true/ }).waitFor();
  await author.press("Make a story", /, from S1 to S2/, /^Follow it to S2/);
  await author.keep("S2 votes.");
  await author.press(/^Follow the reply/);
  await author.keep("S1 counts.");
  await page.getByRole("tab", { name: "Story" }).click();
  await page.getByRole("textbox", { name: "Story title" }).fill("A vote");
  await author.press("Stop 1: S2 votes.");
  await verdict(page);
  await author.press("Share");

  const { hash } = new URL(await page.locator("#share-link").inputValue());
  const reader = await openPage(t, { ...still, hash });
  await says(reader, "S2 votes.");
  await verdict(reader);
  assert.match(await reader.title(), /^A vote/);

  const embed = await openPage(t, { ...still, query: "?embed=1", hash, viewport: { width: 640, height: 480 } });
  await says(embed, "S2 votes.");
  await embed.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.match(await embed.locator("#story-sheet ol").textContent(), /S2 votes\..*has reached S2.*S1 counts\./s);
  await embed.evaluate(() => dispatchEvent(new Event("afterprint")));
  await verdict(embed);
});

test("one story goes on through Auto and By hand, with its draft", async (t) => {
  const page = await openPage(t, { hash: "#sandbox&at=1s", reducedMotion: "reduce" });
  const author = new Author(page);
  await keepStop(page, "First.");
  await turn(page, true);
  await author.press(/^Time out/);
  await author.keep("Second.");
  await author.press("Deliver one round");
  await author.type("Caption", "Thi");
  await turn(page, false);
  await command(page, "seek", { t: 2_000_000 });
  assert.equal(await captionField(page).inputValue(), "Thi");
  await author.keep("Third.");
  await button(page, "Stop 3: Third.").waitFor();
  assert.deepEqual(await savedNames(page), ["Third."]);
});

test("the Enter that confirms a word of an input method keeps no stop", async (t) => {
  const page = await openPage(t, { hash: "#sandbox&at=1s" });
  await button(page, "Make a story").click();
  await captionField(page).fill("");
  const input = await page.context().newCDPSession(page);
  await input.send("Input.imeSetComposition", { text: "lingdao", selectionStart: 7, selectionEnd: 7 });
  await input.send("Input.dispatchKeyEvent", { type: "rawKeyDown", key: "Enter", windowsVirtualKeyCode: 229 });
  await input.send("Input.insertText", { text: "领导" });
  await page.keyboard.press("Enter");
  await button(page, "Stop 1: 领导").waitFor();
});
