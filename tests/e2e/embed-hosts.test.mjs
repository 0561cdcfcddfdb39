// Embeds in slides, notebooks and books, made by the tools of each, and pages written for version 1.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import { pages } from "./lib/browser.mjs";
import { command, leader, state, until } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after });

const here = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

/** Returns the code of a form of the share dialog. */
const snippet = async (t, form) => embedCode(await openPage(t, { hash: "#demo=leader-crash&at=900ms" }), form);

async function openSite(t, files) {
  const site = await serveSite(files);
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null });
}

const root = fileURLToPath(new URL("../..", import.meta.url));

test("in a deck of reveal.js a figure comes with its slide, plays there, and leaves the keys to the deck", async (t) => {
  const figure = await snippet(t, "Iframe");
  const reveal = (file) => here(`node_modules/reveal.js/dist/${file}`);
  const page = await openSite(t, {
    "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>Raft</title>
<link rel="stylesheet" href="reveal.css"><link rel="stylesheet" href="white.css">
<div class="reveal"><div class="slides">
<section><h2>Terms</h2></section><section><h2>A leader crashes</h2>${figure}</section><section><h2>Questions</h2></section>
</div></div>
<script src="reveal.js"></script><script>Reveal.initialize({ viewDistance: 1, transition: "none" });</script>`,
    "/reveal.js": reveal("reveal.js"),
    "/reveal.css": reveal("reveal.css"),
    "/white.css": reveal("theme/white.css").replace(/@import[^;]*;/g, ""),
  });
  await page.waitForFunction(() => globalThis.Reveal?.isReady());
  const frame = page.locator("iframe");
  assert.ok(!page.frames().some((loaded) => loaded.url().includes("embed=1")), "not before its slide");
  await page.keyboard.press("ArrowRight");
  const shown = frame.contentFrame();
  await shown.getByText("900.0 ms", { exact: true }).waitFor();
  const at = () => page.evaluate(() => Reveal.getIndices().h);
  assert.equal(await at(), 1);
  // The figure took no focus: the next key is the deck's.
  await page.keyboard.press("ArrowLeft");
  assert.equal(await at(), 0);
  await page.keyboard.press("ArrowRight");
  await shown.getByRole("button", { name: /^Play/ }).first().click();
  await shown.getByRole("button", { name: "Pause" }).waitFor();
  const box = await frame.boundingBox();
  assert.ok(box.width > 500 && box.height > 250, `it has room: ${box.width} × ${box.height}`);
  // A press beside the figure gives the keys back.
  await page.mouse.click(8, 8);
  await page.keyboard.press("ArrowRight");
  assert.equal(await at(), 2);
});

test("an exported Jupyter notebook shows its figure", async (t) => {
  const [, src] = /src="(.*?)"/.exec(await snippet(t, "Iframe"));
  const book = here("../embeds/hosts/jupyter.html").replaceAll("{SRC}", src.replaceAll("&", "&amp;"));
  const page = await openSite(t, { "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>Notebook</title>${book}` });
  await page.getByRole("heading", { name: "Leader election" }).waitFor();
  await page.locator("iframe").contentFrame().getByText("900.0 ms", { exact: true }).waitFor();
});

test("a page that embedded version 1 goes on working", async (t) => {
  const text = readFileSync(join(root, "tests/embeds/v1/course.html"), "utf8");
  const site = await serveSite({ "/": text.replaceAll("{PLAYGROUND}", openPage.server.url()) });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null });
  await page.waitForFunction(() => customElements.get("raft-playground"));
  const ask = (id) => page.evaluate((id) => document.querySelector(id).state(), id);
  const byName = await ask("#scenario");
  assert.equal(byName.t, 300_000);
  const link = await page.locator("#link").getAttribute("link");
  assert.equal((await ask("#link")).digest, /digest=([0-9a-f]{16})/.exec(link)[1]);
  assert.equal((await ask("#parts")).servers.length, 5);
  const parts = page.locator("#parts").locator("iframe").contentFrame();
  for (const name of ["Step back", "Play", "Step forward", "Next event", "Crash leader"]) {
    await parts.getByRole("button", { name, exact: true }).waitFor();
  }
  assert.equal((await ask("#quiet")).servers.length, 5);
  await page.waitForFunction(() => heard.some((one) => one.raftPlayground === 1 && one.type === "ready" && one.channel === "a"));
  await page.evaluate(() => tell({ raftPlayground: 1, channel: "a", type: "get-state", id: 7 }));
  const reply = await page.waitForFunction(() => heard.find((one) => one.type === "reply" && one.id === 7));
  assert.deepEqual((await reply.jsonValue()).value, byName, "a frame and a component show the same run");
});

