// The files that the page loads late. Each test refuses them, reads the message, allows them, and tries again.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { RAFT } from "./lib/mistakes.mjs";
import { button } from "./lib/play.mjs";
import { write } from "./lib/program.mjs";
import { servePage } from "./lib/server.mjs";

const openPage = pages({ before, after });

/** Opens a page whose server lacks these files. `bring` expects the message about a file, adds it, and tries again. */
async function without(t, files, { stored = [], rest = stored.includes("tools") ? "#tools" : "", ...options } = {}) {
  const refused = new Set(files);
  const server = await servePage({ missing: (path) => [...refused].some((file) => path.endsWith(`/${file}`)) });
  t.after(server.close);
  const page = await openPage(t, { url: server.url(rest), stored, allow: /404|Refused to apply style/, ...options });
  const message = (file, place = page) => place.getByRole("alert").filter({ hasText: /could not be loaded|无法加载/ }).filter({ hasText: file });
  const bring = async (file, place) => {
    await message(file, place).waitFor();
    refused.delete(file);
    await button(message(file, place), /Try again|重试/).click();
  };
  return { page, refused, message, bring };
}

test("the editor and the worker of a program load after a failure of each file", { timeout: 120_000 }, async (t) => {
  const editor = ["program/program.js", "program/dist/editor.js", "program/dist/files.js"];
  const worker = ["program/dist/worker.js", "program/dist/quickjs.wasm", "simulator/simulator_bg.wasm"];
  const { page, refused, message, bring } = await without(t, [...editor, ...worker], { stored: ["tools", "panel"] });
  await page.getByRole("tab", { name: "Code" }).click();
  await message(editor[0]).waitFor();
  await axe(page);
  for (const file of editor) await bring(file);
  await write(page, RAFT);
  await button(page, "Run on the servers").click();
  for (const file of worker) await bring(file);
  await page.getByText("The servers run your program.").waitFor({ timeout: 60_000 });

  // The tests have a worker of their own.
  refused.add("simulator/simulator.js");
  await button(page, /^Test$/).click();
  await bring("simulator/simulator.js");
  await page.locator(".program-stages small").first().waitFor({ timeout: 60_000 });
  assert.equal(await message("").count(), 0);
});

test("without Node.js, the tab Code says what to install", async (t) => {
  let command;
  const standIn = (route) =>
    route.fulfill({ contentType: "text/javascript", body: `throw Object.assign(new Error("${command}"), { name: "NodeMissing" });` });
  const page = await openPage(t, { stored: ["tools", "panel"], prepare: (fresh) => fresh.route(/program\/dist\/(editor|files)\.js/, standIn) });
  const alert = page.getByRole("alert").filter({ hasText: /needs Node\.js 26 or later.*start trunk serve again/ });
  command = "sudo apt-get install nodejs npm";
  await page.getByRole("tab", { name: "Code" }).click();
  await alert.getByText(command).waitFor();
  assert.equal(await button(page, "Run on the servers").count(), 0);
  command = "";
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("tab", { name: "Code" }).click();
  await alert.getByRole("link", { name: "nodejs.org" }).waitFor();
});

for (const [where, prepare] of [
  ["in a worker", undefined],
  ["without a worker", (fresh) => fresh.addInitScript(() => delete globalThis.Worker)],
]) {
  test(`the search loads after a failure of each file, ${where}`, { timeout: 120_000 }, async (t) => {
    const files = ["search/search.js", "simulator/simulator.js", "simulator/simulator_bg.wasm"];
    const { page, bring } = await without(t, files, { stored: ["tools", "panel"], prepare });
    await page.getByRole("tab", { name: "Rules" }).click();
    await button(page, "Search for a violation").click();
    for (const file of files) await bring(file);
    await page.getByText(/^No violation (yet )?in [1-9]/).waitFor({ timeout: 60_000 });
  });
}

test("the styles, the script for pictures and the text about the simulation load after a failure", async (t) => {
  const { page, refused, message, bring } = await without(t, ["later.css", "film.js", "model.md"], { rest: "#demo=leader-crash&at=800ms" });
  // The first attempt fails again.
  await button(message("Some styles are missing"), "Try again").click();
  await message("Some styles are missing").waitFor();
  refused.delete("later.css");
  await button(message("Some styles are missing"), "Try again").click();
  await page.waitForFunction(() => [...document.styleSheets].some((sheet) => sheet.href?.endsWith("later.css") && sheet.cssRules.length > 0));

  await button(page, "Share").click();
  await page.getByRole("combobox", { name: "Other formats" }).selectOption({ label: "servers at the end, as SVG" });
  await button(page, "Create a PNG").click();
  await bring("film.js");
  await page.getByRole("link", { name: "Save the PNG" }).waitFor();
  await page.keyboard.press("Escape");

  await button(page, /^Help/).click();
  await button(page, "What is simulated").click();
  await bring("model.md");
  await page.locator(".model h3").first().waitFor();
  assert.equal(await message("").count(), 0);
});

test("the tables of a language load after a failure, at the start and in the help", async (t) => {
  const tables = ["lang/zh-Hans.txt", "lang/zh-Hans.scenarios.txt"];
  const { page, refused, message, bring } = await without(t, tables, { rest: "?lang=zh" });
  for (const file of tables) await bring(file);
  await message("").waitFor({ state: "detached" });
  await button(page, /^帮助/).waitFor();

  await page.keyboard.press("?");
  await page.getByRole("combobox", { name: "语言" }).selectOption("en");
  refused.add(tables[0]);
  await page.getByRole("combobox", { name: "Language" }).selectOption("zh-Hans");
  await bring(tables[0], page.getByRole("dialog"));
  await page.getByRole("heading", { name: "图例与按键" }).waitFor();
});
