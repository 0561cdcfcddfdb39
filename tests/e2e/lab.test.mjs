// `raftlab play --lab`: the page as the debugger of a Go lab. The programs of core/cli/tests/labs are no solutions.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { unfoldState } from "./lib/cards.mjs";
import { serveLab } from "./lib/lab.mjs";
import { writeOneFile } from "./lib/one-file.mjs";
import { command, raftlabPath, until } from "./lib/play.mjs";

const openPage = pages({ before, after });
const skip =
  process.platform === "win32" || spawnSync("go", ["version"]).status !== 0 ? "needs Go for Linux or macOS" : false;

describe("a lab on the page", { skip }, () => {
  let folder;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "lab "));
    writeOneFile(join(folder, "page.html"));
    raftlabPath();
  });
  after(() => rmSync(folder, { recursive: true }));

  /** Opens the page of `raftlab play` for a program with a habit, as a new visitor unless `options` say otherwise. */
  async function play(t, program, habit, steps, options = {}) {
    const { child, address } = await serveLab(folder, program, habit, steps);
    // The page closes first. A server that outlived a page which did not open would keep this file running.
    return openPage(t, { url: address, ...options }).finally(() => t.after(() => child.kill()));
  }

  /** Does the same with the side panel open, and waits until it shows the details of a server. */
  async function inspect(t, program, habit, steps) {
    const page = await play(t, program, habit, steps, { stored: ["panel"] });
    await page.getByRole("region", { name: "Your fields" }).waitFor({ timeout: 60_000 });
    return page;
  }

  /** The value of a field in a list of the details, and the note below it. */
  const valueIn = (list, name) => list.locator(`dt:text-is("${name}") + dd`);
  const noteIn = (list, name) => list.locator(`dt:text-is("${name}") + dd + dd`);

  test("a new visitor sees the failure and its line, until the code is fixed", { timeout: 300_000 }, async (t) => {
    const page = await play(t, "monarch", "hasty", "at 250ms write x=1\nat 1s expect safe");
    const file = join(folder, "monarch/raft/raft.go");
    const code = readFileSync(file, "utf8");
    const line = code.split("\n").findIndex((line) => line.endsWith("// holds")) + 1;
    const card = page.getByRole("status").filter({ hasText: `Look at raft/raft.go:${line} in apply` });
    await card.waitFor({ timeout: 60_000 });
    assert.match(await card.textContent(), /^S1 applied index 1 \(term 1\) before it was committed/);
    const { y, height } = await card.boundingBox();
    assert.ok(y >= 0 && y + height <= page.viewportSize().height, "the card is on the screen");
    await page.getByRole("region", { name: "Your fields" }).waitFor();
    assert.doesNotMatch(await page.locator(".stage").innerText(), /x=1 is committed/);
    await axe(page);

    await command(page, "seek", { t: 249_000 });
    await card.waitFor({ state: "hidden" });
    await command(page, "play");
    await card.waitFor({ timeout: 60_000 });

    writeFileSync(file, code.replace("r.list.Valid++", ""));
    await card.waitFor({ state: "hidden", timeout: 60_000 });
  });

  test("a failure opens at its moment, with what the restart lost and the line that set it", {
    timeout: 300_000,
  }, async (t) => {
    const page = await inspect(
      t,
      "ballot",
      "",
      "at 0ms timeout S1\nat 100ms crash S2\nat 200ms restart S2\nat 1s expect safe",
    );
    await until(page, "the failure", (now) => now.t === 200_000);
    const lost = page.getByRole("region", { name: /^Lost in the restart at 200/ });
    await valueIn(lost, "votedFor").filter({ hasText: "0 → -1" }).waitFor();
    await noteIn(lost, "votedFor")
      .filter({ hasText: /raft\/raft\.go:\d+ in BegForVote/ })
      .waitFor();
    await axe(page);

    await command(page, "seek", { t: 150_000 });
    await page.getByRole("region", { name: "Your fields before the crash" }).waitFor();
    await command(page, "seek", { t: 90_000 });
    await until(page, "the vote", (now) => now.t === 90_000);
    const fields = page.getByRole("region", { name: "Your fields", exact: true });
    await valueIn(fields, "votedFor")
      .filter({ hasText: /^0.*just changed/s })
      .waitFor();
    await noteIn(fields, "votedFor").filter({ hasText: "was -1 until" }).waitFor();
    await unfoldState(page);
    assert.doesNotMatch(await page.locator(".inspect-card").textContent(), /on disk|votes from none/);
  });

  test("a run with snapshots has logs, snapshots and applied entries", { timeout: 300_000 }, async (t) => {
    const steps =
      "set snapshot-every 2\nat 300ms crash S3\nwrite x=1\nwrite x=2\nwrite x=3\nwhen C1 got ok within 3s restart S3\nafter 2s expect safe";
    const page = await inspect(t, "heir", "skips", steps);
    await unfoldState(page);
    await valueIn(page.locator(".inspect-card"), "snapshot").filter({ hasText: "up to 2" }).waitFor();
    await page.getByRole("tab", { name: "Events" }).click();
    await page.getByRole("tabpanel").getByText("S3 sent index 3 on applyCh and skipped index 1").first().waitFor();
    await until(
      page,
      "the leader's log after its snapshot",
      ({ servers }) => servers[0].log.length === 1 && servers[0].commit === 3,
    );
  });
});
