// Links that reach a student: the notice on a local address, the public URL, chapters and titles.
// The public URLs here are only compared, and never opened.

import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";

import { axe, pages } from "./lib/browser.mjs";
import { button, command, openLink, raftlab, state } from "./lib/play.mjs";
import { DIST, serveHost, serveSite } from "./lib/server.mjs";
import { chooseForm, embedCode, shownPicture } from "./lib/share.mjs";
import { keepStop } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const PUBLIC = "https://course.example/raft/";
const WARNING = /only on your computer/;

const notice = (page) => page.locator(".link-notice");
const value = (page, id) => page.locator(`#${id}`).inputValue();

async function enterUrl(page, url) {
  const field = page.getByRole("textbox", { name: "Public URL" });
  if (!(await field.isVisible())) await button(page, /^(Enter a public|Change the) URL$/).click();
  await field.fill(url);
  await field.press("Enter");
}

/** Checks that handouts come with the warning, and follow the public URL while they are open. Then removes the URL. */
async function checkHandouts(page, ...handouts) {
  await notice(page).getByText(WARNING).waitFor();
  await enterUrl(page, PUBLIC);
  await notice(page).getByText(`Links start with ${PUBLIC}`).waitFor();
  for (const read of handouts) {
    const text = await (typeof read === "string" ? value(page, read) : read());
    assert.ok(text.includes(PUBLIC) && !text.includes(openPage.server.origin), `${read}: ${text.slice(0, 300)}`);
  }
  await button(page, "Change the URL").click();
  await button(notice(page), "Remove").click();
  await notice(page).getByText(WARNING).waitFor();
}

async function download(page, control) {
  // The file for grading follows the links of a class.
  const isHandout = (file) => file.suggestedFilename() !== "raft-exam-private.txt";
  const [file] = await Promise.all([page.waitForEvent("download", isHandout), control.click()]);
  return file;
}

