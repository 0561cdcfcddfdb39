// Phones and tablets: crowded headers, the first screen, and what iOS needs of a field.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { measure } from "./lib/picture.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, openSettings, skipElection } from "./lib/play.mjs";
import { loadAnew, typeOver } from "./lib/reuse.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";
import { turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const PHONE = { viewport: { width: 390, height: 664 }, touch: true, reducedMotion: "reduce" };

/** Common widths, and those just above a breakpoint, where a header is fullest. */
const WIDTHS = [320, 360, 390, 480, 600, 700, 760, 820, 900, 1100, 1200, 1500];

async function faultsAtAllWidths(page) {
  const faults = [];
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: width === 820 ? 1180 : 844 });
    faults.push(...(await screenFaults(page)).map((fault) => `${width} px: ${fault}`));
  }
  return faults;
}

test("the header has room for a changed story with a long title", async (t) => {
  const page = await openPage(t, { ...PHONE, hash: "#demo=figure-8" });
  await page.locator("#story-next").press("w");
  await button(page, "Tools").waitFor();
  assert.deepEqual(await faultsAtAllWidths(page), [], "with the way back");
  await button(page, "Share").click();
  const link = await page.locator("#share-link").inputValue();
  await loadAnew(page, openPage.server.url(link.slice(link.indexOf("#"))));
  await button(page, "Make a story").waitFor();
  assert.deepEqual(await faultsAtAllWidths(page), [], "from its link");
});

test("the header of the whiteboard has room for the way back to a chapter", async (t) => {
  // Only a wide header has the way to the sandbox.
  const page = await openPage(t, { ...PHONE, viewport: { width: 1180, height: 820 }, hash: "#lesson=who-may-lead" });
  await button(page, "Experiment from here").click();
  await turn(page, true);
  await button(page, /^Stop 4/).click();
  assert.deepEqual(await faultsAtAllWidths(page), []);
});

test("the home page shows Write in a phone's browser without scrolling", async (t) => {
  const page = await openPage(t, PHONE);
  await skipElection(page);
  await button(page, /^Write/).waitFor();
  await command(page, "pause");
  assert.deepEqual(await screenFaults(page, { inView: ".server .face, .says, .transport button" }), []);
  assert.deepEqual((await measure(page, 11)).faults, []);
});

test("no text field has type under 16 px, at which iOS zooms in", async (t) => {
  const page = await openPage(t, PHONE);
  const fields = page.locator("textarea, input:not([type=range], [type=checkbox], [type=radio], [type=file])");
  const small = (all) =>
    all.filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16).map((field) => field.outerHTML);
  for (const go of [
    () => typeOver(page, "#board=figure-7"),
    () => typeOver(page, "#sandbox").then(() => openSettings(page)),
    () => button(page, "Make a story").click(),
    () => button(page, "Share").click(),
    () => typeOver(page, "#exam=2.mixed.hard.8.7"),
  ]) {
    await go();
    await settled(page);
    await fields.filter({ visible: true }).first().waitFor();
    assert.deepEqual(await fields.evaluateAll(small), []);
    assert.deepEqual(await screenFaults(page), []);
  }
});

test("the editors accept any file, because iOS greys out endings that it does not know", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], reducedMotion: "reduce" });
  for (const name of ["Text", "Code"]) {
    await page.getByRole("tab", { name }).click();
    const field = page.getByRole("tabpanel", { name }).locator("input[type=file]");
    assert.equal(await field.getAttribute("accept"), null, name);
  }
});
