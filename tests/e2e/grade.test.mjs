// The solutions of a class, judged on the page.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, raftlab } from "./lib/play.mjs";

const openPage = pages({ before, after });

const EXERCISE = [
  "raft 1",
  "title Two leaders",
  "servers 3",
  "seed 3",
  "goal leader and not one leader within 5s",
  "allow 1 partition",
  "at 0ms timeout S1",
  'when S1 is leader ask text "=Why did S1 win?"',
].join("\n");

/** A link with this text; brackets and quotes would end it in a list. */
const link = (text) =>
  `#text=${encodeURIComponent(text).replace(/['()*!]/g, (c) => `%${c.charCodeAt(0).toString(16)}`)}`;

/** The text of a solution with the student's answer. Every seventh run is the same. */
const solution = (n) =>
  `${EXERCISE} = ${["+1", "<b>timer</b>", "\u05e9\u05dc\u05d5\u05dd (1)"][n % 3]}, ${n}; "so"\nafter ${n % 7}ms isolate S1\n`;

/** A class whose last student submitted nothing. */
const list = (students) =>
  ["name,link", ...Array.from({ length: students }, (_, n) => `Student ${n + 1},${link(solution(n))}`), "Last,"].join("\n");

/** Gives a folder to a function, and removes it afterwards. */
async function withFolder(use) {
  const folder = mkdtempSync(join(tmpdir(), "class-"));
  try {
    writeFileSync(join(folder, "exercise.raft"), `${EXERCISE}\n`);
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** What `raftlab grade --csv` prints. Its exit code is 1 if a solution is wrong. */
function graded(folder, solutions, ...options) {
  try {
    return raftlab("grade", "--csv", join(folder, "exercise.raft"), join(folder, solutions), ...options);
  } catch (error) {
    return error.stdout;
  }
}

async function openClass(page) {
  await page.keyboard.press("o");
  await page.getByRole("link", { name: /^Teach a class/ }).click();
  await button(page, "Grade solutions …").click();
  return page.getByRole("dialog", { name: "Grade solutions" });
}

/** The saved table. */
async function saved(page, dialog) {
  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save the table (CSV)" }).click();
  return readFileSync(await (await download).path(), "utf8");
}

test("a class list gives the results of the command line, with answers as text, and two texts stand side by side", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  await axe(page);
  const text = list(200);
  const file = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(text) };
  const from = performance.now();
  await dialog.getByLabel("Class list, or files").setInputFiles(file);
  await dialog.getByText("200 of 201 solved the exercise.").waitFor({ timeout: 60_000 });
  t.diagnostic(`201 rows in ${Math.round(performance.now() - from)} ms`);
  await dialog.getByRole("columnheader", { name: "=Why did S1 win?" }).waitFor();
  await dialog.getByRole("cell", { name: "<b>timer</b>, 1; \"so\"", exact: true }).waitFor();
  await axe(page);
  await withFolder(async (folder) => {
    writeFileSync(join(folder, "class.csv"), text);
    assert.equal(await saved(page, dialog), graded(folder, "class.csv"));
  });

  await dialog.getByRole("button", { name: "Compare the text of Student 1", exact: true }).click();
  await dialog.getByRole("button", { name: "Compare with the exercise" }).waitFor();
  await dialog.getByRole("button", { name: "Compare the text of Student 8", exact: true }).click();
  await dialog.getByRole("button", { name: "Compare these two" }).click();
  await dialog.getByText("1 line is different.").waitFor();
  await axe(page);
  await dialog.getByRole("button", { name: "Back to the results" }).click();

  const students = dialog.getByRole("table", { name: "Results" }).getByRole("rowheader");
  assert.equal(await students.count(), 50);
  await dialog.getByRole("button", { name: "Next rows" }).click();
  await students.first().getByText("Student 51").waitFor();
  const part = dialog.getByRole("combobox", { name: "Show rows" });
  await part.and(page.locator(":focus")).waitFor();
  assert.equal(await part.locator("option:checked").innerText(), "51–100");
  await part.selectOption({ label: "201–201" });
  await students.getByText("Last").waitFor();
  await part.selectOption({ label: "151–200" });

  await dialog.getByRole("button", { name: "Open the run of Student 151", exact: true }).click();
  await page.getByText("Your task").waitFor();
  assert.match(await (await openClass(page)).innerText(), /200 of 201 solved[^]*Student 200/, "the results are still there");
  assert.equal(await part.locator("option:checked").innerText(), "151–200");
  const task = dialog.getByRole("combobox", { name: /^Exercise/ }).locator("option:checked");
  assert.equal(await task.innerText(), "Opened before: Two leaders", "the student's run has not become the exercise");
});

