// The main paths of a reader, the same in each browser. BROWSER names it: chromium (default), firefox or webkit.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";

import { WALL, WALL_CARDS } from "./lib/cards.mjs";
import { launch } from "./lib/drivers.mjs";
import { saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { command, leader, state, until } from "./lib/play.mjs";
import { poll, readUntil } from "./lib/poll.mjs";
import { DRAFT, servePage, serveSite, STRICT_POLICY } from "./lib/server.mjs";

const PATIENCE = 60_000;

let server;
let page;
before(async () => {
  // The test of the export looks at the picture that the page offers for download.
  const policy = STRICT_POLICY.replace("img-src", "img-src blob:");
  [server, page] = await Promise.all([servePage({ policy }), launch(process.env.BROWSER ?? "chromium")]);
});
saveEvidenceOfFailures(() => [page]);
after(async () => {
  await page?.close();
  await server?.close();
});

/** Waits until a function returns something in the page, and returns it. */
async function found(what, code, given) {
  const value = await readUntil(() => page.evaluate(code, given), Boolean, PATIENCE);
  if (value) return value;
  const shown = await page.evaluate(() => `${location} shows: ${document.body?.innerText.slice(0, 500)}`);
  assert.fail(`not within ${PATIENCE} ms: ${what}. ${shown}`);
}

/** Opens the playground and waits until it accepts commands. */
async function open(url = server.url()) {
  await page.goto("about:blank");
  await page.goto(url);
  await found("the page starts", () => document.documentElement.dataset.boot === "ready");
}

/**
 * Clicks on the visible element with this name, once it stands still. WebKit scrolls to a focused field only some time
 * after the focus, which can take the element away from the place of the click.
 */
async function click(name) {
  const place = await found(`"${name}"`, async (name) => {
    const named = (element) => (element.getAttribute("aria-label") ?? element.textContent).trim() === name;
    const elements = [...document.querySelectorAll("button, a, [role=tab]")].filter(named);
    const element = elements.find((element) => element.getClientRects().length > 0);
    if (!element) return null;
    element.scrollIntoView({ block: "nearest" });
    // A link that wraps has a rectangle for each line, and its whole box has other text in the middle.
    const { x, y, width, height } = element.getClientRects()[0];
    const middle = [x + width / 2, y + height / 2];
    for (let frame = 0; frame < 2; frame++) await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
    const now = element.getClientRects()[0];
    return now?.x === x && now.y === y && element.contains(document.elementFromPoint(...middle)) && middle;
  }, name);
  await page.click(...place);
}

test("start: the cluster runs and elects a leader", async () => {
  await open();
  await until(page, "a leader", leader, PATIENCE);
});

test("play: the run pauses and continues", async () => {
  await click("Pause");
  const { t } = await until(page, "paused", ({ playing }) => !playing, PATIENCE);
  await click("Play");
  await until(page, "time goes on", (now) => now.t > t, PATIENCE);
  await click("Pause");
});

test("panels: each one opens and has content", async () => {
  await open(server.url("#demo=first-election&at=100ms"));
  if (await page.evaluate(() => innerWidth < 1200)) await click("Tools");
  await found("the tabs", () => document.querySelector("#pane") !== null);
  const names = await page.evaluate(() => {
    const tabs = document.querySelectorAll(".side-panel > .panel-head [role=tab]:not([hidden])");
    return [...tabs].map((tab) => tab.textContent.trim());
  });
  assert.ok(names.length >= 5, names.join());
  for (const name of names) {
    await click(name);
    await found(`the panel ${name}`, (name) => {
      const pane = document.querySelector("#pane");
      const tab = document.getElementById(pane.getAttribute("aria-labelledby"));
      return tab?.textContent.trim() === name && pane.innerText.trim().length > 20;
    }, name);
  }
});

test("keyboard: a key plays, and another one steps", async () => {
  await page.evaluate(() => document.activeElement.blur());
  await page.press(" ");
  await until(page, "it plays", ({ playing }) => playing, PATIENCE);
  await page.press(" ");
  const { digest } = await until(page, "it is paused", ({ playing }) => !playing, PATIENCE);
  await page.press("ArrowRight");
  await until(page, "one event later", (now) => now.digest !== digest, PATIENCE);
});

test("export: a picture of the cluster", async () => {
  await click("Share");
  await found("the format", () => {
    const options = [...document.querySelectorAll("dialog option")];
    const option = options.find(({ label }) => label === "servers at the end, as SVG");
    if (!option) return false;
    option.selected = true;
    return option.closest("select").dispatchEvent(new Event("change", { bubbles: true }));
  });
  await click("Create a PNG");
  const width = await found("the picture", async () => {
    const link = [...document.querySelectorAll("dialog a[download]")].find(({ textContent }) => textContent === "Save the PNG");
    if (!link) return 0;
    const image = Object.assign(new Image(), { src: link.href });
    await image.decode();
    return image.naturalWidth;
  });
  assert.ok(width > 300, `${width} pixels wide`);
});

test("cards: a server and two entries explain themselves, and a line opens its message", async () => {
  await open(server.url(WALL));
  if (!(await page.evaluate(() => document.querySelector("#pane") !== null))) await click("Tools");
  const middleOf = (selector) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return box && !document.querySelector("[data-sliding]") && [box.x + box.width / 2, box.y + box.height / 2];
  };
  await found("the cluster's card", () => document.querySelector(".card-history li") !== null);
  for (const { target, reason } of WALL_CARDS) {
    await page.click(...(await found(target, middleOf, `${target} .face`)));
    await found(reason, (reason) => document.querySelector("#inspect-reason")?.innerText.includes(reason), reason);
  }
  await click(await page.evaluate(() => document.querySelector(".inspect-card [aria-label*='S4 commits']").getAttribute("aria-label")));
  await found("the reply", () => document.querySelector(".check-verdict")?.innerText.includes("S4 commits"));
});

