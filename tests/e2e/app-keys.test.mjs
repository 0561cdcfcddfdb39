// The table of keys: each key does something, and the keys of one character can be switched off.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, leader, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { restorer } from "./lib/reuse.mjs";

const openPage = pages({ before, after });

/** The names of the keys that the manual prints differently. */
const NAMES = {
  Space: " ",
  "→": "ArrowRight",
  "←": "ArrowLeft",
  "−": "-",
  "1 … 9": "1",
  "Ctrl Z": "Control+z",
  "Ctrl Y": "Control+y",
  "Page ↓": "PageDown",
  "Page ↑": "PageUp",
  Esc: "Escape",
};

/** The rows of docs/interface.md, which is made from the table of the page. */
const KEYS = readFileSync(new URL("../../docs/interface.md", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line.startsWith("| <kbd>"))
  .map((line) => {
    const [shown, does] = line.slice("| ".length, -" |".length).replace(/<\/?kbd>/g, "").split(" | ");
    return { name: NAMES[shown] ?? (shown.length === 1 ? shown.toLowerCase() : shown), does };
  });

/** S1 leads, and a request is on its way. */
const RUN = `#text=${encodeURIComponent("raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 2300ms write x=1\n")}&at=2.305s`;

/** Returns everything that a user can notice: the state of the run and the visible texts. */
const seen = async (page) => {
  const { events, ...run } = await state(page);
  // An announcement can come late, and would then pass for the answer to the next key.
  await page.evaluate(() => document.querySelector("[aria-live=polite]")?.setAttribute("aria-hidden", "true"));
  const parts = await page.evaluate(() => [
    document.fullscreenElement?.localName ?? "",
    [...document.documentElement.attributes].filter(({ name }) => name !== "data-url-behind").map(({ name, value }) => `${name}=${value}`).join(),
    document.activeElement?.id ?? "",
    // A path that was drawn once keeps an empty attribute.
    document.querySelector(".space-time")?.innerHTML.replaceAll(' d=""', "") ?? "",
  ]);
  return JSON.stringify([run, parts, await page.locator("body").ariaSnapshot()]);
};

const press = (key) => (page) => page.keyboard.press(key);
const all = (...acts) => async (page) => {
  for (const act of acts) await act(page);
};
const election = all(press("f"), async (page) => {
  await page.getByRole("dialog", { name: "Go to an event" }).waitFor();
  await page.keyboard.press("Escape");
});

/** The situation that a key needs: a server, a message, a cut link, an event, a presentation, an open dialog. */
const FIRST = {
  "[": election,
  "]": all(press("Home"), election),
  w: press("Home"),
  p: press("1"),
  t: press("2"),
  i: press("1"),
  d: press("m"),
  h: press("m"),
  u: press("m"),
  a: press("m"),
  e: all(press("1"), press("i")),
  "Control+z": press("c"),
  "Control+y": all(press("c"), press("Control+z")),
  v: press("z"),
  // The diagram shows the whole run until it is zoomed.
  j: all(press("z"), press("z")),
  k: all(press("z"), press("z"), press("j"), press("j")),
  End: press("Home"),
  Home: press("n"),
  Escape: all(press("1"), press("Enter")),
};

test("each key of the table does something", async (t) => {
  assert.ok(KEYS.length >= 48, `${KEYS.length} rows`);
  assert.ok(KEYS.every(({ name, does }) => name && does));
  const page = await openPage(t, { stored: ["tools", "diagram"], hash: RUN });
  const restore = await restorer(page, RUN, seen);
  for (const { name, does } of KEYS) {
    await t.test(`${name === " " ? "Space" : name}: ${does}`, async () => {
      await restore();
      await until(page, "a leader that stands still", (now) => leader(now) && !now.playing);
      await FIRST[name]?.(page);
      await frames(page);
      const before = await seen(page);
      await page.keyboard.press(name);
      await poll(`an answer to ${name}`, () => seen(page), (now) => now !== before);
    });
  }
});

test("keys of one character can be switched off, and the choice stays", async (t) => {
  const page = await openPage(t, { stored: ["tools"], hash: "#tools&at=1s" });
  await page.keyboard.press("?");
  const help = page.getByRole("dialog", { name: "Legend and keys" });
  await help.getByRole("checkbox", { name: "Single-key shortcuts" }).uncheck();
  await axe(page);
  await page.keyboard.press("Escape");
  await help.waitFor({ state: "detached" });
  const quiet = async () => {
    await page.locator("body").evaluate(() => document.activeElement.blur());
    const before = await until(page, "paused", (now) => !now.playing);
    for (const key of ["w", "c", "?", "/", "1", " ", "s", ";"]) await page.keyboard.press(key);
    const now = await state(page);
    assert.deepEqual([now.digest, now.playing], [before.digest, false]);
    assert.equal(await page.getByRole("dialog").count(), 0);
    await page.keyboard.press("ArrowLeft");
    await until(page, "keys with a name stay", ({ digest }) => digest !== before.digest);
  };
  await quiet();
  // The key names on the buttons disappear too.
  await button(page, /^S2 /).click();
  const crash = button(page, /^Crash/);
  await crash.waitFor();
  assert.equal(await crash.locator("kbd:visible").count(), 0);
  await page.keyboard.press("Escape");

  await page.reload();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await until(page, "a leader", leader);
  await quiet();

  // The way back needs no key of one character.
  await button(page, "Help: legend and keys").click();
  await page.getByRole("checkbox", { name: "Single-key shortcuts" }).check();
  await page.keyboard.press("Escape");
  const here = await state(page);
  await page.keyboard.press("w");
  await until(page, "keys are heard again", ({ digest }) => digest !== here.digest);
});

test("a key works before the browser has reported that a dialog is closed", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const closeAndPress = (key) =>
    page.evaluate((key) => {
      const dialog = document.querySelector("dialog");
      const focused = document.activeElement;
      const reported = new Promise((done) => dialog.addEventListener("close", () => setTimeout(done)));
      dialog.close();
      focused.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
      return reported;
    }, key);
  await page.keyboard.press("?");
  await page.getByRole("dialog", { name: "Legend and keys" }).waitFor();
  // The late report about the first dialog leaves the second one open.
  await closeAndPress("'");
  await page.locator("dialog[open] #kept-name:focus").waitFor();
  // A field of a closed dialog takes no text.
  await closeAndPress("Home");
  await until(page, "the start", ({ t }) => t === 0);
  assert.equal(await page.locator("dialog").count(), 0);
});

test("the key of a tool opens the side panel again after it was closed on this tool", async (t) => {
  const page = await openPage(t, { hash: RUN });
  for (const [key, name] of [["!", "Rules"], [":", "Text"], ["/", "Inspect"]]) {
    const tool = page.getByRole("tabpanel", { name });
    for (let turn = 0; turn < 2; turn += 1) {
      await page.keyboard.press(key);
      await tool.waitFor();
      await button(page, /^Tools$/).click();
      await tool.waitFor({ state: "detached" });
    }
  }
});
