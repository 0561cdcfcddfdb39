// Exam questions: from the instructor's choice to the files, a student's answers, and the table of the class.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, raftlab } from "./lib/play.mjs";

const openPage = pages({ before, after });

const EXAM = "#exam=mixed.hard.8.7";
const exam = (...more) => raftlab("exam", "--level=hard", "--questions=8", "--seed=7", `--url=${openPage.server.url()}`, ...more);
const questions = (...more) => JSON.parse(exam("--json", ...more)).questions;

async function saved(page, name) {
  const download = page.waitForEvent("download");
  await button(page, name).click();
  return readFileSync(await (await download).path(), "utf8");
}

async function type(page, name, text) {
  await page.getByRole("dialog").getByRole("textbox", { name, exact: true }).fill(text);
  await page.keyboard.press("Tab");
}

test("an instructor saves the same files as the command line writes, and plays a proof", async (t) => {
  const page = await openPage(t, { layout: "start" });
  await button(page, /^Teach/).click();
  await button(page, "Make exam questions …").click();
  await type(page, "Questions", "500");
  await page.getByText("Questions: “500” is not a whole number from 1 to 100.").waitFor();
  await type(page, "Questions", "8");
  await type(page, "Seed", "7");
  await page.getByRole("combobox", { name: "Level" }).selectOption("hard");
  await axe(page);
  for (const [name, option] of [
    ["Save the sheet to print", "--as=sheet"],
    ["Save the key", "--as=key"],
    ["Save as Moodle XML", "--as=moodle"],
    ["Save a link for each student (CSV)", "--class=30"],
  ]) {
    assert.equal((await saved(page, name)).trim(), exam(option).trim(), name);
  }
  await page.getByRole("group", { name: /^2\. / }).getByRole("button", { name: "Play the run" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.getByText("Who can win?").first().waitFor();
});

test("the dialog of logs leads to the questions, and an impossible question leads back", async (t) => {
  const page = await openPage(t, { hash: "#logs=1_1_1" });
  await button(page, "Make exam questions …").click();
  await type(page, "Seed", "7");
  await button(page, "Show the contradiction").first().click();
  await page.getByText("No, these logs are impossible.").waitFor();
});

test("a student's answers survive a reload, and the table of the class names the misconception", async (t) => {
  const student = await openPage(t, { hash: exam("--class=1").match(/#[^"]+/)[0] });
  const asked = questions("--sheet=1");
  const wrong = asked[0].choices.find(({ letter }) => letter !== asked[0].answer);
  for (const [n, { answer }] of asked.slice(0, 7).entries()) {
    const name = new RegExp(`^${n === 0 ? wrong.letter : answer}\\. `);
    await student.locator(".exam fieldset").nth(n).getByRole("radio", { name }).check();
  }
  await student.reload();
  await student.getByText("7 of 8 answered").waitFor();
  assert.equal(await student.getByRole("dialog").getByRole("radio", { checked: true }).count(), 7);
  assert.ok(!(await student.content()).includes(asked[1].reason));
  await axe(student);
  const list = `name,link\nAda,${await student.locator("#sheet-link").inputValue()}\nBen,\n`;
  const file = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(list) };

  const page = await openPage(t);
  await page.keyboard.press("o");
  await button(page, /^Teach a class/).click();
  await button(page, "Check the solutions of a class …").click();
  await page.getByLabel("Class list, or files").setInputFiles(file);
  await page.getByText(/^No link belongs to this exam/).waitFor();
  await page.evaluate((hash) => (location.hash = hash), EXAM);
  await page.getByRole("dialog", { name: "Exam questions with a key" }).waitFor();
  await button(page, "Check the solutions of a class …").click();
  await page.getByLabel("Class list, or files").setInputFiles(file);
  const [name] = wrong.misconceptions;
  await page.getByText(`6 of 8 right on sheet 1, 1 without an answer: ${name} (1)`).waitFor();
  await page.getByRole("table", { name: "Misconceptions of the class" }).getByRole("row", { name: `${name} 1 1` }).waitFor();
  await axe(page);
  assert.ok((await saved(page, "Save the table (CSV)")).includes(`points,${name}\n`));
  assert.ok((await saved(page, "Save the report of Ada")).includes(`The student chose ${wrong.letter}.`));
});

test("a pasted link opens its dialog, and a damaged one says what to do", async (t) => {
  const page = await openPage(t, { hash: "#sheet=mixed.hard.8.1.AB" });
  await page.getByText(/copy the whole link again/).first().waitFor();
  await page.keyboard.press("o");
  await page.locator("#paste").fill(EXAM);
  await page.getByRole("dialog").getByRole("button", { name: "Open", exact: true }).click();
  assert.match(await saved(page, "Save the key"), /#exam=mixed\.hard\.8\.7/);
});

// https://docs.moodle.org/en/Moodle_XML_format
test("the file for Moodle is XML with the elements of its multiple-choice questions", async () => {
  const xml = exam("--as=moodle");
  assert.match(xml, /^<\?xml [^>]*\?>\n<quiz>\n<question type="category"><category><text>\$course\$\//);
  const page = await openPage.browser.newPage();
  const found = await page.evaluate((xml) => {
    const root = new DOMParser().parseFromString(xml, "application/xml");
    if (root.querySelector("parsererror, text > *")) return "no XML, or HTML that is not escaped";
    return [...root.querySelectorAll("quiz > question[type=multichoice]")].map((question) => {
      const text = (path) => question.querySelector(`:scope > ${path}`).textContent;
      const html = (name) => new DOMParser().parseFromString(text(`${name}[format=html] > text`), "text/html");
      return {
        name: text("name > text"),
        single: text("single"),
        logs: [...html("questiontext").querySelectorAll("tr + tr")].map((row) => [...row.cells].slice(1).map((cell) => +cell.textContent)),
        answers: [...question.querySelectorAll("answer > text")].map((text) => [text.textContent, text.parentNode.getAttribute("fraction")]),
        link: html("generalfeedback").querySelector("a").href,
      };
    });
  }, xml);
  await page.close();
  const expected = questions().map(({ logs, choices, answer, link }, n) => {
    const answers = choices.map(({ text, letter }) => [text, letter === answer ? "100" : "0"]);
    return { name: `Raft 00${n + 1}`, single: "true", logs, answers, link };
  });
  assert.deepEqual(found, expected);
});
