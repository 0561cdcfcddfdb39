// Every state of the page passes the checks of axe, also on a phone and with forced colours.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, leader, pause, skipElection } from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const STATES = {
  "first visit": { act: async () => {} },
  "a leader": { options: { stored: ["tools", "panel", "diagram"] }, act: skipElection },
  "a crash": {
    options: { stored: ["tools"] },
    act: async (page) => {
      await skipElection(page);
      await button(page, /^Crash (the )?leader/).click();
    },
  },
  "a server chosen": {
    options: { stored: ["tools", "panel"] },
    act: async (page) => {
      await skipElection(page);
      await page.keyboard.press("2");
    },
  },
  "the share dialog": { options: { stored: ["tools"] }, isDialog: true, act: (page) => button(page, "Share").click() },
  // A dialog covers the page, so time is stopped before it opens.
  "the help": { isDialog: true, act: async (page) => (await pause(page), page.keyboard.press("?")) },
  "the map of the game": { options: { hash: "#play" }, isDialog: true, act: async () => {} },
  "a scenario half way": { options: { stored: ["panel", "diagram"], hash: "#demo=minority-leader-and-heal&at=500ms" }, act: async () => {} },
  "a bad link": { options: { hash: "#s1.!!!" }, act: (page) => page.getByRole("alert").waitFor() },
  embed: { options: { query: "?embed=1" }, act: async () => {} },
  "on a phone": { options: { stored: ["tools", "panel", "diagram"], viewport: { width: 390, height: 844 } }, act: async () => {} },
};

describe("axe is silent, light and dark", () => {
  for (const [name, { options, act, isDialog }] of Object.entries(STATES)) {
    test(name, async (t) => {
      const page = await openPage(t, options);
      await act(page);
      await pause(page);
      if (isDialog) await page.getByRole("dialog").waitFor();
      assert.deepEqual(await screenFaults(page), []);
      await axe(page);
      // The dark scheme changes only colours.
      await page.emulateMedia({ colorScheme: "dark" });
      await frames(page);
      await axe(page, { runOnly: ["color-contrast", "link-in-text-block"] });
    });
  }
});

test("forced colours and a phone by touch", async (t) => {
  const page = await openPage(t, {
    stored: ["tools"],
    touch: true,
    viewport: { width: 390, height: 844 },
    context: { forcedColors: "active", isMobile: true },
  });
  const at = await skipElection(page);
  await page.getByRole("button", { name: new RegExp(`^${leader(at).id} leader`) }).tap();
  await button(page, /^Crash/).waitFor();
});
