// The page and its figures on hosts of different kinds. The table "Hosts and tools" in docs/hosting.md lists them.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { TOOLS } from "../embeds/recipes.mjs";
import { open, pages } from "./lib/browser.mjs";
import { DIST, DRAFT, serveHost, servePage, serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

/** Kinds of hosts. `allow`: messages of the browser about files that a figure then gets in another way. */
const HOSTS = [
  {
    name: "a static server without extra headers, also in a page of the same host",
    sameHost: true,
    server: { plain: true },
    allow: /blocked by CORS policy|net::ERR_FAILED/,
  },
  {
    name: "a static server with wrong file types",
    server: { plain: true, types: { ".js": "text/plain", ".wasm": "text/plain" } },
    allow: /blocked by CORS policy|net::ERR_FAILED|MIME type/,
  },
  {
    name: "a static server that refuses WebAssembly",
    server: { missing: (path) => path.endsWith(".wasm") },
    allow: /404|HTTP status/,
  },
  { name: "a server that compresses everything", server: { compressesAll: true } },
  { name: "a static server with the strictest policy", server: {} },
  { name: "Cloudflare Pages", server: { clean: true } },
];

/** A page with a component and a frame of the playground at this address. */
const course = (playground) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title><link rel="icon" href="data:,">
<script src="${playground}embed/v1.js" async></script>
<raft-playground scenario="leader-crash" lang="zh" title="A component" height="400"></raft-playground>
<iframe src="${playground}?embed=1#demo=leader-crash" title="A frame" width="640" height="400"
        sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>`;

/** Plays a figure for a moment. */
async function plays(frame, play, pause) {
  await frame.getByRole("button", { name: play }).first().click();
  await frame.getByRole("button", { name: pause, exact: true }).click();
  await frame.getByRole("button", { name: play }).first().waitFor();
}

describe("the page opens, and a component and a frame play in a page of another host", { skip: DRAFT }, () => {
  for (const { name, server: options, allow, sameHost = false } of HOSTS) {
    test(name, async (t) => {
      const beside = {};
      const server = await servePage({ ...options, beside });
      t.after(server.close);
      beside["/course.html"] = course("/courses/raft/");
      const elsewhere = await serveSite({ "/": course(server.url()) });
      t.after(elsewhere.close);
      const visit = async (options, act) => {
        const { page, problems, close } = await open(openPage.browser, server, { allow, ...options });
        t.after(close);
        await act(page);
        await close();
        assert.deepEqual(await problems(), []);
      };
      for (const url of [...(sameHost ? [`${server.origin}/course.html`] : []), elsewhere.url()]) {
        await visit({ url, wait: null }, async (page) => {
          await plays(page.locator("raft-playground").locator("iframe").contentFrame(), /播放/, "暂停");
          await plays(page.getByTitle("A frame").contentFrame(), /^Play/, "Pause");
        });
      }
      await visit({}, (page) => page.getByRole("button", { name: "Pause", exact: true }).waitFor());
    });
  }
});

test("without CORS headers, a figure whose module ended in a panic says so", { skip: DRAFT }, async (t) => {
  const name = readdirSync(DIST).find((file) => /^packed-.*\.js$/.test(file));
  const panic = `addEventListener("click", () => { throw new WebAssembly.RuntimeError("unreachable"); });`;
  const beside = { [`/courses/raft/${name}`]: readFileSync(join(DIST, name), "utf8") + panic };
  const server = await servePage({ plain: true, beside });
  t.after(server.close);
  const host = await serveHost(server.url("?embed=1&poster=0#demo=leader-crash"));
  t.after(host.close);
  const { page, close } = await open(openPage.browser, server, { url: host.url, wait: null });
  t.after(close);
  const figure = page.locator("iframe").contentFrame();
  await figure.getByRole("button", { name: "Next →" }).click();
  await figure.getByRole("alert").getByText("The playground stopped").waitFor();
});

test("TinyMCE removes the permissions of a frame, and with the setting of the docs the figure plays", async (t) => {
  const text = readFileSync(new URL("../embeds/hosts/tinymce.html", import.meta.url), "utf8");
  const site = await serveSite({ "/": text.replaceAll("{SRC}", openPage.server.url("?embed=1#demo=leader-crash")) });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null, allow: /Blocked script execution/ });
  const [dead, figure] = [0, 1].map((place) => page.locator("iframe").nth(place).contentFrame());
  const reason = dead.locator("noscript p").last();
  await reason.waitFor();
  assert.match(await reason.innerText(), /sandbox of its iframe must contain allow-scripts/);
  await plays(figure, /^Play/, "Pause");
});

test("the tools in the docs are the tested ones", () => {
  const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");
  const [, , ...rows] = /^## Sites and tools$([^]*?)^## /m.exec(read("../../docs/embed.md"))[1].match(/^\|.*/gm);
  const listed = rows.flatMap((row) => row.split("|")[1].trim().split(", "));
  const tests = ["hosts", "embed-hosts", "browsers"].map((name) => read(`${name}.test.mjs`)).join("");
  const titles = [...tests.matchAll(/(?:test\(|\{ name: |^ {4}name: )"(.*?)"/gm)].map(([, title]) => title);
  const key = (name) => name.split(" ")[0].toLowerCase();
  for (const tool of Object.keys(TOOLS)) assert.ok(listed.map(key).includes(tool), `no row for ${tool}`);
  for (const name of listed) assert.ok(key(name) in TOOLS || titles.some((title) => title.includes(name)), `no test for ${name}`);
});
