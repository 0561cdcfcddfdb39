// The page of a plain `trunk build` is whole: each part that it loads and each file that it links to is there.
// `cargo xtask test trunk` builds it and runs these tests.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, before, describe, test } from "node:test";
import { fileURLToPath } from "node:url";

import { pages } from "./lib/browser.mjs";
import { chooseSection, openLibrary, picturesDrawn } from "./lib/library.mjs";
import { button, leader, speed, until } from "./lib/play.mjs";
import { run, write } from "./lib/program.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const PATIENCE = 90_000;
const BROKEN = `#text=${encodeURIComponent("raft 1\nrule may-vote-for = true\n")}`;

async function search(page) {
  await page.keyboard.press("!");
  await button(page, "Search for a violation").click();
  await button(page, "Open it").waitFor({ timeout: PATIENCE });
}

/** Returns a search path with all programs of this one, except for those of Node.js. */
function pathWithoutNode(folder) {
  const bin = join(folder, "bin");
  mkdirSync(bin);
  const taken = new Set(["node", "nodejs", "npm", "npx"]);
  for (const from of process.env.PATH.split(delimiter).filter(existsSync)) {
    for (const name of readdirSync(from).filter((name) => !taken.has(name))) {
      taken.add(name);
      symlinkSync(join(from, name), join(bin, name));
    }
  }
  return bin;
}

describe("the page of trunk", { skip: !DRAFT && "needs a build of trunk: cargo xtask test trunk" }, () => {
  // A request for a missing file is a problem of the page, and fails its test.
  const openPage = pages({ before, after }, { fresh: true });

  test("the editor opens, and the servers run its program", async (t) => {
    const page = await openPage(t, { stored: ["tools", "panel"] });
    await write(page, readFileSync(join(ROOT, "core/cli/tests/students/javascript/raft.mjs"), "utf8"));
    await run(page);
    await speed(page, "1×");
    await until(page, "a leader", leader, PATIENCE);
  });

  test("the search finds a violation", async (t) => search(await openPage(t, { hash: BROKEN })));

  test("no link and no embed code leads to a missing file", async (t) => {
    const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&in=tools" });
    const addresses = new Set();
    const collect = async () => {
      const links = await page.locator("a[href]").evaluateAll((links) => links.map((link) => link.href));
      const texts = await page.locator("textarea").evaluateAll((fields) => fields.map((field) => field.value).join(" "));
      for (const address of [...links, ...(texts.match(/http:[^\s"'()<>]+/g) ?? [])]) addresses.add(address.split(/[?#]/)[0]);
    };
    const inDialog = async (key, look = collect) => {
      await page.keyboard.press(key);
      await page.getByRole("dialog").waitFor();
      await look();
      await page.keyboard.press("Escape");
      await page.locator("dialog").waitFor({ state: "detached" });
    };
    await inDialog("?");
    await openLibrary(page);
    await collect();
    await chooseSection(page, "Snapshots");
    await picturesDrawn(page);
    await collect();
    await page.keyboard.press("Escape");
    await page.locator(".library").waitFor({ state: "detached" });
    await inDialog("s", async () => {
      for (const form of [/^Iframe/, /^Component/, /^Picture/]) {
        await page.getByRole("button", { name: form }).click();
        await collect();
      }
    });
    await write(page);
    await collect();
    const own = [...addresses].filter((address) => address.startsWith(openPage.server.origin));
    assert.ok(own.some((address) => address.endsWith("/embed/v1.js")), `${own}`);
    for (const address of own) assert.equal((await fetch(address)).status, 200, address);
  });

  test("without Node.js, only the tab Code is missing, and says what to install", { skip: process.platform === "win32" }, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "without-node-"));
    t.after(() => rmSync(folder, { recursive: true }));
    // Trunk's own steps need no Node.js, so only its hook runs again.
    const root = join(folder, "page");
    const ofHook = ["simulator", "program/dist"].map((name) => join(DIST, name));
    cpSync(DIST, root, { recursive: true, filter: (path) => !ofHook.includes(path) });
    const env = { ...process.env, PATH: pathWithoutNode(folder), TRUNK_STAGING_DIR: root };
    execFileSync("cargo", ["page-parts"], { cwd: ROOT, env, stdio: "pipe" });
    const server = await servePage({ root });
    const page = await openPage(t, { stored: ["panel"], url: server.url(BROKEN) });
    t.after(server.close);
    await page.getByRole("tab", { name: "Code" }).click();
    await page.getByText(/Node\.js 26/).waitFor();
    await search(page);
  });
});
