// Saved runs: they stay in the browser, leave as a file and come back, and the last visit can be continued.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { openLibrary } from "./lib/library.mjs";
import { settled } from "./lib/place.mjs";
import { button, goTo, openLink, pause, state, until } from "./lib/play.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

const files = mkdtempSync(join(tmpdir(), "runs-"));
after(() => rmSync(files, { recursive: true }));

const dialog = (page) => page.getByRole("dialog", { name: "Saved work" });

async function openSaved(page) {
  await page.locator("dialog").waitFor({ state: "detached" });
  await page.keyboard.press("'");
  await dialog(page).waitFor();
}

async function save(page, name) {
  await page.getByRole("textbox", { name: "Name of this run" }).fill(name);
  await button(page, "Save this run").click();
  await page.getByText("Saved.").waitFor();
}

const saved = (page) => dialog(page).locator(".saved-runs bdi").allTextContents();

const stored = (page, name) => page.evaluate((name) => localStorage.getItem(`raft-playground.${name}`), name);

/** Gives the page a file, as a reader would choose one. From a disk: a large one takes no way through the test. */
async function giveFile(page, text) {
  const path = join(files, "runs.json");
  writeFileSync(path, text);
  await page.getByLabel("Import a file").setInputFiles(path);
}

test("a run is saved, renamed, deleted, brought back, and opens at its moment", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=800ms" });
  const { digest } = await state(page);
  await button(page, "Share").click();
  await button(page, "Save in this browser").click();
  await dialog(page).waitFor();
  await page.getByText("Nothing is saved yet.").waitFor();
  assert.equal(await page.getByRole("textbox", { name: "Name of this run" }).inputValue(), "Leader crash");
  await save(page, "for the lecture");
  await save(page, "spare <b>");
  assert.deepEqual(await saved(page), ["spare <b>", "for the lecture"]);
  await axe(page);
  await button(page, "Rename: for the lecture").click();
  await page.getByRole("textbox", { name: "New name" }).fill("Tuesday");
  await page.keyboard.press("Enter");
  await button(page, "Open").or(button(page, /^Tuesday/)).first().waitFor();
  assert.deepEqual(await saved(page), ["spare <b>", "Tuesday"]);
  await button(page, "Delete: spare <b>").click();
  await page.getByText("“spare <b>” is deleted.").waitFor();
  assert.deepEqual(await saved(page), ["Tuesday"]);
  await button(page.getByRole("dialog"), "Undo").click();
  assert.deepEqual(await saved(page), ["spare <b>", "Tuesday"]);
  await page.keyboard.press("Escape");

  // Another visit, with another run before it.
  await openLink(page, "#demo=split-vote");
  await page.reload();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await openLibrary(page, "Saved work");
  await button(page, /^Tuesday/).click();
  await until(page, "the saved moment", (now) => now.digest === digest && now.t === 800_000);
});

test("other futures are saved with their run, leave with the file, and are gone back to", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&at=800ms" });
  const { digest: first } = await state(page);
  await goTo(page, 300_000);
  await button(page, "Crash leader").click();
  await button(page, "1 other branch").click();
  await page.getByRole("textbox", { name: "Name of this branch" }).fill("earlier");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Escape");
  const { digest } = await state(page);
  await openSaved(page);
  await save(page, "two ways");
  await page.locator(".saved-runs").getByText("1 other branch").waitFor();
  const link = page.getByRole("link", { name: "Export all to a file" });
  const [file] = await Promise.all([page.waitForEvent("download"), link.click()]);
  const text = readFileSync(await file.path(), "utf8");

  const other = await openPage(t, { stored: ["tools", "panel"] });
  await pause(other);
  await openSaved(other);
  await giveFile(other, text);
  await other.getByText("New runs: 1. Runs saved before: 0.").waitFor();
  await button(other, /^two ways/).click();
  await until(other, "the same moment", (now) => now.digest === digest);
  await button(other, "1 other branch").click();
  assert.equal(await other.getByRole("textbox", { name: "Name of this branch" }).inputValue(), "earlier");
  await other.locator(".future").getByRole("button", { name: /played until 800\.0 ms/ }).click();
  await goTo(other, 800_000);
  await until(other, "the first future", (now) => now.digest === first);
  await button(other, "1 other branch").click();
  await axe(other);
});