test("story: the first tile is whole, and its thumbnail has round servers", async () => {
  await open(server.url(WALL));
  await click("Make a story");
  const [list, tile, dot] = await found("a thumbnail", () => {
    const parts = [".stops", ".stops > *", ".thumbnail u"].map((selector) => document.querySelector(selector));
    return parts.every(Boolean) && parts.map((part) => part.getBoundingClientRect().toJSON());
  });
  assert.ok(dot.width > 6 && Math.abs(dot.width - dot.height) < 1, `a server has ${dot.width}×${dot.height} px`);
  assert.ok(tile.left >= list.left && tile.top >= list.top && tile.right <= list.right);
});

/** Waits until the page fills its window, and does not scroll. */
const fillsWindow = () =>
  found("the page fills the window", () => {
    const app = document.querySelector(".app");
    const { scrollWidth, scrollHeight } = document.documentElement;
    const height = (app.offsetHeight * innerWidth) / app.offsetWidth;
    return Math.abs(height - innerHeight) < 3 && scrollWidth <= innerWidth + 1 && scrollHeight <= innerHeight + 1;
  });

/** Clicks on the middle of the timeline, which must lead to the middle of its time. */
async function clickMiddleOfTimeline() {
  const { x, y, span } = await found("the timeline", () => {
    const bar = document.querySelector("#scrub");
    if (!bar) return null;
    // The test must not rely on the units of client rectangles, in which browsers differ under a zoom.
    const scale = innerWidth / document.querySelector(".app").getBoundingClientRect().width;
    const { x, y, width, height } = bar.getBoundingClientRect();
    const span = Number(bar.getAttribute("aria-valuemax")) * 1000;
    return { x: (x + width / 2) * scale, y: (y + height / 2) * scale, span };
  });
  const before = await state(page);
  await page.click(x, y);
  const { t } = await until(page, "another moment", (now) => now.t !== before.t, PATIENCE);
  assert.ok(Math.abs(t - span / 2) < span / 40, `${t} µs is not the middle of ${span} µs`);
}

const QUIET_RUN = `#text=${encodeURIComponent("raft 1\nat 0ms timeout S1\n")}&at=1s`;

