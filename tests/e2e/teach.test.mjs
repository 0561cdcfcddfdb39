// The page for instructors: each task delivers at the first press, and slides come as a presentation, pictures and PDF.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { crc32 } from "node:zlib";

import JSZip from "jszip";

import { axe, pages } from "./lib/browser.mjs";
import { button, openLink, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const FIGURE_8 = "Figure 8: an old entry on a majority is not yet committed";
const QUESTION = "Entry 2 is on three of five servers now. Is it committed?";

const task = (page, name) => page.getByRole("region", { name, exact: true });

async function teach(t, options = {}) {
  const page = await openPage(t, { layout: "start", ...options });
  await button(page, /^Teach/).click();
  await task(page, "Slides").waitFor();
  return page;
}

const chooseSlides = (page, label) => page.getByRole("combobox", { name: "Subject of the slides" }).selectOption({ label });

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
  for (const name of ["Slides", "A figure for my page", "Homework", "An exam"]) {
    const { y, height } = await task(page, name).boundingBox();
    assert.ok(y + height <= 800, name);
  }
  const place = Number((await page.getByText(/^Slide \d+ of \d{3}$/).textContent()).split(" ")[1]);
  await button(page, "Next slide").click();
  await page.getByText(`Slide ${place + 1} of`).waitFor();
  await axe(page);

  await page.getByRole("combobox", { name: "Run of the figure" }).selectOption({ label: FIGURE_8 });
  assert.match(await copied("Copy the HTML"), /^<iframe src=".*view=rows.*#demo=figure-8"/);

  const levels = page.getByRole("textbox", { name: "Levels", exact: true });
  await levels.fill("3-40");
  await task(page, "Homework").getByRole("alert").getByText('"3-40" names no levels').waitFor();
  await levels.fill("3-4, 7");
  const homework = await copied("Copy the task");
  assert.deepEqual(homework.match(/#.*/g), ["#level=3", "#level=4", "#level=7", "#play"]);
  assert.match(homework, /^4\. Two votes: http/m);
  await button(page, "Check the solutions of a class …").click();
  await page.getByRole("combobox", { name: "Exercise" }).selectOption("Levels of the game");
  assert.equal(await page.getByRole("textbox", { name: "Numbers of the levels" }).inputValue(), "3-4, 7");
});

test("a presentation has editable texts, the answer in the notes, and a link to each moment", async (t) => {
  const page = await teach(t);
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await chooseSlides(page, FIGURE_8);
  const count = Number((await page.getByText(/^Slide 1 of/).textContent()).split(" ").pop());
  const { name, zip } = await saved(page, "Save for PowerPoint");
  assert.ok(asked.some((url) => url.endsWith("slides.js")), "the library loads on demand");
  assert.deepEqual([name, zip.file(/slides\/slide\d+\.xml$/).length], ["raft-figure-8.pptx", count]);
  const read = (path) => zip.file(`ppt/${path}`).async("string");
  const slide = await read("slides/slide6.xml");
  assert.ok(slide.includes(`<a:t>${QUESTION}</a:t>`) && slide.includes('type="title"') && !slide.includes("The answer"));
  assert.match(slide, /descr="S1, leader, term 4/);
  assert.match(await read("notesSlides/notesSlide6.xml"), /The answer is: No\. Its term is 2/);
  const [link] = /#demo=figure-8&amp;event=\d+/.exec(await read("slides/_rels/slide6.xml.rels"));
  await page.keyboard.press("Escape");
  await openLink(page, link.replace("&amp;", "&"));
  await page.getByText(QUESTION).first().waitFor();
});

test("each numbered picture of a chapter opens its stop when it is dropped on the page", async (t) => {
  const page = await teach(t);
  await chooseSlides(page, "Chapter 1 of 12 · One server");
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
  assert.deepEqual(pdf.match(/\/MediaBox \[.*?\]/g), Array(3).fill("/MediaBox [0 0 960 540]"));
  assert.equal(pdf.match(/\/URI \(http.*?event=\d+\)/g).length, 3);
  await page.keyboard.press("Escape");
  await page.locator(".printed-slides").waitFor({ state: "detached" });
  assert.equal((await state(page)).t, 150_000);
});
