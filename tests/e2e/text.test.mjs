// Languages: the address, the reader or the browser chooses one. Text from strangers is shown as text.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { leader, showEvents, state, until } from "./lib/play.mjs";
import { typeOver } from "./lib/reuse.mjs";

const openPage = pages({ before, after });

/** A table with a few rows: these tests do not depend on the translations in `www/lang`. */
const TABLE = `Share
分享

Pause
暂停

Language
语言

Legend and keys
图例与按键

{candidate} starts an election for term {term} and votes for itself: {reason}.
{candidate} 发起任期 {term} 的选举并投票给自己：{reason}。
`;

const prepare = (page) =>
  page.route("**/lang/*.txt", (route) => route.fulfill({ body: route.request().url().includes("scenarios") ? "" : TABLE }));

/** Texts that would run, or turn the page around them, if they were anything but text. */
const TEXTS = [
  `<img src=x onerror="window.hit=1">`,
  `<svg onload=window.hit=1>`,
  `"><script>window.hit=1</script>`,
  `javascript:window.hit=1`,
  `{{constructor.constructor('window.hit=1')()}}`,
  `</style></title></textarea><iframe srcdoc="<script>parent.hit=1</script>">`,
  `\u202eright to left\u202c \u2066isolated \u2067never closed`,
  `Z\u0351\u0343\u0360\u0341a${"\u0301".repeat(200)}lgo`,
  `${"W".repeat(900)}`,
  `\ufeff\u200b\u2028line\u2029paragraph`,
];

test("a page in Chinese shows English where the table has no row", async (t) => {
  const page = await openPage(t, { stored: ["panel"], query: "?lang=zh", hash: "#demo=first-election&at=400ms", prepare });
  await showEvents(page);
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
  await page.getByRole("button", { name: "分享" }).waitFor();
  const story = page.locator(".story");
  await story.getByText(/^S\d 发起任期 1 的选举并投票给自己：the election timer expired。/).first().waitFor();
  await story.getByText(/^S\d votes for S\d in term 1\./).first().waitFor();
});

test("the language is chosen in the help, at once, and what was done stays", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=585ms", prepare });
  const before = await state(page);
  await page.keyboard.press("?");
  await page.getByRole("combobox", { name: "Language" }).selectOption("zh-Hans");
  await page.getByRole("heading", { name: "图例与按键" }).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "分享" }).waitFor();
  const now = await state(page);
  assert.deepEqual([now.t, now.digest], [before.t, before.digest]);
  await page.keyboard.press("ArrowRight");
  await page.reload();
  await page.getByRole("button", { name: "分享" }).waitFor();
  await page.keyboard.press("?");
  await page.getByRole("combobox", { name: "语言" }).selectOption("en");
  await page.getByRole("heading", { name: "Legend and keys" }).waitFor();
});

test("a browser that is set to Chinese gets it unasked, and an unknown language gets English", async (t) => {
  const chinese = await openPage(t, { stored: ["tools"], context: { locale: "zh-CN" }, prepare });
  await chinese.getByRole("button", { name: "分享" }).waitFor();
  const other = await openPage(t, { stored: ["tools"], query: "?lang=tlh" });
  await other.getByRole("button", { name: "Share" }).waitFor();
  assert.equal(await other.locator("html").getAttribute("lang"), "en");
});

test("from right to left, in a language that is made up: all texts pass the table, and the page turns round", async (t) => {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 320, height: 568 }]) {
    const page = await openPage(t, { stored: ["tools", "panel", "diagram"], query: "?lang=ar-XB", viewport });
    assert.equal(await page.locator("html").getAttribute("dir"), "rtl");
    await until(page, "a leader", (now) => Boolean(leader(now)));
    const plain = await page.evaluate(() => {
      const found = [];
      const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walk.nextNode()) {
        const { parentElement, data } = walk.currentNode;
        // A sentence is in pieces at the things that it names, and names are the same in each language.
        const isPlain = !(parentElement.closest(".sentence")?.textContent ?? data).includes("⟦") && !/^[SC]\d+$/.test(data);
        if (/[A-Za-z]/.test(data) && isPlain && !parentElement.closest("[lang]:not(html), textarea")) found.push(data);
      }
      return found;
    });
    assert.deepEqual(plain, []);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(wide <= 0, `${wide} px too wide`);
  }
});

/** Runs in the page: returns the visible texts and labels that have three English words in a row and no Chinese. */
function englishSentences() {
  const isEnglish = (text) => /[A-Za-z]+[,:]? [a-z]+[,:]? [a-z]{2}/.test(text) && !/\p{Script=Han}/u.test(text);
  const found = new Set();
  for (const element of document.body.querySelectorAll("*")) {
    // Code and scenario text are the same in each language.
    if (!element.checkVisibility() || element.closest("code, pre, textarea, .editor-lines, [lang]:not(html)")) continue;
    const own = [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data);
    const labels = ["aria-label", "title", "placeholder"].map((name) => element.getAttribute(name) ?? "");
    for (const text of [own.join(""), ...labels]) if (isEnglish(text)) found.add(text);
  }
  return [...found];
}

test("the main screens in Chinese show no English sentence", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel", "diagram"], query: "?lang=zh" });
  const found = {};
  const look = async (name, selector) => {
    await page.locator(selector).first().waitFor();
    await frames(page, 3);
    const english = await page.evaluate(englishSentences);
    if (english.length > 0) found[name] = english;
  };
  const open = async (hash, selector) => {
    await typeOver(page, hash);
    await look(hash, selector);
  };
  await until(page, "a leader", leader);
  await look("home", ".picture");
  await open("#lesson=one-vote&stop=2", ".picture");
  for (const stop of ["0", "2", "end"]) await open(`#demo=double-vote&stop=${stop}`, ".viewer");
  await open("#level=half", "#level-goal");
  await open("#demo=two-leaders&in=exercise", ".picture");
  for (const hash of ["#play", "#library", "#problems", "#teach", "#grade"]) await open(hash, "h2:visible");
  await open("#demo=figure-8&at=100ms", ".picture");
  for (const tab of await page.getByRole("tab").all()) {
    await tab.click();
    await look(await tab.textContent(), "[role=tabpanel] :is(p, button, li):visible");
  }
  for (const key of ["s", "?"]) {
    await page.locator("body").press(key);
    await look(key, "dialog[open] button");
    await page.keyboard.press("Escape");
  }
  assert.deepEqual(found, {});
  await page.evaluate(() => document.body.append(Object.assign(document.createElement("p"), { title: "This text was missed", textContent: "S1" })));
  assert.deepEqual(await page.evaluate(englishSentences), ["This text was missed"]);
});

test("texts of strangers are shown as texts, wherever they stand", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#tools&at=1s", allow: /./ });
  for (const text of TEXTS) {
    const scenario = `raft 1\ntitle ${text}\nabout ${text}\nat 1ms note ${text}\nat 2ms stop ${text}\n`;
    await typeOver(page, `#text=${encodeURIComponent(scenario)}&at=10ms`);
    assert.equal(await page.evaluate(() => window.hit), undefined, text);
    assert.equal(await page.locator("iframe, img, script:not([data-wasm], [src$='/still.js'])").count(), 0, text);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(wide <= 0, `${text.slice(0, 40)} makes the page ${wide} pixels too wide`);
  }
});
