// The page as one file, opened without a server and without a network.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import { launch, open } from "./lib/browser.mjs";
import { pagesOf, saveEvidenceOfFailures } from "./lib/evidence.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { button, leader, pause, playFigure, raftlabPath, state, until } from "./lib/play.mjs";
import { copyProgram, crashAndBranch, servePlay } from "./lib/program.mjs";
import { publicUrl } from "./lib/public-url.mjs";
import { DIST, DRAFT, servePage } from "./lib/server.mjs";
import { chooseForm } from "./lib/share.mjs";

const PACKAGE_WRITER = fileURLToPath(new URL("../../xtask/npm/main.mjs", import.meta.url));
/** Many mail servers accept 10 MB. The limit is much lower, so that it shows growth that nobody wanted. */
const MOST_BYTES = 4_250_000;

describe("the page as one file", { skip: DRAFT }, () => {
  let browser;
  let folder;
  let file;
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "one file "));
    file = join(folder, "raft-playground.html");
    writeOneFile(file);
    // The first build takes longer than a test.
    raftlabPath();
    browser = await launch();
  });
  saveEvidenceOfFailures(() => pagesOf(browser));
  after(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  async function opened(t, rest = "", from = file) {
    const url = pathToFileURL(from).href + rest;
    const { page, problems, close } = await open(browser, { origin: "file://" }, { url });
    t.after(async () => {
      const found = await problems();
      await close();
      assert.deepEqual(found, []);
    });
    return page;
  }

  test("it is small enough for a mail", () => {
    assert.ok(statSync(file).size < MOST_BYTES, `${statSync(file).size} bytes`);
  });

  test("it plays, and a link to its run opens", async (t) => {
    const page = await opened(t, "#tools");
    await until(page, "a leader", leader);
    await button(page, /^Crash (the )?leader/).click();
    await pause(page);
    const { t: time, digest } = await state(page);
    await button(page, "Share").click();
    const link = await page.getByRole("textbox", { name: /link/i }).first().inputValue();
    // A release that was built for a host sends its links there.
    assert.ok(link.startsWith(publicUrl() || "file:"), link);
    assert.match(link, /#s2\./);
    const friend = await opened(t, link.slice(link.indexOf("#")));
    const same = await until(friend, "the same moment", (now) => now.t === time);
    assert.equal(same.digest, digest);
  });

  test("a scenario of the library opens in another language", async (t) => {
    const page = await opened(t, "?lang=zh#demo=figure-8");
    await page.getByRole("button", { name: "分享" }).waitFor();
  });

  test("the library draws its pictures", async (t) => {
    const page = await opened(t, "#library=snapshots");
    await page.locator("[data-story=snapshot-laggard] .key-stop svg").waitFor();
  });

  test("its help opens the licences of the code inside", async (t) => {
    const page = await opened(t);
    await button(page, /^Help/).click();
    const address = await page.getByRole("link", { name: "Licences" }).getAttribute("href");
    assert.match(await page.evaluate(async (address) => (await fetch(address)).text(), address), /^leptos 0\./m);
  });

  test("it says that it cannot save slides, and offers no other attempt", async (t) => {
    const page = await opened(t, "#demo=figure-8");
    await chooseForm(page, "Slides");
    await button(page, "Save for PowerPoint").click();
    await page.getByRole("alert").getByText("The single-file page does not contain the code for this").waitFor();
    assert.equal(await page.getByRole("button", { name: "Try again" }).count(), 0);
  });

  // `cargo xtask packages` tests the same in pages of bundlers.
  test("the component of the npm package shows it as a figure", { timeout: 60_000 }, async (t) => {
    const root = join(folder, "package");
    execFileSync("node", [PACKAGE_WRITER, DIST, root]);
    writeFileSync(join(root, "index.html"), '<script type="module" src="index.js"></script><raft-playground></raft-playground>');
    const server = await servePage({ root, plain: true, types: { ".htm": "text/html" } });
    t.after(server.close);
    const page = await browser.newPage();
    await page.goto(server.url());
    assert.ok((await playFigure(page)) > 0);
    await page.close();
  });

  // `raftlab open` serves the page with this script in its head.
  test("a recording in the page opens by itself", async (t) => {
    const script = readFileSync(new URL("../../core/cli/src/open/drop.js", import.meta.url), "utf8");
    const lines = [
      { t: 0, server: "S1", event: "vote", term: 1, for: "S1" },
      { t: 1, server: "S1", event: "send", to: "S2", message: 1, type: "vote" },
      { t: 9, server: "S2", event: "receive", message: 1 },
      { t: 9, server: "S2", event: "problem", text: "S2's term < 1 & it's wrong", raft: "" },
    ];
    const text = lines.map((line) => JSON.stringify(line)).join("\n");
    const data = JSON.stringify({ name: "run.jsonl", text }).replaceAll("&", "&amp;").replaceAll("'", "&#39;");
    const withRecording = join(folder, "with recording.html");
    const page = readFileSync(file, "utf8").replace("<head>", () => `<head><script data-dropped='${data}'>${script}</script>`);
    writeFileSync(withRecording, page);
    const shown = await opened(t, "", withRecording);
    await shown.getByRole("dialog").getByText("S2's term < 1 & it's wrong").waitFor();
  });

  test("raftlab play: the reader's own program elects a leader, loses it, and goes another way", { timeout: 180_000 }, async (t) => {
    const program = copyProgram("javascript", "mjs", folder);
    const { child, address } = await servePlay(raftlabPath(), file, ["node", program]);
    t.after(() => child.kill());
    const { page, problems, close } = await open(browser, { origin: address }, { stored: ["panel"], url: address });
    await button(page, /raft\.mjs/).waitFor({ timeout: 60_000 });
    await crashAndBranch(page);
    // A saved file starts the same run again, and the first difference is named.
    writeFileSync(program, readFileSync(program, "utf8").replace("input.heartbeat", "40"));
    await page.getByText(/Now: S\d's heartbeat timer expires/).first().waitFor();
    await page.getByRole("tab", { name: "Code" }).click();
    await button(page, "Compare with Raft").click();
    await page.getByRole("region", { name: "The built-in Raft" }).waitFor();
    assert.deepEqual(await problems(), []);
    await close();
  });

  // A browser refuses workers to a file: the search runs beside the page.
  test("a search finds a violation", async (t) => {
    const page = await opened(t, `#text=${encodeURIComponent("raft 1\nrule may-vote-for = true\n")}`);
    await page.keyboard.press("!");
    await page.getByRole("button", { name: "Search for a violation" }).click();
    await page.getByRole("button", { name: "Open it" }).waitFor({ timeout: 90_000 });
  });
});