test("all saved runs leave as a file and come back from it", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&at=300ms" });
  await page.keyboard.press("Escape");
  await openSaved(page);
  for (const name of ["one", "二"]) await save(page, name);
  const link = page.getByRole("link", { name: "Export all to a file" });
  const [file] = await Promise.all([page.waitForEvent("download"), link.click()]);
  assert.equal(file.suggestedFilename(), "raft-playground-runs.json");
  const text = readFileSync(await file.path(), "utf8");
  assert.deepEqual(JSON.parse(text).runs.map(({ name }) => name), ["二", "one"]);

  const other = await openPage(t);
  await other.keyboard.press("Escape");
  await openSaved(other);
  await giveFile(other, text);
  await other.getByText("New runs: 2. Runs saved before: 0.").waitFor();
  assert.deepEqual((await saved(other)).sort(), ["one", "二"]);
  await giveFile(other, text);
  await other.getByText("New runs: 0. Runs saved before: 2.").waitFor();
  assert.equal((await saved(other)).length, 2);
});

test("what is done of the course leaves with the file, also alone, and joins what is done elsewhere", async (t) => {
  const done = (names) => (page) =>
    page.addInitScript((names) => localStorage.setItem("raft-playground.done", names), names);
  const page = await openPage(t, { prepare: done("figure-8 terms") });
  await page.keyboard.press("Escape");
  await openSaved(page);
  await page.getByText("Nothing is saved yet.").waitFor();
  const link = page.getByRole("link", { name: "Export all to a file" });
  const [file] = await Promise.all([page.waitForEvent("download"), link.click()]);
  const text = readFileSync(await file.path(), "utf8");
  assert.deepEqual(JSON.parse(text), { raftPlayground: 1, runs: [], done: ["figure-8", "terms"] });

  const other = await openPage(t, { prepare: done("split-vote") });
  await other.keyboard.press("Escape");
  await openSaved(other);
  await giveFile(other, text);
  await other.getByText("New runs: 0. Runs saved before: 0. The scenarios done in the file are marked as done.").waitFor();
  assert.equal(await stored(other, "done"), "figure-8 split-vote terms");
  await giveFile(other, JSON.stringify({ raftPlayground: 1, runs: [], done: ["no-such-thing"] }));
  await other.getByText("New runs: 0. Runs saved before: 0.", { exact: true }).waitFor();
  assert.equal(await stored(other, "done"), "figure-8 split-vote terms");
});

describe("a stranger's file is refused whole, with what is wrong", () => {
  for (const [name, text, says] of [
    ["no JSON", "<script>alert(1)</script>", "the file is not valid JSON at byte 0"],
    ["too large", " ".repeat(17_000_000), "larger than 16 MiB"],
  ]) {
    test(name, async (t) => {
      const page = await openPage(t);
      await page.keyboard.press("Escape");
      await openSaved(page);
      await giveFile(page, text);
      await dialog(page).getByText(/^Nothing was imported: /).waitFor();
      assert.match(await dialog(page).getByText(/^Nothing was imported: /).textContent(), new RegExp(says));
      assert.equal(await stored(page, "saved"), null);
      await page.getByText("Nothing is saved yet.").waitFor();
    });
  }
});

test("a name with markup and signs that turn text is a name and nothing else", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("Escape");
  await openSaved(page);
  const name = "<img src=x onerror=alert(1)>\u202egnp";
  await giveFile(page, JSON.stringify({ raftPlayground: 1, runs: [{ name, at: 1, link: "#demo=figure-8" }] }));
  await page.getByText("New runs: 1.").waitFor();
  assert.deepEqual(await saved(page), ["<img src=x onerror=alert(1)> gnp"]);
});

/** A browser that refuses: `localStorage` throws, or is always full. */
const refusing = (how) => async (page) =>
  page.addInitScript((how) => {
    const refuse = () => {
      throw new DOMException("refused", how === "full" ? "QuotaExceededError" : "SecurityError");
    };
    if (how === "full") Storage.prototype.setItem = refuse;
    else Object.defineProperty(window, "localStorage", { get: refuse });
  }, how);

for (const [how, says] of [
  ["none", /^This browser does not let the page store data\./],
  ["full", /^The storage of this browser is full\./],
]) {
  test(`where storage is refused (${how}), that is said, and nothing is lost while the page is open`, async (t) => {
    const page = await openPage(t, { prepare: refusing(how) });
    await page.keyboard.press("Escape");
    await openSaved(page);
    if (how === "none") await dialog(page).getByText(says).waitFor();
    await page.getByRole("textbox", { name: "Name of this run" }).fill("kept by the page");
    await button(page, "Save this run").click();
    await dialog(page).getByText(says).waitFor();
    assert.deepEqual(await saved(page), ["kept by the page"]);
    await page.keyboard.press("Escape");
    await dialog(page).waitFor({ state: "detached" });
    await openSaved(page);
    assert.deepEqual(await saved(page), ["kept by the page"]);
    const link = page.getByRole("link", { name: "Export all to a file" });
    const [file] = await Promise.all([page.waitForEvent("download"), link.click()]);
    assert.equal(JSON.parse(readFileSync(await file.path(), "utf8")).runs.length, 1);
  });
}

