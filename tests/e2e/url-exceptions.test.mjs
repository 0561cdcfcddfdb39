// The things that stay out of the URL: a very large run, server logs, class lists, programs, and all that an embed does.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { changed, NO_EMPTY_ENTRY } from "./lib/mistakes.mjs";
import { eventually, fragment, place, settled } from "./lib/place.mjs";
import { button, command, link } from "./lib/play.mjs";
import { expectEntries, run, write } from "./lib/program.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after }, { fresh: true });

/** Opens the URL of a page in another browser, which must show this heading and no run. */
async function lacksElsewhere(t, page, name) {
  const other = await openPage(t, { hash: await fragment(page) });
  await other.getByRole("heading", { name }).waitFor();
  assert.equal(await other.locator(".server").count(), 0);
  return other;
}

async function leaveAndReturn(page) {
  await link(page, "Raft Playground").click();
  await link(page, /^Learn/).waitFor();
  await page.goBack();
  await settled(page);
}

test("a run that is too large for a URL survives a reload, and says so elsewhere", async (t) => {
  const noise = (n) => createHash("sha512").update(String(n)).digest("hex");
  const notes = Array.from({ length: 300 }, (_, n) => `at ${n}ms note ${noise(n)}\n`);
  const page = await openPage(t, { stored: ["tools"] });
  await command(page, "load", { text: `raft 1\ntitle Large\nservers 3\n${notes.join("")}` });
  await command(page, "seek", { t: 600_000 });
  await button(page, "Crash leader").click();
  assert.match(await fragment(page), /^#large=\w{8}&at=600ms&in=tools$/);
  const shown = await place(page);
  await page.reload();
  await settled(page);
  assert.deepEqual(await eventually(() => place(page), shown), shown);
  await axe(await lacksElsewhere(t, page, "This run is too large for a link."));
});

test("neither pasted server logs nor the run from them enter the URL", async (t) => {
  const page = await openPage(t, { hash: "#server-logs" });
  await page.getByRole("dialog").getByText("A link never contains server logs.").waitFor();
  const lines = [
    "00.1 a1 became candidate at term 5",
    "00.2 a1 became leader at term 5",
    "02.1 b2 became candidate at term 6",
    "02.5 b2 became leader at term 6",
  ];
  await page.getByText("Or paste its text").click();
  await page
    .getByLabel("Or paste its text")
    .fill(lines.map((line) => `2024-05-02 10:00:${line.replace(" ", "00000 I | raft: ")}\n`).join(""));
  await button(page, /^Check$/).click();
  await button(page, "Try this in the simulator").waitFor();
  assert.equal(await fragment(page), "#server-logs");
  await button(page, "Try this in the simulator").click();
  await settled(page);
  await command(page, "pause");
  assert.match(await fragment(page), /^#recording=\w{8}&at=[\w.]+(&event=\d+)?$/);
  const shown = await place(page);
  await lacksElsewhere(t, page, "The log file is missing.");
  await leaveAndReturn(page);
  assert.deepEqual(await place(page), shown);
});

test("a class list does not enter the URL", async (t) => {
  const page = await openPage(t, { hash: "#grade" });
  const dialog = page.getByRole("dialog");
  await dialog.getByText("A link never contains a class list.").waitFor();
  await dialog.getByRole("combobox", { name: "Exercise" }).selectOption({ label: "Exercise: a split vote" });
  const buffer = Buffer.from("name,link\nStudent 1,#demo=even-votes\n");
  await dialog.getByLabel("Class list, or files").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
  await dialog.getByRole("table").getByText("Student 1").first().waitFor();
  assert.equal(await fragment(page), "#grade");
});

test("the run of a program needs the program, which only its own tab has", { timeout: 180_000 }, async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await write(page, changed(NO_EMPTY_ENTRY));
  await run(page);
  await expectEntries(page, 0, "the program");
  assert.match(await fragment(page), /^#s2\.[\w-]{1,200}&at=[\w.]+&in=tools&program=missing$/);
  const other = await lacksElsewhere(t, page, "The program is missing.");
  await link(other, "Run its scenario with the built-in Raft").click();
  await expectEntries(other, 1, "the built-in Raft");
  await leaveAndReturn(page);
  await expectEntries(page, 0, "the program after Back");
});

for (const query of ["?embed=1", ""]) {
  test(`${query ? "an embed" : "the whole page in an iframe"} adds nothing to its host's history`, async (t) => {
    const url = openPage.server.url(`${query}#lesson=copies&stop=2`);
    const host = await serveHost(url, { sandbox: "allow-scripts allow-same-origin", width: 1000, height: 700 });
    t.after(host.close);
    const page = await openPage(t, { url: host.url, wait: null });
    const history = () => page.evaluate(() => [window.history.length, location.href]);
    const before = await history();
    const frame = page.frameLocator("iframe");
    await frame.locator("#lesson .story-back").click();
    await frame.locator("#lesson .story-back").click();
    await frame.getByRole("region", { name: /^Chapter 1 of/ }).waitFor();
    assert.deepEqual(await history(), before);
    if (query) assert.equal(page.frames()[1].url(), url);
  });
}
