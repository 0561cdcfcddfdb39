// The page for instructors: each task delivers at the first press, and slides come as a presentation, pictures and PDF.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { after, before, test } from "node:test";
import { crc32 } from "node:zlib";

import JSZip from "jszip";

import { axe, pages } from "./lib/browser.mjs";
import { button, openLink, raftlab, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const FIGURE_8 = "Figure 8: an old entry on a majority is not yet committed";
const QUESTION = "Entry 2 is on three of five servers now. Is it committed?";

const task = (page, name) => page.getByRole("region", { name, exact: true });

async function teach(t, options = {}) {
  const page = await openPage(t, { paused: true, ...options });
  await page.getByRole("link", { name: /^Teach/ }).click();
  await task(page, "Slides").waitFor();
  return page;
}

const chooseSlides = (page, label) => page.getByRole("combobox", { name: "Slide topic" }).selectOption({ label });

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download", { timeout: 120_000 }), button(page, name).click()]);
  return { name: file.suggestedFilename(), zip: await JSZip.loadAsync(readFileSync(await file.path())) };
}

const drop = (page, name, bytes) =>
  page.evaluate(([name, bytes]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0))], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, bytes.toString("base64")]);

test("the four tasks stand on one screen with their previews, and two of them copy their result", async (t) => {
  const page = await teach(t);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const copied = async (name) => {
    await button(page, name).click();
    await button(page, name).waitFor({ state: "detached" });
    return page.evaluate(() => navigator.clipboard.readText());
  };
  for (const name of ["Slides", "An embed for my page", "Homework", "An exam"]) {
    const { y, height } = await task(page, name).boundingBox();
    assert.ok(y + height <= 800, name);
  }
  const place = Number((await page.getByText(/^Slide \d+ of \d{3}$/).textContent()).split(" ")[1]);
  await button(page, "Next slide").click();
  await page.getByText(`Slide ${place + 1} of`).waitFor();
  await axe(page);

  await page.getByRole("combobox", { name: "Run to embed" }).selectOption({ label: FIGURE_8 });
  const [, run] = /^<iframe src=".*view=rows.*(#s2\.[^"]+)"/.exec(await copied("Copy the HTML"));
  assert.match(raftlab("format", run), /stop \(d\)/);

  const levels = page.getByRole("textbox", { name: "Levels", exact: true });
  await levels.fill("3-40");
  await task(page, "Homework").getByRole("alert").getByText('"3-40" names no levels').waitFor();
  await levels.fill("3-4, 7");
  const homework = await copied("Copy the task");
  assert.deepEqual(homework.match(/#.*/g), ["#level=3", "#level=4", "#level=7", "#play"]);
  assert.match(homework, /^4\. Two votes: http/m);
  await button(page, "Grade solutions …").click();
  assert.equal(await page.getByRole("textbox", { name: "Level numbers" }).inputValue(), "3-4, 7");
  await page.waitForURL(/grade$/);
  await page.reload();
  assert.equal(await page.getByRole("textbox", { name: "Level numbers" }).inputValue(), "3-4, 7");
});

test("the suggested levels are assigned by copying the task, and a look at them assigns nothing", async (t) => {
  const page = await teach(t);
  const assigned = () => page.evaluate(() => Object.entries(localStorage).find(([key]) => key.endsWith("homework"))?.[1]);
  await task(page, "Homework").waitFor();
  assert.equal(await assigned(), undefined);
  await button(page, "Copy the task").click();
  assert.equal(await assigned(), "1-6");
});

test("a presentation has editable texts, the answer in the notes, and a link to each moment", async (t) => {
  const page = await teach(t);
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await chooseSlides(page, FIGURE_8);
  const count = Number((await page.getByText(/^Slide 1 of/).textContent()).split(" ").pop());
  const { name, zip } = await saved(page, "Save for PowerPoint");
  assert.ok(asked.some((url) => url.endsWith("slides.js")), "the library loads on demand");
  assert.deepEqual([name, zip.file(/slides\/slide\d+\.xml$/).length], ["figure-8-an-old-entry-on-a-majority-is-not-yet-committed.pptx", count]);
  const read = (path) => zip.file(`ppt/${path}`).async("string");
  for (const [place, panel] of [..."abcde"].entries()) assert.ok((await read(`slides/slide${place + 1}.xml`)).includes(`<a:t>(${panel}) `), panel);
  const slide = await read("slides/slide3.xml");
  assert.ok(slide.includes(`<a:t>${QUESTION}`) && slide.includes('type="title"') && !slide.includes("The answer"));
  assert.match(slide, /descr="S1, leader, term 4/);
  assert.match(await read("notesSlides/notesSlide3.xml"), /The answer is: No\.[^]*The entry is from term 2/);
  const [link] = /#s2\.[^&]+&amp;event=\d+/.exec(await read("slides/_rels/slide3.xml.rels"));
  await page.keyboard.press("Escape");
  await openLink(page, link.replace("&amp;", "&"));
  await page.getByText(QUESTION).first().waitFor();
});

test("each part that a presentation declares or refers to exists", async (t) => {
  const page = await teach(t);
  await chooseSlides(page, FIGURE_8);
  const { zip } = await saved(page, "Save for PowerPoint");
  const types = await zip.file("[Content_Types].xml").async("string");
  const parts = [...types.matchAll(/PartName="([^"]+)"/g)].map(([, part]) => part);
  assert.ok(parts.includes("/ppt/slideMasters/slideMaster1.xml") && parts.includes("/ppt/slides/slide5.xml"));
  for (const file of zip.file(/\.rels$/)) {
    for (const [element, target] of (await file.async("string")).matchAll(/<Relationship [^>]*Target="([^"]+)"[^>]*>/g)) {
      if (!element.includes('TargetMode="External"')) parts.push(posix.resolve("/", file.name, "../..", target));
    }
  }
  assert.deepEqual(parts.filter((part) => !zip.file(part.slice(1))), []);
});

