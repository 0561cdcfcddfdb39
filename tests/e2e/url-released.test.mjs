// Every released form of URL opens what it opened in its release. The table was recorded on the page of 0.1.3, and
// from `#home` on, on that of 0.1.4.
// The run of the home page is no promise: the rows that show it have the present one.
// `#logs=` has the same answers on the whiteboard, and a rule to write has the frame of an exercise.
// The bare link to a run with stops opens the viewer.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { eventually, place } from "./lib/place.mjs";

const openPage = pages({ before, after });

const ROWS = readFileSync(new URL("url-released.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n");

test("each released form of URL opens the same place at the same moment", { timeout: 900_000 }, async (t) => {
  // With reduced motion, no run plays by itself.
  // A release asks for the file of `#demo=nothing` before it knows the names of the scenarios.
  const page = await openPage(t, { reducedMotion: "reduce", allow: /404.*scenarios\/nothing\.json/ });
  await page.route("**/own.raft*", (route) => route.fulfill({ body: "raft 1\ntitle A file\nservers 3\n" }));
  for (const { url, ...expected } of ROWS.map((row) => JSON.parse(row))) {
    await t.test(url.slice(0, 70) || "no fragment", async () => {
      await page.goto("about:blank");
      await page.goto(openPage.server.url(url));
      await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
      assert.deepEqual(await eventually(() => place(page), expected), expected);
    });
  }
});
