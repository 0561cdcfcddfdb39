// Exam questions: from the instructor's choice to the files, a student's answers, and the table of the class.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { openLibrary } from "./lib/library.mjs";
import { settled } from "./lib/place.mjs";
import { button, raftlab } from "./lib/play.mjs";

const openPage = pages({ before, after });

const EXAM = "#exam=2.mixed.hard.8.7";
const exam = (...more) => raftlab("exam", "--level=hard", "--questions=8", "--seed=7", `--url=${openPage.server.url()}`, ...more);
const questions = (...more) => JSON.parse(exam("--json", ...more)).questions;

const GRADING_FILE = "raft-exam-private.txt";

/** Returns the file of a button. The links of a class are followed by the file for their grading. */
async function saved(page, name, isWanted = (file) => file !== GRADING_FILE) {
  const download = page.waitForEvent("download", (file) => isWanted(file.suggestedFilename()));
  await button(page, name).click();
  return readFileSync(await (await download).path(), "utf8");
}

async function type(page, name, text) {
  await page.getByRole("dialog").getByRole("textbox", { name, exact: true }).fill(text);
  await page.keyboard.press("Tab");
}

/** Goes from the dialog of an exam to the check of its class. */
async function grade(page) {
  await page.getByRole("dialog", { name: "Exam questions with a key" }).getByText("Assign as homework").click();
  await button(page, "Grade solutions …").click();
}

