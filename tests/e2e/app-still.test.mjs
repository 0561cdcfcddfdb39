// The still of the home page, which a release shows until its first chunk has arrived.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { holdModule } from "./lib/held-module.mjs";
import { button, paste } from "./lib/play.mjs";
import { DRAFT } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

/** Opens the page without its first chunk, which comes with `arrive`. */
async function openStill(t, options = {}) {
  const { prepare, arrive } = holdModule();
  const page = await openPage(t, { wait: "#boot", prepare, ...options });
  return { page, arrive: () => arrive(page) };
}

const searchField = (page) => page.getByRole("search").getByRole("combobox");

describe("the still", { skip: DRAFT }, () => {
  for (const viewport of [
    { width: 1280, height: 800 },
    { width: 390, height: 844 },
  ]) {
    test(`says that the page is loading, and has its layout at ${viewport.width} px`, async (t) => {
      const { page, arrive } = await openStill(t, { viewport });
      const parts = ["#server-1 .face", ".deed-button", ".way-on:last-child"];
      const box = async (part) => Object.values(await page.locator(part).boundingBox()).map(Math.round);
      await page.getByRole("status").filter({ hasText: "Loading" }).waitFor();
      await axe(page);
      const ofStill = await Promise.all(parts.map(box));
      await arrive();
      assert.deepEqual(await Promise.all(parts.map(box)), ofStill);
      assert.equal(await page.locator(".boot-still").count(), 0);
    });
  }

  const pasteLog = async (page) => {
    await searchField(page).focus();
    await paste(page, "S1 became follower at term 5\nS1 became leader at term 6");
  };
  const inputs = {
    "a click on the main button": [
      (page) => button(page, "Write x=2").dblclick({ force: true }),
      ".picture:has-text('x=2')",
    ],
    "a click on a server": [(page) => page.locator("#server-2").click(), ".inspect-card[aria-label=S2]"],
    "the Enter key on an entry": [(page) => page.locator(".way-on").first().press("Enter"), "#lesson-name"],
    "a typed question": [(page) => searchField(page).fill("split vote"), "[role=search]:focus-within [role=option]"],
    "a pasted log": [pasteLog, "[role=option]:has-text('Check this log for violations')"],
  };
  for (const [name, [act, shown]] of Object.entries(inputs)) {
    test(`hands ${name} over to the page`, async (t) => {
      const { page, arrive } = await openStill(t);
      await act(page);
      await arrive();
      await page.locator(shown).first().waitFor();
    });
  }

  test("does not stand in for a link, an embed or another language", async (t) => {
    for (const options of [{ hash: "#lesson=one-vote" }, { query: "?embed=1" }, { query: "?lang=zh" }]) {
      const { page } = await openStill(t, options);
      await page.locator(".boot-progress").waitFor();
      assert.equal(await page.locator(".boot-still").count(), 0);
    }
  });
});
