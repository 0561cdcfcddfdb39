// The pages that a release has beside the playground: one for each scenario and each answer.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import { readAnswers } from "../../xtask/publish/answer.mjs";
import { pageOfScenario, readScenario } from "../../xtask/publish/scenario.mjs";
import { axe, pages } from "./lib/browser.mjs";
import { picturesDrawn } from "./lib/library.mjs";
import { publicUrl } from "./lib/public-url.mjs";
import { DIST, servePage, serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after });

const root = fileURLToPath(new URL("../..", import.meta.url));

test("each shipped scenario has a page with title, description and picture, which leads to the run", async (t) => {
  const folder = join(root, "core/library/scenarios");
  const files = ["", "bugs", "exercises"].flatMap((part) => readdirSync(join(folder, part)).map((file) => join(folder, part, file)));
  for (const file of files.filter((file) => file.endsWith(".raft"))) {
    const name = basename(file, ".raft");
    const html = readFileSync(join(DIST, "s", `${name}.html`), "utf8");
    for (const part of ["og:title", "og:description", "og:image"]) assert.ok(html.includes(`"${part}"`), `${name}: ${part}`);
    assert.ok(existsSync(join(DIST, "s", `${name}.png`)), name);
    assert.ok(html.includes(`href="../#demo=${name}"`), name);
  }
  const page = await openPage(t, { path: "s/figure-8.html", wait: "h1" });
  await axe(page);
  await page.getByRole("link", { name: "Play it" }).click();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await page.getByText("Figure 8").first().waitFor();
});

test("the index has the order and the pictures of the library", async (t) => {
  const cards = (page) =>
    page.locator(".library-card").evaluateAll((all) =>
      all.map((card) => [card.querySelector("h3").textContent, card.querySelector("img")?.alt ?? card.querySelector("svg").ariaLabel]),
    );
  const page = await openPage(t, { path: "s/index.html", wait: "h1" });
  const published = await cards(page);
  await axe(page);
  await page.locator("#elections a").click();
  await page.getByRole("main", { name: "Elections" }).waitFor();
  await picturesDrawn(page);
  const shown = await cards(page);
  assert.ok(shown.length > 0);
  assert.deepEqual(published.slice(0, shown.length), shown);
});

test("where the address is known, a page is found by oEmbed and its answer shows the run", async (t) => {
  const address = "https://raft.example/play/";
  const scenario = readScenario(join(root, "core/library/scenarios/figure-8.raft"));
  const files = { styles: "styles.css", icon: "icon.svg" };
  const { html, oembed } = pageOfScenario(scenario, { address, files });
  const answer = `${address}s/figure-8.json`;
  assert.ok(html.includes(`<link rel="alternate" type="application/json+oembed" href="${answer}" title="${scenario.title}">`));
  assert.ok(html.includes(`"og:url" content="${address}s/figure-8.html"`));
  // The fields that https://oembed.com requires of a rich answer.
  const { version, type, title, width, height, thumbnail_url: picture } = oembed;
  assert.deepEqual([version, type, title, width, height], ["1.0", "rich", scenario.title, 640, 475]);
  assert.equal(picture, `${address}s/figure-8.png`);
  // Its frame, where this playground lies.
  assert.ok(oembed.html.includes(`src="${address}?embed=1&amp;theme=light#demo=figure-8"`), oembed.html);
  const frame = oembed.html.replace(address, openPage.server.url(""));
  const site = await serveSite({ "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>A chat</title>${frame}` });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null });
  await page.locator("iframe").contentFrame().getByRole("heading", { name: scenario.title }).waitFor();
  // Without an address there is none: oEmbed knows no relative ones.
  assert.doesNotMatch(pageOfScenario(scenario, { address: "", files }).html, /oembed/);
});

test("the page of a scenario has its questions, with the right answers and their reasons", () => {
  const files = { styles: "styles.css", icon: "icon.svg" };
  const page = (name) => pageOfScenario(readScenario(join(root, `core/library/scenarios/${name}.raft`)), { address: "", files });
  assert.match(page("figure-7").html, /<summary>Which servers refuse to vote for S1\?<\/summary><p><b>S4, S5\.<\/b> \w/);
  // The run decides the answer.
  assert.match(page("check-quorum").html, /<summary>Will S1 step down by itself\?<\/summary><p>\w/);
});

test("each answer has a page with the run that shows it, and the run that refutes what many think", async (t) => {
  const answers = readAnswers();
  const folder = publicUrl() ? `${publicUrl()}a/` : "";
  for (const { name, related } of answers) {
    const html = readFileSync(join(DIST, "a", `${name}.html`), "utf8");
    assert.ok(html.includes(`"og:image" content="${folder}${name}.png"`) && existsSync(join(DIST, "a", `${name}.png`)), name);
    for (const other of related) assert.ok(html.includes(`href="${other}.html"`), `${name} leads to ${other}`);
  }
  // The strict policy of the other tests allows no frames.
  const server = await servePage({ policy: null });
  t.after(server.close);
  const page = await openPage(t, { url: server.url("a/index.html"), wait: "h1" });
  await page.getByRole("link", { name: "An entry is on a majority. Why is it not committed?" }).click();
  await page.getByRole("heading", { name: "Many people think that an entry on a majority can never be lost." }).waitFor();
  await page.waitForLoadState();
  const figure = page.locator("iframe").first().contentFrame();
  await figure.getByText("438.0 ms").first().waitFor();
  await page.locator("iframe").last().scrollIntoViewIfNeeded();
  await page.locator("iframe").last().contentFrame().getByText(/These two facts conflict/).waitFor();
  await axe(page, { iframes: false });
  await page.getByRole("link", { name: "Open this run" }).first().click();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await page.getByText("438.0 ms").first().waitFor();
});

test("each kind of page has the theme that the reader has chosen in the playground", async (t) => {
  const server = await servePage({ policy: null, unpacked: true });
  t.after(server.close);
  const prepare = (page) => page.addInitScript(() => (localStorage["raft-playground.theme"] = "dark"));
  const page = await openPage(t, { url: server.url("s/"), wait: "h1", prepare });
  const isDark = (part) => part.locator("html").evaluate((html) => getComputedStyle(html).colorScheme === "dark");
  for (const path of ["s/figure-8.html", "course/", "a/", `a/${readAnswers()[0].name}.html`]) {
    await page.goto(server.url(path));
    assert.ok(await isDark(page), path);
  }
  const darkEmbed = page.frameLocator("iframe >> nth=0").locator("html[data-boot=ready][data-theme=dark]");
  await darkEmbed.waitFor({ state: "attached" });

  await page.goto(server.url("course/"));
  await page.locator("a.still").first().click();
  await darkEmbed.waitFor({ state: "attached" });
});
