// A story of the library with another seed or size is a plain run, and says so.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, leader, link, openLink, openSettings, raftlab, scenario } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { says } from "./lib/viewer.mjs";

const openPage = pages({ before, after });

const ORIGINAL = "Open the original story";

test("an embed with another seed has generated captions, and links to the story", async (t) => {
  const site = await serveSite({
    "/": `<!doctype html><script src="${openPage.server.url("embed/v1.js")}"></script>
      <raft-playground scenario="leader-crash" seed="7"></raft-playground>`,
  });
  t.after(site.close);
  const page = await openPage(t, { url: `${site.origin}/`, wait: null });
  const frame = page.frameLocator("iframe");
  const embed = page.locator("raft-playground");
  assert.match(await link(frame, ORIGINAL).getAttribute("href"), /#demo=leader-crash$/);
  assert.equal(leader(await embed.evaluate((embed) => embed.seek(3_000_000))).id, "S5");
  await frame.locator(".says:not(.by-author)", { hasText: "S5" }).waitFor();

  const load = (link) =>
    page.locator("iframe").evaluate((iframe, link) => {
      iframe.contentWindow.postMessage({ raftPlayground: 1, type: "load", link }, "*");
    }, link);
  await load("#demo=leader-crash&seed=3&stop=3");
  await says(page.frames()[1], "S4 replaces S3");
  assert.equal(await link(frame, ORIGINAL).count(), 0);
  await load(`${raftlab("link", "#demo=first-election").trim()}&servers=7&stop=1`);
  assert.match(await link(frame, ORIGINAL).getAttribute("href"), /#demo=first-election$/);
  assert.equal(await frame.locator("#story-says").count(), 0);
});

test("a story in the words of 0.1.5 becomes a variant too, and only the library's are under Library", async (t) => {
  const released = readFileSync(new URL("../it/library/wiped-disk-0.1.5.raft", import.meta.url), "utf8");
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(released)}&servers=7` });
  await link(page, ORIGINAL).click();
  await says(page, "Can a server rejoin");
  const crumbWidth = async () => (await page.locator(".chooser small").boundingBox()).width;
  assert.ok((await crumbWidth()) > 40);
  await openLink(page, `#text=${encodeURIComponent("raft 1\nat 0ms stop Mine.\n")}&stop=1`);
  await says(page, "Mine.");
  assert.ok((await crumbWidth()) <= 1);
});

test("the controls for another seed drop the captions of a story", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&at=600ms", reducedMotion: "reduce" });
  const isPlain = async (seed) => {
    await page.waitForURL(new RegExp(`&seed=${seed}`));
    await link(page, ORIGINAL).waitFor();
    const text = await scenario(page);
    assert.match(text, /crash leader/);
    assert.doesNotMatch(text, /\b(note|ask|expect|about) /);
  };
  await page.getByRole("tab", { name: "Metrics" }).click();
  await button(page, "Run 100 seeds").click();
  await page.getByText(/^100 runs until/).waitFor({ timeout: 60_000 });
  assert.doesNotMatch(await page.locator(".seeds").textContent(), /expect/);
  await button(page, /^Time without a leader, Worst: /).click();
  await isPlain("");

  await page.evaluate(() => {
    crypto.getRandomValues = (bytes) => bytes.fill(7);
  });
  await openSettings(page);
  await button(page, "New cluster").click();
  await button(page, "Repeat this run with another seed").click();
  await isPlain(0x07070707);
  await axe(page);

  await link(page, ORIGINAL).click();
  await says(page, "What happens when the leader crashes?");
  await page.goBack();
  await isPlain(0x07070707);
});
