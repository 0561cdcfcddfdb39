// The release folder on a host like GitHub Pages. `cargo xtask test hosted` runs these tests before the page is published.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { launch, open } from "./lib/browser.mjs";
import { pagesOf, saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { SHARED_ORIGIN } from "./lib/manual.mjs";
import { button, playFigure, state, until } from "./lib/play.mjs";
import { publicUrl } from "./lib/public-url.mjs";
import { WITH_WORKER } from "./lib/releases.mjs";
import { servePage, serveSite } from "./lib/server.mjs";

const { PLAYGROUND_URL } = process.env;

/** GitHub's action for the upload leaves out each file and folder whose name starts with a dot. */
const serveLikeGitHub = () =>
  servePage({ prefix: "/raft/", policy: null, cached: true, brotli: false, missing: (path) => path.includes("/.") });

let browser;
let server;
before(async () => {
  browser = await launch();
  server = await serveLikeGitHub();
});
saveEvidenceOfFailures(() => pagesOf(browser));
after(async () => {
  await browser?.close();
  await server?.close();
});

/** Opens a page as a new visitor. A missing file or an error on the console fails the test. */
async function visit(t, options) {
  const { page, problems, close } = await open(browser, server, options);
  t.after(async () => {
    const found = await problems();
    await close();
    assert.deepEqual(found, []);
  });
  return page;
}

test("the page is built for its public URL", { skip: !PLAYGROUND_URL && "PLAYGROUND_URL is not set" }, () => {
  assert.equal(publicUrl(), PLAYGROUND_URL.replace(/\/?$/, "/"));
});

test("a share link opens the same moment for another visitor", async (t) => {
  const scenario = encodeURIComponent("raft 1\nservers 3\nat 500ms crash leader\n");
  const isAtMoment = (now) => now.t === 900_000;
  const author = await visit(t, { hash: `#text=${scenario}&at=900ms` });
  await until(author, "the moment to share", isAtMoment);
  await button(author, "Share").click();
  const link = await author.getByRole("textbox", { name: /link/i }).first().inputValue();
  assert.ok(link.startsWith(server.url("#s")), link);

  const reader = await visit(t, { url: link });
  const { digest } = await until(reader, "the moment of the link", isAtMoment);
  assert.equal(digest, (await state(author)).digest);
  await button(reader, /^S1\b/).first().waitFor();
});

test("an embed plays in a page of another origin", { timeout: 120_000 }, async (t) => {
  const site = await serveSite({
    "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title>
<script src="${server.url("embed/v1.js")}" async></script>
<raft-playground scenario="leader-crash"></raft-playground>`,
  });
  t.after(site.close);
  const page = await visit(t, { url: site.url(), wait: null });
  assert.ok((await playFigure(page)) > 0);
});

test("the page and the manual with its search and embeds open without the host", async (t) => {
  const host = await serveLikeGitHub();
  t.after(host.close);
  // Without a network, the page's question for a newer version fails.
  const allow = new RegExp(`${SHARED_ORIGIN.source}|\\?from-host`);
  const page = await visit(t, { ...WITH_WORKER, url: host.url(), allow });
  // The first key or click starts the offline copy.
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.goto("about:blank");
  await host.close();

  // The browser's own cache would hide a file that the offline copy lacks.
  const session = await page.context().newCDPSession(page);
  await session.send("Network.clearBrowserCache");
  await page.goto(host.url("#demo=leader-crash&stop=1"));
  await page.locator("html[data-boot=ready] .picture .server").first().waitFor();

  await page.goto(host.url("docs/?search=sample+solution"));
  await page.locator("#mdbook-searchresults a[href^=authoring]").first().click();
  const embed = page.locator("raft-playground").first();
  await page.waitForLoadState();
  await embed.scrollIntoViewIfNeeded();
  await embed.locator("iframe").contentFrame().locator("html[data-boot=ready] .picture .server").first().waitFor();
});