test("a dropped folder gives the rows of the command line, and a report of an observation", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  await withFolder(async (folder) => {
    const write = (name, text) => writeFileSync(join(folder, "class", name), text);
    mkdirSync(join(folder, "class", "Zoe M_17_assignsubmission_file_"), { recursive: true });
    write("Zoe M_17_assignsubmission_file_/mine.txt", `Here it is:\n${link(solution(3))}\n`);
    write("Zoe.raft", `${solution(4)}at 90ms\n  mark the end\n  note <i>Two</i> lead.\n`);
    write("Ben.txt", "I forgot it.");
    write("Cem.pdf", "%PDF-1.4");
    write("Dan.eml", `From: Dan <dan@example.org>\n\n> ${link(solution(2))}`);
    write("Eve.txt", Buffer.from(`From Zo\xeb: ${link(solution(2))}`, "latin1"));
    write("late.csv", Buffer.from(`\ufeffStudent\tLink\r\n李雷\t${link(solution(6))}\r\nKim\t\r\n`, "utf16le"));
    for (const student of ["s1023456", "s1023457"]) {
      mkdirSync(join(folder, "class", "Group A", student), { recursive: true });
      write(`Group A/${student}/link.txt`, `Result: ${link(solution(1))}`);
    }
    write(".DS_Store", link(solution(5)));
    const session = await page.context().newCDPSession(page);
    const data = { items: [], files: [join(folder, "class")], dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"]) {
      await session.send("Input.dispatchDragEvent", { type, x: 640, y: 300, data });
    }
    await dialog.getByText("6 of 10 solved the exercise.").waitFor();
    assert.equal(await saved(page, dialog), graded(folder, "class"));
  });
  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save the report of Zoe.raft", exact: true }).click();
  const report = readFileSync(await (await download).path(), "utf8");
  assert.match(report, /the end<\/h2>[^]*<svg[^]*&lt;i&gt;Two&lt;\/i&gt; lead\./);
});

const csv = (text, encoding) => ({ name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(text, encoding) });
const noMarks = (dialog) => dialog.getByRole("button", { name: "Save the table (CSV)" }).waitFor({ state: "detached" });

test("only the instructor joins rows and chooses among columns, as on the command line", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const idle = link(`${EXERCISE}\nafter 1ms heal\n`);
  const text = [
    "Homework 3;;;",
    "Name;Email;Answer;Feedback",
    `Ada;a@example.org;${idle};"Look:\n${link(solution(1))}"`,
    `Ada;b@example.org;${idle};`,
    `Ada L.;A@example.org;${link(solution(2))};`,
  ].join("\r\n");
  await dialog.getByLabel("Class list, or files").setInputFiles(csv(text));
  const columns = dialog.getByRole("group", { name: "Links are in" });
  await columns.waitFor();
  assert.equal(await columns.getByRole("checkbox", { checked: false }).count(), 2);
  await noMarks(dialog);
  await axe(page);

  await withFolder(async (folder) => {
    writeFileSync(join(folder, "class.csv"), text);
    await columns.getByRole("checkbox", { name: "Answer" }).check();
    await dialog.getByText("1 of 3 solved the exercise.").waitFor();
    await dialog.getByRole("cell", { name: "b@example.org", exact: true }).waitFor();
    assert.equal(await saved(page, dialog), graded(folder, "class.csv", "--links", "Answer"));

    await dialog.getByRole("combobox", { name: "One row per" }).selectOption("Email");
    await dialog.getByText("1 of 2 solved the exercise.").waitFor();
    assert.equal(await saved(page, dialog), graded(folder, "class.csv", "--links", "Answer", "--by", "Email"));
    await axe(page);
  });
  await columns.getByRole("checkbox", { name: "Answer" }).uncheck();
  await noMarks(dialog);
});