test("present: it fills the window, and a click on the timeline goes to its time", async () => {
  await open(server.url(`${QUIET_RUN}&in=tools`));
  // A screen without a window manager has no full screen.
  await page.evaluate(() => delete Element.prototype.requestFullscreen);
  await click("Present");
  await found("the enlarged layout", () => document.querySelector("[data-layout=present]")?.offsetWidth < 1000);
  await clickMiddleOfTimeline();
  await fillsWindow();
});

test("slide: it fills the window, and a click on the timeline goes to its time", async () => {
  await open(server.url(`?embed=1&slide=1&poster=0${QUIET_RUN}`));
  await command(page, "pause");
  await clickMiddleOfTimeline();
  await fillsWindow();
});

test("slide: a story keeps the layout of an embed in a window that has room for a margin", async () => {
  await open(server.url("?embed=1&slide=1#demo=figure-8&stop=2"));
  const width = await found("the picture", () => document.querySelector(".viewer .picture-box")?.offsetWidth);
  assert.ok(width > 800, `the picture has ${width} of 880 px`);
  await fillsWindow();
});

test("notes: a link in the text moves its inline embed, which follows the page into the dark", async () => {
  await page.goto(server.url("embed/notes.html"));
  await found("the links", () => document.querySelector('a[href="#election"][aria-current]') !== null);
  const embed = () =>
    page.evaluate(() => {
      const component = document.querySelector("#partition");
      const inside = component.shadowRoot.querySelector("iframe")?.contentDocument;
      return {
        height: component.offsetHeight,
        stop: document.querySelector('a[href="#partition"][aria-current]')?.dataset.stop,
        caption: inside?.querySelector("#story-says")?.textContent ?? "",
        theme: inside?.documentElement?.dataset.theme,
      };
    });
  const { height } = await embed();

  await click("the larger side can commit");
  const isAtStop = ({ stop, caption }) => stop === "4" && caption.includes("Only the majority commits");
  await poll("the linked stop", embed, isAtStop, PATIENCE);
  assert.equal(await page.evaluate(() => location.hash), "");

  await page.evaluate(() => document.querySelector("input[value=dark]").click());
  const dark = await poll("the dark theme", embed, ({ theme }) => theme === "dark", PATIENCE);
  assert.ok(isAtStop(dark), JSON.stringify(dark));
  assert.equal(dark.height, height);
});

test("link: it shows the state that it was made for", async () => {
  const course = readFileSync(new URL("../embeds/v1/course.html", import.meta.url), "utf8");
  const link = /link="(#s[^"]*)"/.exec(course)[1].replaceAll("&amp;", "&");
  await open(server.url(link));
  assert.equal((await state(page)).digest, /digest=([0-9a-f]{16})/.exec(link)[1]);
});

test("offline: the page opens without its server", { skip: DRAFT }, async () => {
  await open();
  await page.press("Escape");
  await found("the stored copy", () => navigator.serviceWorker.controller !== null);
  // The tests after this one have servers of their own.
  await server.close();
  await open();
  await until(page, "it plays", ({ t }) => t > 0, PATIENCE);
});

test("embed: a figure plays in a page of another host", async (t) => {
  // No CORS headers: each browser has its own rules for a sandboxed frame.
  const playground = await servePage({ plain: !DRAFT });
  t.after(playground.close);
  const site = await serveSite({
    "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title>
<script src="${playground.url("embed/v1.js")}" async></script>
<raft-playground scenario="leader-crash" same-origin="0" title="A figure"></raft-playground>`,
  });
  t.after(site.close);
  await page.goto(site.url());
  await found("the component", () => Boolean(customElements.get("raft-playground")));
  const ask = (method) => page.evaluate((method) => document.querySelector("raft-playground")[method](), method);
  await ask("play");
  await poll("the figure plays", () => ask("state"), (now) => now.t >= 100_000, PATIENCE);
});

test("file: the page in one file plays from a disk, and opens a link", { skip: DRAFT }, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "one file "));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "raft-playground.html");
  writeOneFile(file);
  await open(pathToFileURL(file).href);
  await until(page, "a leader", leader, PATIENCE);
  await open(`${pathToFileURL(file).href}#demo=figure-8&at=300ms`);
  assert.equal((await state(page)).t, 300_000);
});
