// Real stories are drawn on the whiteboard without the Text tab, and their links open them again.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { raftlab, state } from "./lib/play.mjs";
import { STORIES } from "./lib/stories.mjs";
import { says } from "./lib/viewer.mjs";
import { Author } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });
const PHONE = { touch: true, viewport: { width: 390, height: 844 } };

for (const [name, { draw, ends, hand = "mouse" }] of Object.entries(STORIES)) {
  test(`${name}: drawn by ${hand}, and read from its link`, async (t) => {
    const page = await openPage(t, { hash: "#board", ...(hand === "touch" && PHONE) });
    const author = new Author(page, hand);
    await draw(author);
    t.diagnostic(`${author.presses} presses`);
    const drawn = await state(page);
    ends(drawn);
    await author.press("Share");
    const link = await page.locator("#share-link").inputValue();
    const text = await page.getByRole("textbox", { name: "The same as text" }).inputValue();

    await page.goto("about:blank");
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(link);
    for (const [number, caption] of author.captions.entries()) {
      if (number > 0) await author.press("Next →");
      await says(page, caption);
    }
    assert.equal((await state(page)).digest, drawn.digest);

    const folder = mkdtempSync(join(tmpdir(), "story-"));
    t.after(() => rmSync(folder, { recursive: true }));
    writeFileSync(
      join(folder, "story.raft"),
      text + drawn.violations.map((name) => `expect violated ${name}\n`).join(""),
    );
    raftlab("check", join(folder, "story.raft"));
  });
}