test("a column with one word for everybody gives no marks, until another one is chosen", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const text = `Name,Email,Link\nAda,anonymous,${link(solution(1))}\nBen,anonymous,\n`;
  await dialog.getByLabel("Class list, or files").setInputFiles(csv(text));
  await dialog.getByText("1 of 2 solved the exercise.").waitFor();

  const by = dialog.getByRole("combobox", { name: "One row per" });
  await by.selectOption("Email");
  await dialog.getByRole("alert").getByText("2 rows would get one mark").waitFor();
  await noMarks(dialog);
  await by.selectOption("Name");
  await dialog.getByText("1 of 2 solved the exercise.").waitFor();
});

test("two full sheets of one student get no points until the instructor says which is the latest", async (t) => {
  const page = await openPage(t, { hash: "#grade-exam" });
  const dialog = page.getByRole("dialog", { name: "Grade solutions" });
  const sheet = (answers) => `#sheet=2.mixed.medium.10.1.${answers}.4aecd8ef`;
  const text = `id,link\n4711,${sheet("00090202020100000000")}\n4711,${sheet("0009020202010f050700")}\n4712,\n`;
  await dialog.getByLabel("Class list, or files").setInputFiles(csv(text));
  await dialog.getByLabel("Your link to the exam").fill("#exam=2.mixed.medium.10.7");
  await button(page, "Grade with this exam").click();
  await dialog.getByText("3 of 3 checked").waitFor();

  await dialog.getByRole("combobox", { name: "One row per" }).selectOption("id");
  const order = dialog.getByRole("group", { name: "The latest attempt is" });
  await order.getByText("This affects: 4711.").waitFor();
  assert.equal(await order.getByRole("radio", { checked: false }).count(), 2);
  await noMarks(dialog);
  await axe(page);
  for (const [place, points] of [["first", 6], ["last", 9]]) {
    await order.getByRole("radio", { name: `${place} in the input` }).check();
    await dialog.getByText(`${points} of 10 right`).waitFor();
  }
});

test("the results follow the task, and an error leaves none of the class before", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const files = dialog.getByLabel("Class list, or files");
  const task = dialog.getByRole("combobox", { name: /^Exercise/ });
  await files.setInputFiles(csv(list(2)));
  await dialog.getByText("2 of 3 solved the exercise.").waitFor();
  await task.selectOption({ label: "Write a rule: the size of a majority" });
  await dialog.getByText("0 of 3 solved the exercise.").waitFor();
  await task.selectOption({ label: "Levels of the game" });
  await dialog.getByRole("alert").getByText("These links are solutions of an exercise. Choose it").waitFor();
  await noMarks(dialog);
  await dialog.getByRole("textbox", { name: "Level numbers" }).fill("1-99");
  await dialog.getByRole("alert").getByText("names no levels").waitFor();
  await noMarks(dialog);
  await task.selectOption({ label: "The exercise on the page" });

  const workbook = { name: "class.xlsx", mimeType: "application/zip", buffer: Buffer.from("PK\u0003\u0004") };
  for (const [file, message] of [
    [workbook, /class.xlsx. cannot be graded: the page reads no workbook/],
    [csv(list(2).replace("Student 2", "Zo\xeb"), "latin1"), "line 3 is not UTF-8: save the file as UTF-8"],
  ]) {
    await files.setInputFiles(csv(list(2)));
    await dialog.getByText("2 of 3 solved the exercise.").waitFor();
    await files.setInputFiles(file);
    await dialog.getByRole("alert").getByText(message).waitFor();
    await noMarks(dialog);
  }

  await files.setInputFiles([csv(list(2)), workbook]);
  await dialog.getByText("2 of 4 solved the exercise.").waitFor();
});

