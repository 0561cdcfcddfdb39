// A chunk that is late, missing or replaced by an error page never stops the page or loses the run.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { PATIENCE } from "../../www/loader/waiting.js";
import { axe, pages } from "./lib/browser.mjs";
import { button, command, state } from "./lib/play.mjs";
import { DIST, DRAFT } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

const CHUNK = /(split|chunk)_\w+\.wasm$/;

const FAULTS = {
  late: () => {},
  missing: (route) => route.fulfill({ status: 404, body: "not found" }),
  html: (route) => route.fulfill({ contentType: "text/html", body: "<!doctype html><h1>Log in to the Wi-Fi</h1>" }),
};

const entry = (index) => (page) => page.locator(".way-on").nth(index).click();

async function openDetails(page) {
  await entry(3)(page);
  await page.locator("#tab-inspect").click();
}

/** Each entry of the home page, with the element that shows that it is open. */
const ENTRIES = {
  Learn: [entry(0), "#lesson-name"],
  Play: [entry(1), ".board, dialog[open]"],
  Draw: [entry(4), ".whiteboard"],
  Teach: [entry(5), "dialog[open]"],
  Library: [entry(2), ".library"],
  Sandbox: [openDetails, ".all-servers"],
  "the search": [(page) => page.getByRole("search").getByRole("combobox").fill("split vote"), "[role=option]"],
  Help: [(page) => button(page, "Help").click(), "dialog[open]"],
};

/** Opens the home page with a paused run. `network.answer` handles the requests for chunks. */
async function openHome(t, network) {
  const prepare = async (page) => {
    await page.route(CHUNK, (route) => network.answer(route));
    await page.addInitScript((patience) => {
      const real = setTimeout;
      globalThis.setTimeout = (run, delay) => real(run, delay === patience ? 100 : delay);
    }, PATIENCE);
  };
  const page = await openPage(t, { prepare, allow: /404/ });
  await command(page, "pause");
  return page;
}

const retry = (page) => button(page.locator(".boot-loading, .boot-stopped"), "Try again");
const failure = (page, text) => page.locator(".boot-stopped", { hasText: text });
const filesOfRelease = (pattern) => readdirSync(DIST, { recursive: true }).filter((name) => pattern.test(name));

describe("a chunk that does not come", { skip: DRAFT }, () => {
  for (const [name, [open, shown]] of Object.entries(ENTRIES)) {
    test(`leaves the page usable after ${name}, and comes after a retry`, async (t) => {
      // The first action brings the sandbox's chunk. `app-loading.test.mjs` has the faults of that one.
      const network = { answer: (route) => route.continue() };
      const page = await openHome(t, network);
      await page.locator(".deed-button").hover();
      await page.waitForResponse(/split_sandbox/);
      network.answer = FAULTS.late;
      const play = page.locator(".play").first();
      await command(page, "seek", { t: 1_000_000 });
      await button(page, "Write x=2").click();
      await command(page, "pause");
      const { digest, t: time } = await state(page);
      const picture = () => page.locator(".picture .server").allTextContents();
      await open(page);
      const servers = await picture();
      for (const [next, message] of [
        [FAULTS.missing, /404/],
        [FAULTS.html, /is not a WebAssembly module/],
      ]) {
        await retry(page).waitFor();
        assert.deepEqual(await picture(), servers);
        network.answer = next;
        await retry(page).click();
        await failure(page, message).waitFor();
      }
      await button(failure(page), "Dismiss").click();
      const now = await state(page);
      assert.ok(digest);
      assert.deepEqual([now.digest, now.t], [digest, time]);

      // The same entry works a second time, and the run plays during the wait.
      network.answer = FAULTS.late;
      await (name === "Sandbox" ? reopenDetails(page) : open(page));
      await retry(page).waitFor();
      await play.dispatchEvent("click");
      await button(page, "Pause").waitFor();
      network.answer = (route) => route.continue();
      await retry(page).click();
      await page.locator(shown).first().waitFor();
      await page.locator(".boot-loading, .boot-stopped").waitFor({ state: "detached" });
    });
  }

  async function reopenDetails(page) {
    await page.locator("#tab-story").click();
    await page.locator("#tab-inspect").click();
  }

  test("lets the URL follow the run, and gives way to a later choice", async (t) => {
    const network = { answer: FAULTS.late };
    const page = await openHome(t, network);
    await command(page, "seek", { t: 1_000_000 });
    await ENTRIES.Learn[0](page);
    await button(page, "Write x=2").click();
    await page.waitForURL(/#s2\./);
    await entry(3)(page);
    await retry(page).waitFor();
    network.answer = (route) => route.continue();
    await retry(page).click();
    await page.locator(".boot-loading").waitFor({ state: "detached" });
    await state(page);
    assert.equal(await page.locator(".app").getAttribute("data-layout"), "tools");
  });

  test("is reported by its name, whichever file it is", async (t) => {
    const network = { answer: FAULTS.late };
    const page = await openHome(t, network);
    await ENTRIES.Teach[0](page);
    const files = filesOfRelease(CHUNK).map((path) => CHUNK.exec(path)[0]);
    assert.ok(files.length >= 4);
    for (const file of files) {
      for (const [fault, message] of [
        [FAULTS.missing, `404: ${file}`],
        [FAULTS.html, `${file} is not`],
      ]) {
        network.answer = (route) => (route.request().url().endsWith(file) ? fault : FAULTS.late)(route);
        await retry(page).click();
        await failure(page, message).waitFor();
      }
    }
    await axe(page);
    network.answer = (route) => route.continue();
    await retry(page).click();
    await page.locator("dialog[open]").waitFor();
  });

  test("is never fetched by a synchronous request", () => {
    // The interpreter in `program/dist` is not ours.
    const scripts = filesOfRelease(/^(?!.*program.dist).*\.js$/);
    assert.ok(scripts.length > 5);
    const blocking = scripts.filter((name) => readFileSync(join(DIST, name)).includes("XMLHttpRequest"));
    assert.deepEqual(blocking, []);
  });
});