test("a figure like RaftScope plays by itself, and has the menus and keys of RaftScope", async (t) => {
  const page = await openPage(t, { query: "?embed=1&like=raftscope", viewport: { width: 800, height: 580 } });
  await until(page, "it plays", ({ playing }) => playing);
  await command(page, "seek", { t: 400_000 });
  const { servers } = await command(page, "pause").then(() => state(page));
  const [first, other] = [servers.find(({ role }) => role === "leader"), servers.find(({ role }) => role === "follower")];
  const open = async (name) => {
    await page.getByRole("button", { name }).first().click({ button: "right" });
    const menu = page.getByRole("dialog", { name: /^Actions for/ });
    await menu.waitFor();
    return { menu, items: (await menu.getByRole("button").allInnerTexts()).filter(Boolean) };
  };
  const { menu, items } = await open(new RegExp(`^${other.id} `));
  await page.getByText("votedFor", { exact: true }).waitFor();
  assert.deepEqual(items, ["Stop", "Resume", "Restart", "Time out", "Request"]);
  await menu.getByRole("button", { name: "Stop" }).click();
  const up = async () => (await state(page)).servers.filter(({ up }) => up).length;
  assert.equal(await up(), 4);
  await page.keyboard.press("b");
  assert.equal(await up(), 5);
  // Three requests are three entries, as in RaftScope, also before the first has its answer.
  for (const key of "ccc") await page.keyboard.press(key);
  await page.getByRole("button", { name: /^Request, from C1/ }).first().click({ button: "right" });
  await page.locator(".message-moves").waitFor();
  assert.deepEqual(await page.locator(".message-moves button").allInnerTexts(), ["Drop"]);
  await page.keyboard.press("Escape");
  await command(page, "seek", { t: 420_000 });
  assert.equal(leader(await state(page)).log.length, first.log.length + 3);
  await page.keyboard.press("r");
  assert.equal(leader(await state(page)), undefined);
  await page.keyboard.press("a");
  assert.equal((await state(page)).servers.filter(({ role }) => role === "candidate").length, 2);
  await page.keyboard.press("l");
  const replication = await until(page, "another run", ({ servers }) => servers[0].log.length === 3);
  assert.deepEqual(replication.servers.map(({ up, log }) => (up ? log.length : null)), [3, 0, null, null, null]);
  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Legend and keys" }).getByText("restart the leader", { exact: true }).waitFor();
});

test("the frames in the docs replace those of older pages", async (t) => {
  const frames = here("../../docs/embed.md").split("## Replace RaftScope")[1].match(/<iframe [^]*?<\/iframe>/g);
  const page = await openSite(t, {
    "/": `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title>${frames.join("\n")}`
      .replaceAll("https://YOUR-HOST/raft/", openPage.server.url()),
  });
  const shown = async (title, name) => {
    const frame = page.getByTitle(title);
    await frame.scrollIntoViewIfNeeded();
    await frame.contentFrame().getByRole("button", { name }).first().click();
  };
  await page.getByTitle("Raft: a course").contentFrame().getByRole("button", { name: "Write x=1" }).waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0, "no frame scrolls the page to itself");
  await shown("Raft: five servers with their logs", "Pause");
  await shown("Raft: a course", "Write x=1");
  await shown("Raft: an election", "Play: First election");
});
