// Narrow windows: no control is hidden beyond the edge, and nothing scrolls sideways but text and tables.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { openLibrary } from "./lib/library.mjs";
import { button, openSettings, pause, until } from "./lib/play.mjs";
import { restorer } from "./lib/reuse.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const key = (name) => (page) => page.keyboard.press(name);
const dialog = (name) => (page) => page.keyboard.press(name).then(() => page.getByRole("dialog").waitFor());
const tab = (name) => (page) => page.getByRole("tab", { name, exact: true }).first().click();

/** Returns the text of the page without the last announcement. */
const visibleText = (page) =>
  page.evaluate(() => {
    document.querySelector("[aria-live=polite]").hidden = true;
    return document.body.innerText;
  });

const OPENED = {
  "the side panel": async () => {},
  "the calm screen": (page) => button(page, /^Tools$/).click(),
  "the event list": tab("Events"),
  "details of a server": async (page) => {
    await page.keyboard.press("1");
    await tab("Inspect")(page);
  },
  "details of a link": async (page) => {
    await page.keyboard.press(",");
    await tab("Inspect")(page);
  },
  "details of a client": async (page) => {
    await page.keyboard.press("0");
    await tab("Inspect")(page);
  },
  metrics: tab("Metrics"),
  "an answer": key("/"),
  "the rules": tab("Rules"),
  "the run as text": tab("Text"),
  "the menu of a server": async (page) => {
    await page.keyboard.press("1");
    await page.keyboard.press("Enter");
    await button(page.locator(".menu, .server-actions"), "More …").click();
    await button(page, "Links …").click();
  },
  "the settings": (page) => button(page, /^Settings$/).click(),
  "a new cluster": (page) => openSettings(page, "New cluster"),
  "the trials": (page) => openSettings(page, "Try this"),
  "parting the network": key("x"),
  "going to an event": dialog("f"),
  "the lens of a majority": key("q"),
  "the lens of what is known": key("b"),
  "the lens of what is safe": key("g"),
  "the share dialog": dialog("s"),
  "the library": openLibrary,
  "saved runs": dialog("'"),
  "the help": dialog("?"),
  comparing: dialog("r"),
};

const CRASH = "#demo=leader-crash&at=585ms";

test("nothing scrolls sideways at 320 px but text and tables", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel", "diagram"], viewport: { width: 320, height: 700 }, hash: CRASH });
  const restore = await restorer(page, CRASH, visibleText);
  for (const [name, open] of Object.entries(OPENED)) {
    await t.test(name, async () => {
      await restore();
      await until(page, "the run", (now) => now.t > 0 && now.servers.length > 0);
      await pause(page);
      await open(page);
      await frames(page);
      const found = await page.evaluate(() => {
        const controls = "button, a[href], input, select, textarea, [role=button], [role=tab], summary";
        const shown = (element) => element.getClientRects().length > 0;
        const scrolls = (element) =>
          ["auto", "scroll"].includes(getComputedStyle(element).overflowX) && element.scrollWidth > element.clientWidth + 1;
        const inner = [...document.querySelectorAll("body *")]
          .filter((element) => shown(element) && !element.matches("textarea, pre, table, .editor-box") && scrolls(element))
          .filter((element) => [...element.querySelectorAll(controls)].some((one) => shown(one) && !one.closest("table")))
          .map((element) => `${element.localName}.${element.className} scrolls`);
        const wide = document.documentElement.scrollWidth - innerWidth;
        return [...inner, ...(wide > 0 ? [`the page is ${wide} px too wide`] : [])];
      });
      assert.deepEqual([...found, ...(await screenFaults(page))], []);
    });
  }
});

test("no sideways scrolling at 320, 390 and 768 px", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel", "diagram"], viewport: { width: 320, height: 700 } });
  for (const width of [320, 390, 768]) {
    await page.setViewportSize({ width, height: 700 });
    await frames(page);
    const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(over <= 0, `${over} px too wide at ${width} px`);
  }
});