/** Leaves the page and comes again without a link. */
async function comeAgain(page) {
  await page.goto("about:blank");
  await page.goto(openPage.server.url());
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
}

test("who comes again is quietly asked whether to go on, and may say no", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await page.keyboard.press("w");
  await pause(page);
  const { digest, t: at } = await state(page);
  await comeAgain(page);
  const offer = page.getByTitle("Continue where you left off?");
  await offer.waitFor();
  assert.notEqual((await state(page)).digest, digest, "nothing opens by itself");
  await axe(page);
  const sandbox = page.getByRole("link", { name: /^Sandbox/ });
  const place = await sandbox.boundingBox();
  await offer.click();
  await until(page, "the moment of before", (now) => now.digest === digest && now.t === at);
  await offer.waitFor({ state: "detached" });
  await comeAgain(page);
  await offer.waitFor();
  await page.keyboard.press("w");
  await offer.waitFor({ state: "detached" });
  assert.deepEqual(await sandbox.boundingBox(), place, "nothing moves");
});

test("in a sandboxed figure of another site nothing is stored, offered or registered", async (t) => {
  const host = await serveHost(openPage.server.url("?embed=1#demo=leader-crash"));
  t.after(host.close);
  const page = await openPage(t, { url: host.url, wait: null, context: { serviceWorkers: "allow" } });
  const figure = page.frameLocator("iframe");
  await figure.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await button(figure, "Play").click();
  await page.keyboard.press("'");
  assert.equal(await figure.getByRole("dialog").count(), 0);
  assert.equal(page.context().serviceWorkers().length, 0);
});

test("only an edit makes a record of recent work", async (t) => {
  const page = await openPage(t, { hash: "#demo=split-vote&at=1s" });
  const records = async () => {
    await settled(page);
    await page.evaluate(() => dispatchEvent(new Event("pagehide")));
    return page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(".work.")).join());
  };
  await openLink(page, "#demo=leader-crash&at=2s");
  assert.equal(await records(), "");
  await button(page, /^Write/).click();
  const edited = await records();
  assert.notEqual(edited, "");
  await openLink(page, "#practice");
  await page.getByRole("radio").first().check();
  await button(page, "Check answer").click();
  assert.equal(await records(), edited);
  for (const hash of ["#lesson=one-server&stop=3", "#demo=figure-8&stop=2", "#tools&at=1s"]) {
    await openLink(page, hash);
    assert.equal(await records(), edited, hash);
  }
  await openLink(page, "#demo=votes-counted-by-message&stop=end");
  await button(page, "Keep running").click();
  assert.equal(await records(), edited, "a manual network that starts to flow is no edit");
  await openLink(page, "#tools&at=1s");
  await button(page, "Crash leader").click();
  const { digest } = await state(page);
  await openLink(page, "#demo=figure-8");
  await settled(page);
  await comeAgain(page);
  await page.locator(".resume").click();
  await until(page, "the last edit", (now) => now.digest === digest);
});

for (const [name, way, field, press] of [
  ["a run", ["Share", "Save in this browser"], "Name of this run", "Save this run"],
  ["a caption", ["Make a story"], "Caption", "Keep this stop"],
]) {
  test(`saving ${name} asks for persistent storage, and the list advises an export`, async (t) => {
    const page = await openPage(t, { hash: "#tools&at=1s" });
    await page.evaluate(() => {
      window.requests = 0;
      navigator.storage.persist = async () => {
        window.requests += 1;
        throw new TypeError("refused");
      };
    });
    for (const name of way) await button(page, name).click();
    await page.getByRole("textbox", { name: field, exact: true }).fill("Mine");
    assert.equal(await page.evaluate(() => window.requests), 0);
    await button(page, press).click();
    await page.waitForFunction(() => window.requests === 1);
    if (field === "Caption") await button(page, "Saved work").click();
    await page.getByText(/^A browser can clear saved work/).waitFor();
    await page.getByRole("link", { name: "Export all to a file" }).waitFor();
  });
}
