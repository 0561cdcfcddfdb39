// Embeds on a bad network, and in notes that are translated, hide them, or mix two hosts.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { button } from "./lib/play.mjs";
import { figureOf } from "./lib/releases.mjs";
import { servePage, serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

const COMPONENT = '<raft-playground id="split" inline scenario="minority-leader-and-heal"></raft-playground>';
const FAR_COMPONENT = `<a href="#split" title="stop 3">three</a><div style="height: 3000px"></div>${COMPONENT}`;

const currentStop = (page, stop) =>
  page.waitForFunction((wanted) => document.querySelector("raft-playground")._stop === wanted, stop);

/** Opens notes with the script of a host. `network.answer` can take the host's place. */
async function openNotes(t, body, network = {}) {
  const instead = (request, response) => Boolean(network.answer?.(request, response));
  const host = await servePage({ instead, unpacked: true });
  const site = await serveSite({ "/": `<!doctype html><script src="${host.url("embed/v1.js")}"></script>${body}` });
  t.after(() => Promise.all([host.close(), site.close()]));

  const allow = new RegExp(`${host.origin}|net::ERR_|Failed to fetch|chrome-error`);
  const page = await openPage(t, { url: site.url(), wait: null, allow });
  return { page, host, network };
}

const ERROR_PAGE = ":root:not([data-boot]):has(body)";
const LOSSES = [
  { lost: "its page", isLost: (url) => !url.includes("/embed/"), failure: ERROR_PAGE },
  { lost: "its code", isLost: (url) => /\.wasm$|packed-/.test(url), failure: "html[data-boot=failed]" },
];

for (const { lost, isLost, failure } of LOSSES) {
  /** Scrolls to an embed while its host is out of reach, and then restores the host. */
  async function afterLoss(t) {
    const { page, network } = await openNotes(t, FAR_COMPONENT);
    network.answer = (request) => isLost(request.url) && request.socket.destroy();
    await Promise.all([page.waitForEvent("requestfailed"), page.locator("raft-playground").scrollIntoViewIfNeeded()]);
    await figureOf(page).locator(failure).waitFor({ state: "attached" });
    network.answer = null;
    return page;
  }

  test(`an embed that has lost ${lost} loads again for a link to a stop`, async (t) => {
    const page = await afterLoss(t);
    await page.getByRole("link", { name: "three" }).click();
    await currentStop(page, 3);
  });

  test(`an embed that has lost ${lost} loads again when the browser is back online`, async (t) => {
    const page = await afterLoss(t);
    await page.evaluate(() => dispatchEvent(new Event("online")));
    await figureOf(page).locator("html[data-boot=ready]").waitFor({ state: "attached" });
  });
}

test("an embed whose own reload finds no network loads again for a link to a stop", async (t) => {
  const { page, network } = await openNotes(t, `<a href="#split" title="stop 3">three</a>${COMPONENT}`);
  await currentStop(page, 1);
  network.answer = (request) => request.socket.destroy();
  const [, frame] = page.frames();
  await frame.evaluate(() => setTimeout(() => location.reload()));
  await figureOf(page).locator(ERROR_PAGE).waitFor({ state: "attached" });

  network.answer = null;
  await page.getByRole("link", { name: "three" }).click();
  await currentStop(page, 3);
});

test("a command outlasts an error page that comes late", async (t) => {
  const { page, network } = await openNotes(t, FAR_COMPONENT);
  // The component checks its iframe after 500 ms, when this request is still open.
  const giveUpAt = Date.now() + 1500;
  network.answer = (request) => Date.now() < giveUpAt && setTimeout(() => request.socket.destroy(), 1500);
  await page.evaluate(() => void document.querySelector("raft-playground").goToStop(3));
  await currentStop(page, 3);
});

test("a command fails in a browser without WebAssembly", async (t) => {
  const { page } = await openNotes(t, FAR_COMPONENT);
  await page.context().addInitScript(() => delete globalThis.WebAssembly);
  await page.reload();
  await page.locator("raft-playground").scrollIntoViewIfNeeded();
  await figureOf(page).locator("html[data-boot=refused]").waitFor({ state: "attached" });
  await assert.rejects(
    page.evaluate(() => document.querySelector("raft-playground").state()),
    /did not start/,
  );
});

test("a slow start is no failure, and offers another attempt", async (t) => {
  const starts = [];
  const stall = (request, response) => {
    if (request.url.includes("?embed=1")) starts.push(request.url);
    const isFirstDownload = starts.length === 1 && request.url.endsWith("_bg.wasm");
    return isFirstDownload && response.writeHead(200, { "Content-Type": "application/wasm" }).write("\0asm");
  };
  const { page } = await openNotes(t, FAR_COMPONENT, { answer: stall });
  await page.getByRole("link", { name: "three" }).click();

  const retry = button(figureOf(page), "Try again");
  await retry.waitFor();
  assert.equal(starts.length, 1);
  await retry.click();
  await currentStop(page, 3);
  assert.equal(await retry.count(), 0);
});

for (const sheet of ["styles", "boot"]) {
  test(`the page says that ${sheet}.css is missing, and loads it on request`, async (t) => {
    let isDown = true;
    const instead = ({ url }, response) => isDown && url.includes(`/${sheet}-`) && response.writeHead(503).end();
    const host = await servePage({ instead, unpacked: true });
    t.after(host.close);
    const page = await openPage(t, { url: host.url("#demo=figure-8"), allow: new RegExp(host.origin) });
    await page.getByRole("alert").filter({ hasText: "Some styles are missing" }).waitFor();

    isDown = false;
    await button(page, "Try again").click();
    await page.waitForFunction(() => {
      const style = getComputedStyle(document.documentElement);
      return style.getPropertyValue("--ink") && style.getPropertyValue("--boot-styles");
    });
  });
}

test("a link to a stop outlasts the translation of its title", async (t) => {
  const { page } = await openNotes(t, `<a href="#split" title="stop 3">three</a>${COMPONENT}`);
  await currentStop(page, 1);
  const link = page.locator("a[target=_self]");
  await link.evaluate((element) => element.setAttribute("title", "parada 3"));
  await link.click();
  await currentStop(page, 3);
  assert.equal(await page.locator("raft-playground").getAttribute("translate"), "no");
});

test("a hidden component takes no room and loads nothing, until it is shown", async (t) => {
  const { page } = await openNotes(t, COMPONENT.replace("inline", "hidden"));
  const component = page.locator("raft-playground");
  await page.waitForLoadState("networkidle");
  assert.equal(await component.boundingBox(), null);
  assert.equal(page.frames().length, 1);

  await component.evaluate((element) => element.toggleAttribute("hidden"));
  await figureOf(page).locator("html[data-boot=ready]").waitFor({ state: "attached" });
  const [, frame] = page.frames();
  await component.evaluate((element) => element.toggleAttribute("hidden"));
  assert.equal(await component.boundingBox(), null);
  assert.equal(frame.isDetached(), false);
});

test("the script of a second host warns that it has no effect", async (t) => {
  const { page, host } = await openNotes(t, '<raft-playground id="run"></raft-playground>');
  const warnings = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  await page.addScriptTag({ url: host.url("embed/v1.js?code-blocks") });
  const warned = page.waitForEvent("console", (message) => message.type() === "warning");

  await page.route("**/raft-2027/embed/v1.js", async (route) =>
    route.fulfill({ response: await route.fetch({ url: host.url("embed/v1.js") }) }),
  );
  await page.addScriptTag({ url: `${host.origin}/raft-2027/embed/v1.js` });
  await warned;
  assert.equal(warnings.length, 1);
  assert.match(warnings[0], /courses\/raft\/embed\/v1\.js and .*raft-2027\/embed\/v1\.js/);
});

test("a page in an iframe without allow-forms saves and renames a run", async (t) => {
  const host = openPage.server;
  const site = await serveSite({
    "/": `<iframe src="${host.url("#tools")}" width="1200" height="700" sandbox="allow-scripts allow-same-origin"></iframe>`,
  });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null, allow: /Blocked autofocusing/ });
  const frame = page.locator("iframe").contentFrame();
  await button(frame, "Share").click();
  await button(frame, /^Save in this browser/).click();
  await frame.getByLabel("Name of this run").fill("first");
  await button(frame, "Save this run").click();

  await button(frame, "Rename: first").click();
  await frame.getByLabel("New name").fill("second");
  await page.keyboard.press("Enter");
  await button(frame, "Rename: second").waitFor();
});
