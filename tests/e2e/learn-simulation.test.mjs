// The page about the simulation: what is simplified, what is checked, and ten thousand random runs.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { counts } from "./lib/play.mjs";

const openPage = pages({ before, after });

test("what is simplified and what was checked, and ten thousand histories again", async (t) => {
  const page = await openPage(t, { paused: true });
  await page.keyboard.press("?");
  await page.getByRole("button", { name: /What is simulated/ }).click();
  const dialog = page.getByRole("dialog", { name: /What is simulated/ });
  for (const name of ["Simplifications", "Which figures to trust", "What is implemented", "What is checked"]) {
    await dialog.getByRole("heading", { name }).waitFor();
  }
  await dialog.getByText(/raft-core \d+\.\d+\.\d+/).waitFor();
  await axe(page);
  const begin = dialog.getByRole("button", { name: "Check 10,000 random runs" });
  await begin.click();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await dialog.getByText(/^Cancelled/).waitFor();
  await begin.click();
  const end = dialog.getByText(/^No violation in [\d,]+ run/);
  await end.waitFor({ timeout: 120_000 });
  const said = await end.innerText();
  t.diagnostic(said);
  const { runs, events } = counts(said);
  assert.ok(runs >= 10_000 && events > runs, said);
});