test("an instructor saves the same files as the command line writes, and plays a proof", async (t) => {
  const page = await openPage(t, { paused: true });
  await page.getByRole("link", { name: /^Teach/ }).click();
  await button(page, "Make exam questions …").click();
  await type(page, "Questions", "500");
  await page.getByText("Questions: “500” is not a whole number from 1 to 100.").waitFor();
  await type(page, "Questions", "8");
  await type(page, "Seed", "7");
  const limit = page.getByText("cover Figure 8 only at the level").filter({ visible: true });
  await limit.waitFor();
  await page.getByRole("combobox", { name: "Level" }).selectOption("hard");
  await limit.waitFor({ state: "hidden" });
  await page.getByText("Assign as homework").click();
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

test("the start of the whiteboard leads to the questions, and an impossible question leads back", async (t) => {
  const page = await openPage(t, { hash: "#logs=1_1_1" });
  await button(page, "Make exam questions …").click();
  await type(page, "Seed", "7");
  await page.getByRole("combobox", { name: "Kind" }).selectOption("Could these logs exist?");
  await button(page, "Show the contradiction").first().click();
  await page.getByText("Raft cannot reach these logs.").waitFor();
});

test("own logs become a question, and the key of a changed rule opens its run", async (t) => {
  const page = await openPage(t, { hash: "#logs=1.1.2_1.1.1.1_1" });
  await button(page, "Put these logs on an exam sheet …").click();
  await page.getByRole("combobox", { name: "Question 1, with your logs" }).selectOption("Who can win?");
  await type(page, "Questions", "8");
  await type(page, "Seed", "7");
  await page.getByRole("combobox", { name: "Level" }).selectOption("hard");
  assert.equal(await saved(page, "Save the key"), exam("--as=key", "--own=winner=1 1 2; 1 1 1 1; 1"));
  await button(page, "Remove question 1").click();
  await type(page, "Seed", "7");
  assert.ok((await page.locator("#exam-link").inputValue()).endsWith(EXAM));
  await page.getByRole("group", { name: /^5\. The rule/ }).getByRole("button", { name: "Play the run" }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  const bug = questions()[4].link.split("#demo=")[1];
  const scenario = readFileSync(new URL(`../../core/library/scenarios/bugs/${bug}.raft`, import.meta.url), "utf8");
  await page.getByText(scenario.match(/^title (.+)/m)[1]).first().waitFor();
});

test("the questions fit a phone", async (t) => {
  const page = await openPage(t, { hash: "#exam=2.mixed.hard.30.7", viewport: { width: 390, height: 844 } });
  const fits = () => page.locator("dialog[open] .dialog-body").evaluate((body) => body.scrollWidth <= body.clientWidth);
  await page.locator(".exam fieldset").nth(29).waitFor();
  assert.ok(await fits());
  await button(page, "Add your own logs …").click();
  await page.locator("#logs-link").waitFor();
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
});

test("a student's answers survive a reload, and the table of the class names the misconception", async (t) => {
  const student = await openPage(t, { hash: exam("--class=1").match(/#[^"]+/)[0] });
  const asked = questions("--sheet=1");
  const [wrong] = asked[0].mistakes;
  const question = (n) => student.locator(".exam fieldset").nth(n);
  await question(2).getByRole("textbox").fill("99");
  await question(2).getByText(/^“99” is not an index from 0 to/).waitFor();
  for (const [n, { answer }] of [wrong, ...asked.slice(1, 7)].entries()) {
    if (typeof answer === "number") await question(n).getByRole("textbox").fill(`${answer}`);
    else if (typeof answer === "string") await question(n).getByRole("radio", { name: new RegExp(`^${answer}\\. `) }).check();
    else for (const name of answer.length > 0 ? answer : ["No server"]) await question(n).getByRole("checkbox", { name }).check();
  }
  await student.reload();
  await student.getByText("7 of 8 answered").waitFor();
  assert.equal(await question(2).getByRole("textbox").inputValue(), `${asked[2].answer}`);
  assert.equal(await question(1).getByRole("checkbox", { checked: true }).count(), asked[1].answer.length || 1);
  assert.ok(!(await student.content()).includes(asked[1].reason));
  await axe(student);
  assert.equal(new URL(student.url()).hash, new URL(await student.locator("#sheet-link").inputValue()).hash);
  const list = `name,link\nAda,${student.url()}\nBen,\n`;
  const file = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(list) };

  const page = await openPage(t, { paused: true });
  await page.evaluate(() => (location.hash = "#exam=2.mixed.hard.8.8"));
  await grade(page);
  await page.getByLabel("Class list, or files").setInputFiles(file);
  await page.getByText(/^No link belongs to this exam/).waitFor();
  await page.evaluate((hash) => (location.hash = hash), EXAM);
  await grade(page);
  await page.getByLabel("Class list, or files").setInputFiles(file);
  const [name] = wrong.misconceptions;
  await page.getByText(`6 of 8 right on sheet 1, 1 without an answer: ${name} (1)`).waitFor();
  await page.getByRole("table", { name: "Misconceptions of the class" }).getByRole("row", { name: `${name} 1 1` }).waitFor();
  await axe(page);
  assert.ok((await saved(page, "Save the table (CSV)")).includes(`points,${name},link\n`));
  const report = await saved(page, "Save the report of Ada");
  assert.match(report, /<h1>Report for Ada, sheet 1-\w+ \(8 questions\)<\/h1>\n<p><b>6 of 8 right/);
  assert.ok(report.includes(`The student chose ${wrong.answer}.`) && !report.includes("#exam="));
});

test("an instructor hands out two exams, and grades the first", async (t) => {
  const page = await openPage(t, { hash: "#teach" });
  const seed = page.getByRole("textbox", { name: "Seed", exact: true });
  async function handOut() {
    await page.getByText("Assign as homework").click();
    return (await saved(page, "Save a link for each student (CSV)")).match(/#sheet[^"]+/)[0];
  }
  await button(page, "Make exam questions …").click();
  await page.getByRole("combobox", { name: "Kind" }).selectOption("Could these logs exist?");
  await type(page, "Questions", "1");
  const firstSeed = await seed.inputValue();
  const first = await handOut();

  // A later visit changes the exam twice, and so does this one after it has saved the links.
  await settled(page);
  await page.reload();
  assert.equal(await seed.inputValue(), firstSeed);
  await type(page, "Seed", "1000001");
  await type(page, "Seed", "1000002");
  const second = await handOut();
  await type(page, "Seed", "1000003");
  await type(page, "Seed", "1000004");
  const kept = await page.locator(".exam-stored code").allTextContents();
  assert.deepEqual(kept, ["#exam=2.possible.medium.1.1000002", `#exam=2.possible.medium.1.${firstSeed}`]);

  for (const [link, itsSeed] of [[first, firstSeed], [second, "1000002"]]) {
    const key = raftlab("exam", "--kind=possible", "--questions=1", `--seed=${itsSeed}`, "--sheet=1", "--json");
    const student = await openPage(t, { hash: link });
    await student.getByRole("radio", { name: new RegExp(`^${JSON.parse(key).questions[0].answer}\\. `) }).check();
    await student.waitForURL((url) => url.hash !== link);

    await page.goto(openPage.server.url("#grade-exam"));
    await page.reload();
    const buffer = Buffer.from(`name,link\nAda,${student.url()}\n`);
    await page.getByLabel("Class list, or files").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
    await page.getByText(/^1 of 1 right on sheet 1/).waitFor();
  }
});

const seedOf = (page) => page.getByRole("textbox", { name: "Seed", exact: true }).inputValue();
const classList = (link) => ({ name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(`name,link\nAda,${link}\n`) });

for (const [browser, prepare] of [
  ["with storage", undefined],
  ["without storage", (page) => page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => undefined }))],
]) {
  test(`a change of an exam that is out draws a new seed, and a typed one stays: ${browser}`, async (t) => {
    const page = await openPage(t, { hash: "#make-exam", prepare });
    const seeds = [await seedOf(page)];
    const level = page.getByRole("combobox", { name: "Level" });
    for (const [handOut, change] of [
      [() => saved(page, "Save the key"), () => type(page, "Questions", "5")],
      [() => saved(page, "Save the sheet to print"), () => level.selectOption("easy")],
      [() => page.locator("#exam-link").click(), () => page.getByRole("combobox", { name: "Kind" }).selectOption("Who can win?")],
    ]) {
      await type(page, "Questions", `${seeds.length}`);
      assert.equal(await seedOf(page), seeds.at(-1), "a draft keeps its seed");
      await handOut();
      await change();
      assert.ok(!seeds.includes(await seedOf(page)), `${seeds}`);
      seeds.push(await seedOf(page));
    }

    await saved(page, "Save the key");
    await type(page, "Seed", "7");
    await level.selectOption("hard");
    assert.equal(await seedOf(page), "7");
  });
}

test("the file beside the links grades the class in another browser, whose own exam stays in its dialog", async (t) => {
  const first = await openPage(t, { hash: "#make-exam" });
  await type(first, "Questions", "2");
  await first.getByText("Assign as homework").click();
  const [links, note] = await Promise.all([
    first.waitForEvent("download").then(async (file) => readFileSync(await file.path(), "utf8")),
    saved(first, "Save a link for each student (CSV)", (file) => file === GRADING_FILE),
  ]);
  assert.equal(await saved(first, "Save that file again", () => true), note);
  assert.ok(!links.includes("#exam="));
  await axe(first);
  const list = classList(links.match(/#sheet[^"]+/)[0]);

  const page = await openPage(t, { hash: EXAM });
  const key = await saved(page, "Save the key");
  for (const isStored of [false, true]) {
    await grade(page);
    await page.getByLabel("Class list, or files").setInputFiles(list);
    if (!isStored) {
      await page.getByLabel("Your link to the exam").fill(note.match(/http\S+/)[0]);
      await button(page, "Grade with this exam").click();
    }
    await page.getByText(/^0 of 2 right on sheet 1/).waitFor();
    await page.evaluate(() => (location.hash = "#make-exam"));
    assert.equal(await saved(page, "Save the key"), key);
    await settled(page);
    await page.reload();
    assert.equal(await saved(page, "Save the key"), key);
  }
});

test("an exam that an earlier version has stored survives a change, because it may be out", async (t) => {
  const prepare = (page) => page.addInitScript((link) => (localStorage["raft-playground.exam"] ??= link), EXAM);
  const page = await openPage(t, { hash: "#make-exam", prepare });
  // The click ends the typing, so the card of the earlier exam must not move the button away.
  await page.getByRole("textbox", { name: "Seed", exact: true }).fill("8");
  const download = page.waitForEvent("download");
  await button(page, "Save the key").click({ delay: 200 });
  await download;
  await button(page, "Restore it").click();
  assert.ok((await page.locator("#exam-link").inputValue()).endsWith(EXAM));
});

test("the URL never has the seed, and a reload opens the exam again", async (t) => {
  for (const link of ["#exam=2.mixed.hard.8.918273", "#exam=mixed.easy.4.918273"]) {
    const page = await openPage(t, { hash: link });
    await page.waitForURL((url) => url.hash.endsWith("make-exam"));
    await page.reload();
    assert.ok((await page.locator("#exam-link").inputValue()).endsWith(link));
    await type(page, "Seed", "564738");
    await settled(page);
    assert.doesNotMatch(page.url(), /918273|564738/);
  }
});

test("after a reload, each of two tabs saves the key of its own sheet", async (t) => {
  const first = await openPage(t, { hash: EXAM });
  const key = await saved(first, "Save the key");
  await first.waitForURL((url) => url.hash.endsWith("make-exam"));

  const second = await first.context().newPage();
  await second.goto(openPage.server.url("#make-exam"));
  await type(second, "Seed", "8");
  const otherKey = await saved(second, "Save the key");
  assert.notEqual(otherKey, key);

  await first.reload();
  assert.equal(await saved(first, "Save the key"), key);
  await second.reload();
  assert.equal(await saved(second, "Save the key"), otherKey);
});

test("no file is saved while a field has an error", async (t) => {
  const page = await openPage(t, { hash: EXAM });
  const files = [];
  page.on("download", (file) => files.push(file.suggestedFilename()));
  const count = page.getByRole("textbox", { name: "Questions", exact: true });
  await count.fill("120");
  await button(page, "Save the sheet to print").click();
  await count.and(page.locator(":focus")).waitFor();

  // Other limits replace the wrong number and its error.
  await page.getByRole("combobox", { name: "Kind" }).selectOption("A rule is changed: what can break?");
  await page.getByText("is not a whole number").waitFor({ state: "detached" });
  assert.equal(await count.inputValue(), "8");
  await saved(page, "Save the key");
  assert.deepEqual(files, ["raft-key.html"]);
});

test("a released link keeps the questions of edition 1, and its class is graded", async (t) => {
  const page = await openPage(t, { hash: "#exam=mixed.easy.4.4711" });
  const key = raftlab("exam", "--edition=1", "--level=easy", "--questions=4", "--seed=4711", "--as=key", `--url=${openPage.server.url()}`);
  assert.equal(await saved(page, "Save the key"), key);
  await grade(page);
  const buffer = Buffer.from("name,link\nAda,https://example.org/#sheet=mixed.easy.4.1.B0AA.44edaea0\n");
  await page.getByLabel("Class list, or files").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
  await page.getByText(/^1 of 4 right on sheet 1/).waitFor();
});

test("a pasted link opens its dialog, and a damaged one says what to do", async (t) => {
  const page = await openPage(t, { hash: "#sheet=mixed.hard.8.1.AB" });
  await page.getByText(/copy the whole link again/).first().waitFor();
  await openLibrary(page, "Saved work");
  await page.locator("#paste").fill(EXAM);
  await page.getByRole("button", { name: "Open", exact: true }).click();
  assert.match(await saved(page, "Save the key"), /#exam=2\.mixed\.hard\.8\.7/);
});

// https://docs.moodle.org/en/Moodle_XML_format
test("the file for Moodle has a category for each kind, and only the right answers earn points", async () => {
  const xml = exam("--as=moodle");
  assert.match(xml, /^<\?xml [^>]*\?>\n<quiz>\n<question type="category"><category><text>\$course\$\//);
  const page = await openPage.browser.newPage();
  const found = await page.evaluate((xml) => {
    const root = new DOMParser().parseFromString(xml, "application/xml");
    if (root.querySelector("parsererror, text > *")) return "no XML, or HTML that is not escaped";
    let category;
    return [...root.querySelectorAll("quiz > question")].flatMap((question) => {
      const text = (path) => question.querySelector(`:scope > ${path}`)?.textContent;
      if (question.getAttribute("type") === "category") return (category = text("category > text").split("/")[2]), [];
      const earning = [...question.querySelectorAll("answer")].filter((answer) => answer.getAttribute("fraction") > 0);
      const html = (name) => new DOMParser().parseFromString(text(`${name}[format=html] > text`), "text/html");
      return {
        name: text("name > text"),
        category,
        form: text("single") ?? question.getAttribute("type"),
        logs: [...html("questiontext").querySelectorAll("tr + tr")].map((row) => [...row.querySelectorAll("td[style^=border]")].map((cell) => +cell.textContent)),
        right: earning.map((answer) => answer.firstChild.textContent.replace("&#x27;", "'")),
        percent: Math.round(earning.reduce((sum, answer) => sum + +answer.getAttribute("fraction"), 0)),
        link: html("generalfeedback").querySelector("a").href,
      };
    });
  }, xml);
  await page.close();
  const kinds = {
    possible: ["Could these logs exist?", "true"],
    winner: ["Who can win?", "false"],
    safe: ["Which entries are safe?", "numerical"],
    reply: ["What does a request cause?", "false"],
    rule: ["A rule is changed: what can break?", "true"],
  };
  const expected = questions().map(({ kind, logs, choices, answer, link }, n) => {
    const [category, form] = kinds[kind];
    const right = [choices.find(({ letter }) => letter === answer)?.text ?? answer].flat().map(String);
    return { name: `Raft 00${n + 1}`, category, form, logs, right: right.length > 0 ? right : ["No server"], percent: 100, link };
  });
  assert.deepEqual(found.sort((one, other) => one.name.localeCompare(other.name)), expected);
});
