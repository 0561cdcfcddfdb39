// The README's way from `cargo xtask serve` to a file that a student reads. `cargo xtask test trunk` runs these tests
// alone, because `serve` replaces the page that other tests use.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { listen } from "../../xtask/built-page/server.mjs";
import { pages } from "./lib/browser.mjs";
import { button } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { DIST, servePage } from "./lib/server.mjs";
import { says } from "./lib/viewer.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const CAPTION = "The cluster has a leader.";

/** The first click can wait for the compiler, which builds the packer. */
const PATIENCE = 300_000;

const openPage = pages({ before, after }, { fresh: true });

function temporaryFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), "served story "));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Starts `cargo xtask serve` on a free port, and returns its URL once it answers. */
async function serve(t) {
  const probe = await listen(() => {});
  await probe.close();
  const options = ["xtask", "serve", "--no-open", "--port", new URL(probe.origin).port];
  // A group of its own lets the test end cargo, xtask and trunk together.
  const server = spawn("cargo", options, { cwd: ROOT, detached: true, stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(server, "exit");
  t.after(async () => {
    if (server.exitCode === null) process.kill(-server.pid);
    await ended;
  });
  const answers = async () => {
    assert.equal(server.exitCode, null, "`cargo xtask serve` has ended");
    return (await fetch(probe.origin).catch(() => null))?.ok;
  };
  await poll("`cargo xtask serve` answers", answers, Boolean, PATIENCE);
  return `${probe.origin}/`;
}

async function captionAndShare(page) {
  await keepStop(page, CAPTION);
  await button(page, "Share").click();
}

async function save(t, page) {
  const [download] = await Promise.all([
    page.waitForEvent("download", { timeout: PATIENCE }),
    button(page, "Save as one HTML file").click(),
  ]);
  const file = join(temporaryFolder(t), download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

async function readOnSlowPhone(t, file) {
  const slowDown = async (page) => {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  };
  const phone = { viewport: { width: 390, height: 844 }, touch: true, prepare: slowDown };
  const page = await openPage(t, { ...phone, url: pathToFileURL(file).href, context: { offline: true } });
  await says(page, CAPTION);
}

const skip = process.platform === "win32" && "Windows has no process groups";

test("under `cargo xtask serve`, one click saves a captioned run, which a phone reads offline", { skip }, async (t) => {
  const page = await openPage(t, { url: `${await serve(t)}#sandbox&at=500ms` });
  await captionAndShare(page);
  await readOnSlowPhone(t, await save(t, page));
  // Without its server, the page would report a lost connection.
  await page.close();
});

test("under a plain `trunk serve`, the command that the dialog names does the same", async (t) => {
  const root = temporaryFolder(t);
  cpSync(DIST, root, { recursive: true, filter: (path) => !path.endsWith("raft-playground.html") });
  const server = await servePage({ root });
  t.after(server.close);
  const page = await openPage(t, { url: server.url("#sandbox&at=500ms"), allow: /404/ });
  await captionAndShare(page);
  await button(page, "Save as one HTML file").click();
  const [program, ...options] = (await page.locator(".one-file-status code").textContent()).split(" ");
  execFileSync(program, [...options, root], { cwd: ROOT });
  await readOnSlowPhone(t, await save(t, page));
});
