// The npm package as its users have it: installed from its file into an empty folder, in pages of two bundlers and
// as a program. `cargo xtask packages` runs these tests. They install the bundlers from the npm registry.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { launch } from "./lib/browser.mjs";
import { pagesOf, saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { leader, playFigure, until } from "./lib/play.mjs";
import { servePage } from "./lib/server.mjs";

const { PACKAGE } = process.env;
const PATIENCE = 60_000;
const BUNDLERS = ["vite@8.4.5", "esbuild@0.28.2"];

const PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>A course</title>
<script type="module" src="./main.js"></script>
<raft-playground scenario="leader-crash" title="A leader crashes"></raft-playground>
</html>
`;

let browser;
let folder;
const at = (name) => join(folder, name);
const run = (program, ...rest) => execFileSync(program, rest, { cwd: folder, stdio: ["ignore", "ignore", "inherit"] });

before(async () => {
  folder = mkdtempSync(join(tmpdir(), "npm-package-"));
  writeFileSync(at("package.json"), JSON.stringify({ name: "course", private: true, type: "module" }));
  writeFileSync(at("index.html"), PAGE);
  writeFileSync(at("main.js"), 'import "raft-playground";\n');
  run("npm", "install", "--silent", "--ignore-scripts", "--no-audit", "--no-fund", PACKAGE, ...BUNDLERS);
  browser = await launch();
});
saveEvidenceOfFailures(() => pagesOf(browser));
after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true });
});

/** Opens a built page and plays its figure. */
async function figurePlays(t, root) {
  const server = await servePage({ root, prefix: "/", plain: true, types: { ".htm": "text/html" } });
  const page = await browser.newPage();
  t.after(() => Promise.all([page.close(), server.close()]));
  await page.goto(server.url());
  assert.ok((await playFigure(page)) > 0);
}

test("a page built by Vite shows a figure that plays", { timeout: PATIENCE }, async (t) => {
  run("npx", "vite", "build", "--logLevel", "error");
  await figurePlays(t, at("dist"));
});

test("a page built by esbuild shows a figure that plays", { timeout: PATIENCE }, async (t) => {
  run("npx", "esbuild", "main.js", "--bundle", "--format=esm", "--outdir=built", "--log-level=error");
  // As README.md of the package says.
  copyFileSync(at("node_modules/raft-playground/playground.htm"), at("built/playground.htm"));
  copyFileSync(at("index.html"), at("built/index.html"));
  await figurePlays(t, at("built"));
});

test("npx serves the playground on this machine", { timeout: PATIENCE }, async (t) => {
  const options = ["--yes", `--package=${PACKAGE}`, "raft-playground", "--port", "0"];
  // npx starts more processes: all of them are one group.
  const program = spawn("npx", options, { cwd: folder, detached: true, stdio: ["ignore", "pipe", "ignore"] });
  t.after(() => process.kill(-program.pid));
  const [line] = await new Promise((data) => program.stdout.once("data", (text) => data(String(text).split("\n"))));
  assert.match(line, /^http:\/\/127\.0\.0\.1:\d+\/$/);
  const page = await browser.newPage();
  t.after(() => page.close());
  await page.goto(line);
  await page.waitForFunction(() => document.documentElement.dataset.boot === "ready");
  await until(page, "a leader", leader);
});