test("chosen files keep their names, and one click makes the header a student, as on the command line", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const files = dialog.getByLabel("Class list, or files");
  const students = dialog.getByRole("table", { name: "Results" }).getByRole("rowheader");
  const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await files.setInputFiles([
    file("ada_12_text.html", `<h1>Homework</h1><p>My link: ${link(solution(1))}</p>`),
    file("ben_13_answer.txt", `Dear teacher,\nBen,\ngroup, 6\nmy link, ${link(solution(2))}`),
  ]);
  await dialog.getByText("2 of 2 solved the exercise.").waitFor();
  assert.deepEqual(await students.allTextContents(), ["ada_12_text.html", "ben_13_answer.txt"]);

  const text = `Ada,sorry\nBen,${link(solution(1))}\n`;
  await files.setInputFiles(csv(text));
  await dialog.getByText("1 of 1 solved the exercise.").waitFor();
  const header = dialog.getByRole("checkbox", { name: "Grade the header “Ada, sorry” as a student" });
  await header.check();
  await dialog.getByText("1 of 2 solved the exercise.").waitFor();
  await header.and(page.locator(":focus")).waitFor();
  await axe(page);
  await withFolder(async (folder) => {
    writeFileSync(join(folder, "class.csv"), text);
    assert.equal(await saved(page, dialog), graded(folder, "class.csv", "--no-header"));
  });
});

test("after a reload, the note about the missing list goes with the next list", async (t) => {
  const page = await openPage(t, { hash: "#grade" });
  const dialog = page.getByRole("dialog", { name: "Grade solutions" });
  const note = dialog.getByText("A link never contains a class list.");
  await note.waitFor();
  await dialog.getByLabel("Class list, or files").setInputFiles(csv("Ada,#solved=half.w11s12t3s34.end\n"));
  await dialog.getByText("0 of 1 have won all levels.").waitFor();
  assert.equal(await note.count(), 0);
});

test("a dropped scenario in another encoding is refused, and one with a byte-order mark opens", async (t) => {
  const page = await openPage(t, { paused: true });
  const session = await page.context().newCDPSession(page);
  await withFolder(async (folder) => {
    const drop = async (name, bytes) => {
      writeFileSync(join(folder, name), bytes);
      const data = { items: [], files: [join(folder, name)], dragOperationsMask: 1 };
      for (const type of ["dragEnter", "dragOver", "drop"]) {
        await session.send("Input.dispatchDragEvent", { type, x: 640, y: 300, data });
      }
    };
    await drop("old.raft", Buffer.from("raft 1\ntitle F\xfchrung\n", "latin1"));
    await page.getByText("Line 2 is not UTF-8").first().waitFor();
    await drop("marked.raft", Buffer.from("\ufeffraft 1\ntitle Выборы\n", "utf16le").swap16());
    await page.getByText("Выборы").first().waitFor({ state: "attached" });
    await drop("own.raft", "raft 1\ntitle Own \ufffd sign\n");
    await page.getByText("Own \ufffd sign").first().waitFor({ state: "attached" });
  });
});

test("the library's exercises about rules can be graded", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  await dialog.getByRole("combobox", { name: /^Exercise/ }).selectOption({ label: "Write a rule: the size of a majority" });
  const wrong = raftlab("format", "#demo=majority");
  const buffer = Buffer.from(`name,link\nA,${link(wrong.replace("voters / 2", "voters / 2 + 1"))}\nB,${link(wrong)}\n`);
  await dialog.getByLabel("Class list, or files").setInputFiles({ name: "class.csv", mimeType: "text/csv", buffer });
  await dialog.getByText(/^1 of 2 .*solved/).waitFor();
});

test("the focus stays in the dialog when Grade folds its form away", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  await dialog.getByText("Or paste the list").click();
  await dialog.getByRole("textbox", { name: "Or paste the list" }).fill(list(2));
  await dialog.getByRole("button", { name: "Grade", exact: true }).press("Enter");
  await dialog.getByText("2 of 3 solved the exercise.").waitFor();
  await dialog.locator(".dialog-body:focus").waitFor();
});