test("each numbered picture of a chapter opens its stop when it is dropped on the page", async (t) => {
  const page = await teach(t);
  await chooseSlides(page, "Chapter 1 of 21 · One server");
  const { zip } = await saved(page, "Save as pictures");
  const png = await zip.file("002.png").async("nodebuffer");
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1920, 1080]);
  const end = 41 + png.readUInt32BE(33);
  assert.equal(png.readUInt32BE(end), crc32(png.subarray(37, end)), "strict readers check the sum of the link's chunk");
  for (const [name, stop] of [["002.png", 2], ["003.svg", 3]]) {
    await drop(page, name, await zip.file(name).async("nodebuffer"));
    await page.getByRole("img", { name: new RegExp(`^Stop ${stop} of`) }).waitFor();
  }
  await drop(page, "photo.png", png.subarray(0, 33));
  await page.getByRole("paragraph").getByText("The picture contains no link.").waitFor();
});

test("the share dialog has the slides of the reader's own run, and they print one on each sheet", async (t) => {
  const text = "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms crash S1\nat 150ms restart S1";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=150ms` });
  await until(page, "the moment", (now) => now.t === 150_000);
  await page.evaluate(() => void (window.print = () => (document.body.dataset.printed = "")));
  await button(page, "Share").click();
  await button(page, /^Slides/).click();
  await button(page, "Next slide").click();
  await page.getByRole("img", { name: "S1 crashes." }).waitFor();
  await button(page, "Print as PDF").click();
  await page.locator("body[data-printed]").waitFor();
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  // The story ends after the election that the crash causes.
  assert.deepEqual(pdf.match(/\/MediaBox \[.*?\]/g), Array(5).fill("/MediaBox [0 0 960 540]"));
  assert.equal(pdf.match(/\/URI \(http.*?event=\d+\)/g).length, 5);
  await page.keyboard.press("Escape");
  await page.locator(".printed-slides").waitFor({ state: "detached" });
  assert.equal((await state(page)).t, 150_000);
});

test("a whole question is pasted at once, and a refused one leaves no answer", async (t) => {
  const page = await teach(t);
  await button(page, "Paste my question …").click();
  await page.locator("#logs-paste:focus").waitFor();
  const question = "Question 2\nS1 led term 2.\nLog index 1 2\nS1 1 2\nS2 1 2\nS3 1\n(a) Who can <b>win</b>?";
  await page.keyboard.insertText(question);
  await button(page, "Read these logs").click();
  await page.getByText(/If so, write "leader" for S1\./).waitFor();
  assert.deepEqual(await page.locator(".unread-lines li").allInnerTexts(), ["Question 2", "S1 led term 2.", "(a) Who can <b>win</b>?"]);
  assert.match(await page.locator("#logs-link").inputValue(), /#logs=1\.2_1\.2_1$/);

  await page.locator("#logs-paste").fill(question.replace("S3 1", "S3 1 x"));
  await button(page, "Read these logs").click();
  await page.getByRole("alert").filter({ hasText: /log 3: "x" is not a term/i }).waitFor();
  assert.match(await page.locator("#logs-link").inputValue(), /#logs=1\.2_1\.2_1$/, "the board is kept");
  assert.equal(await page.locator(".unread-lines").count(), 0);
  await axe(page);
});

test("a browser without the exam asks for its link, and then grades the waiting answers", async (t) => {
  const page = await teach(t);
  await button(page, "Grade the answers …").click();
  const other = raftlab("exam", "--edition=2", "--seed=5", "--class=1", "--url=https://example.org/").match(/https:\S+/)[0];
  const buffer = Buffer.from(`name,link\nAda,https://example.org/#sheet=mixed.easy.4.1.B0AA.44edaea0\nBen,${other}\n`);
  await page.getByLabel("Class list, or files").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
  await page.getByText(/^The page needs your exam/).waitFor();
  assert.equal(await page.getByRole("dialog").getByRole("table").count(), 0);
  for (const [link, result] of [["4711", /"4711" is no exam/], ["#exam=mixed.easy.4.1", /^No link belongs/], ["https://example.org/#exam=mixed.easy.4.4711", /^1 of 4 right/]]) {
    await page.getByLabel("Your link to the exam").fill(link);
    await button(page, "Grade with this exam").click();
    await page.getByText(result).waitFor();
  }
  await page.getByRole("row", { name: /^Ben ✕ another exam/ }).waitFor();
});

test("on a phone, a list has the width of its task, and the map of a homework says where its link will be", async (t) => {
  const page = await teach(t);
  await page.setViewportSize({ width: 390, height: 800 });
  const [list, offer] = await Promise.all(["select", ".offer"].map((part) => task(page, "An embed for my page").locator(part).boundingBox()));
  assert.equal(list.width, offer.width);
  await button(page, "Choose an exercise …").click();
  await page.getByRole("link", { name: "Exercise: a split vote" }).waitFor();
  await page.goto(openPage.server.url("#play"));
  await page.getByText("The “Link with all your solutions” appears here after your first win.").waitFor();
});