async function closeDialog(page) {
  await button(page.locator("dialog"), /^Close$/).click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

async function slideLinks(page) {
  await page.evaluate(() => {
    window.print = () => {};
  });
  await button(page, /^Print/).click();
  const links = page.locator(".printed-slides a");
  await links.first().waitFor({ state: "attached" });
  return links.evaluateAll((all) => all.map((link) => link.href).join(" "));
}

test("each kind of handout warns on a local address, and uses the public URL", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash" });
  await chooseForm(page, "Picture");
  await button(page, "QR code").click();
  const qrCode = () => page.locator(".qr path").getAttribute("d");
  const localCode = await qrCode();
  await checkHandouts(
    page,
    "share-link",
    "share-embed",
    () => shownPicture(page),
    () => embedCode(page, "Iframe"),
    async () => {
      assert.notEqual(await qrCode(), localCode);
      await chooseForm(page, "Component");
      await page.getByRole("checkbox", { name: "For a reveal.js slide" }).check();
      const code = await embedCode(page, "Component");
      assert.match(
        code,
        / slide="1" clicker="1" same-origin="1" .*>Leader crash<\/a><noscript><img src="\S+\/s\/leader-crash\.png"/,
      );
      return code;
    },
  );
  assert.equal(await qrCode(), localCode);
  await chooseForm(page, "Slides");
  await checkHandouts(page, () => slideLinks(page));
  await closeDialog(page);

  await openLink(page, "#teach");
  await page.getByRole("combobox", { name: "Slide topic" }).selectOption("first-election");
  await checkHandouts(page, "teach-figure", "teach-homework", () => slideLinks(page));
  await button(page, "Make exam questions …").click();
  await page.getByText("Assign as homework").click();
  const saved = async (name) => readFileSync(await (await download(page, button(page, name))).path(), "utf8");
  const files = ["Save the key", "Save as Moodle XML", "Save a link for each student"];
  await checkHandouts(page, "exam-link", ...files.map((name) => () => saved(name)));
  await openLink(page, /#sheet[^\s",]+/.exec(await saved("Save a link for each student"))[0]);
  await page.locator("#sheet-link").waitFor();
  await checkHandouts(page, "sheet-link");

  await openLink(page, "#demo=even-votes&in=tools");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Copy the link for students").click();
  await checkHandouts(page, async () => {
    await button(page, "Copy the link for students").click();
    await button(page, "Copied").waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  });

  await openLink(page, "#level=1");
  await page.locator(".goal.task").waitFor({ state: "detached" });
  await button(page, "Share").click();
  await checkHandouts(page, "share-link", "share-embed");

  await openLink(page, "#logs=1_2_1");
  await page.locator("#logs-link").waitFor();
  await checkHandouts(page, "logs-link");
});

test("only the user sets the public URL, and only to an http or https URL", async (t) => {
  const other = "https://other.example/";
  const query = `?public-url=${other}&url=${other}&address=${other}`;
  const page = await openPage(t, { query, hash: `#demo=leader-crash&public-url=${other}` });
  assert.equal((await command(page, "public-url", { url: other })).ok, false);
  await button(page, "Share").click();
  for (const [url, reason] of [
    ["javascript:alert(1)", "not an http or https URL"],
    ["file:///raft/", "not an http or https URL"],
    ["course.example/raft", "not an http or https URL"],
    ["http://LOCALHOST/", "also opens only on your computer"],
    ["https://me:secret@course.example/", "without a user name"],
  ]) {
    await enterUrl(page, url);
    await notice(page).getByRole("alert").filter({ hasText: url }).filter({ hasText: reason }).waitFor();
    assert.ok((await value(page, "share-link")).startsWith(openPage.server.url("#")), url);
  }
  await axe(page);
  await enterUrl(page, " https://course.example/raft#demo=terms ");
  await page.reload();
  await page.locator("html[data-boot=ready]").waitFor({ state: "attached" });
  await button(page, "Share").click();
  assert.ok((await value(page, "share-link")).startsWith(`${PUBLIC}#s2.`));

  const sandbox = "allow-scripts allow-same-origin";
  const host = await serveHost(openPage.server.url(`${query}#demo=leader-crash`), {
    sandbox,
    width: 1100,
    height: 700,
  });
  t.after(host.close);
  const framed = (await openPage(t, { url: host.url, wait: null, allow: /autofocus/ })).frameLocator("iframe");
  await button(framed, "Share").click();
  await notice(framed).getByText(WARNING).waitFor();
  assert.ok((await value(framed, "share-link")).startsWith(openPage.server.url("#")));
  assert.equal(await button(framed, "Enter a public URL").count(), 0);
});

test("the link, the iframe and the file of a chapter open the chapter", async (t) => {
  const page = await openPage(t, { hash: "#lesson=one-vote&stop=2" });
  const iframe = await embedCode(page, "Iframe");
  assert.equal(await value(page, "share-link"), openPage.server.url("#lesson=one-vote&stop=1"));
  await button(page, /^This moment/).click();
  assert.equal(await value(page, "share-link"), openPage.server.url("#lesson=one-vote&stop=2"));
  const site = await serveSite({ "/": `<!doctype html><title>Notes</title>${iframe}` });
  t.after(site.close);
  const notes = await openPage(t, { url: site.url(), wait: null });
  const heading = /Chapter \d+ of \d+ · One vote/;
  await notes.frameLocator("iframe").getByText(heading).first().waitFor();

  const skip = !existsSync(join(DIST, "raft-playground.html")) && "needs a release";
  await t.test("the file", { skip }, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "chapter-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const file = await download(page, button(page, "Save as one HTML file"));
    assert.equal(file.suggestedFilename(), "one-vote.html");
    await file.saveAs(join(folder, "one-vote.html"));
    const url = pathToFileURL(join(folder, "one-vote.html")).href;
    const student = await openPage(t, { url, context: { offline: true } });
    await student.getByText(heading).first().waitFor();
    assert.equal(new URL(student.url()).hash, "#lesson=one-vote&stop=2");
  });
});

test("a captioned sandbox run gets a title, which its link, embed and files carry", async (t) => {
  const page = await openPage(t, { hash: "#sandbox&at=500ms" });
  await keepStop(page, "A leader.");
  await button(page, "Share").click();
  const { t: time, digest } = await state(page);
  await page.locator("#share-link").waitFor();
  await chooseForm(page, "Picture");
  const title = page.getByRole("textbox", { name: "Title", exact: true });
  await title.fill("x".repeat(999));
  await title.press("Enter");
  await page.getByRole("alert").getByText("has 999 characters").waitFor();
  await title.fill("Week 3: votes");
  await title.press("Enter");
  assert.match(raftlab("text", await value(page, "share-link")), /^title Week 3: votes$.*stop A leader\./ms);
  const picture = await download(page, page.getByRole("link", { name: "Save the SVG" }));
  assert.equal(picture.suggestedFilename(), "week-3-votes.svg");
  assert.match(await embedCode(page, "Iframe"), / title="Week 3: votes" /);
  const now = await state(page);
  assert.deepEqual([now.t, now.digest], [time, digest]);

  await title.fill("Week 4");
  await title.press("Escape");
  await button(page, /^Share$/).click();
  await button(page, "Save in this browser").click();
  await page.getByRole("dialog", { name: "Saved work" }).getByText("Week 4").first().waitFor();
});
