// Tries the snippets of the Share dialog in the real tools: it installs each tool from its registry, makes a page or a
// deck with it, and plays the figure in Chromium. The page of the playground is the folder `dist`, or PLAYGROUND_PAGE.
// Usage: node tests/embeds/tools.mjs [NAME]…, by default all of recipes.mjs

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch, open } from "../e2e/lib/browser.mjs";
import { servePage } from "../e2e/lib/server.mjs";
import { embedCode } from "../e2e/lib/share.mjs";
import { install, runner } from "./install.mjs";
import { TOOLS } from "./recipes.mjs";

/** Returns the code of a form of the Share dialog. */
async function snippet(browser, server, form) {
  const { page, close } = await open(browser, server, { hash: "#demo=leader-crash&at=900ms" });
  return embedCode(page, form).finally(close);
}

/** Opens the page of a tool, plays its figure, and in a deck goes to the next slide. */
async function play(browser, server, site, { at, deck }) {
  const { page, close } = await open(browser, server, { url: `${site.origin}/${at}`, wait: null });
  try {
    const figure = page.locator(`iframe[src*="embed=1"]:visible`).first().contentFrame();
    await figure.getByText("900.0 ms", { exact: true }).waitFor();
    await figure.getByRole("button", { name: /^Play/ }).first().click();
    await figure.getByRole("button", { name: "Pause", exact: true }).waitFor();
    if (!deck) return;
    // A click beside the figure gives the keys back to the deck. In Slidev it also opens the slide before.
    await page.mouse.click(4, 4);
    await page.keyboard.press("ArrowRight");
    await page.waitForTimeout(300);
    await page.keyboard.press("ArrowRight");
    await page.waitForURL(/3$/);
  } finally {
    await close();
  }
}

async function attempt(browser, server, name) {
  const tool = TOOLS[name];
  const packages = install(name, tool);
  const folder = mkdtempSync(join(tmpdir(), `raft-${name}-`));
  try {
    const figure = await snippet(browser, server, tool.form);
    const root = tool.make({ folder, packages, run: runner(packages, tool, folder) }, figure);
    const site = await servePage({ root, prefix: "/", plain: true });
    // Another host name, so that the page of the tool is on another site than the playground.
    const origin = site.origin.replace("127.0.0.1", "localhost");
    await play(browser, server, { origin }, tool).finally(site.close);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(TOOLS);
const unknown = names.filter((name) => !(name in TOOLS));
if (unknown.length > 0) {
  console.error(`no tool ${unknown.join(", ")}; there are: ${Object.keys(TOOLS).join(", ")}`);
  process.exit(2);
}
const [browser, server] = await Promise.all([launch(), servePage()]);
for (const name of names) {
  const started = Date.now();
  const error = await attempt(browser, server, name).then(() => null, (error) => error);
  const seconds = ((Date.now() - started) / 1_000).toFixed(1).padStart(6);
  console.log(`${error ? "FAILED" : "ok    "} ${name.padEnd(10)} ${seconds} s${error ? `  ${error.message}` : ""}`);
  if (error) process.exitCode = 1;
}
await browser.close();
await server.close();
