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
function graded(folder, solutions) {
  try {
    return raftlab("grade", "--csv", join(folder, "exercise.raft"), join(folder, solutions));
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

  await dialog.getByRole("button", { name: "Open the run of Student 1", exact: true }).click();
  await page.getByText("Your task").waitFor();
  assert.match(await (await openClass(page)).innerText(), /Student 200/, "the results are still there");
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
    await dialog.getByText("4 of 6 solved the exercise.").waitFor();
    assert.equal(await saved(page, dialog), graded(folder, "class"));
  });
  const download = page.waitForEvent("download");
  await dialog.getByRole("button", { name: "Save the report of Zoe", exact: true }).click();
  const report = readFileSync(await (await download).path(), "utf8");
  assert.match(report, /the end<\/h2>[^]*<svg[^]*&lt;i&gt;Two&lt;\/i&gt; lead\./);
});

test("namesakes keep their numbers and addresses, and a note names them", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const text = `Name;Kennziffer;Email;Link\nAda;0070011;ada@example.org;${link(solution(1))}\nAda;0070012;;\n`;
  const file = { name: "class.csv", mimeType: "text/csv", buffer: Buffer.from(text) };
  await dialog.getByLabel("Class list, or files").setInputFiles(file);
  await dialog.getByText("1 of 2 solved the exercise.").waitFor();
  await dialog.getByRole("note").getByText("graded separately").waitFor();
  await dialog.getByRole("columnheader", { name: "Student number" }).waitFor();
  await dialog.getByRole("cell", { name: "0070011", exact: true }).waitFor();
  await axe(page);
  await withFolder(async (folder) => {
    writeFileSync(join(folder, "class.csv"), text);
    assert.equal(await saved(page, dialog), graded(folder, "class.csv"));
  });
});

test("pasted replies belong to their senders, and notes name the doubts", async (t) => {
  const page = await openPage(t, { hash: link(EXERCISE) });
  const dialog = await openClass(page);
  const quotation = `On Monday, Lee wrote:\n> The exercise:\n> ${link(EXERCISE)}\n`;
  const mail = (name, lines) => `From: ${name} <${name}@example.org>\n\n${lines}\n\n${quotation}\n`;
  const text =
    mail("Ada", `First try: ${link(solution(1))}\nCorrected: ${link(solution(2))}`) +
    mail("Ben", `First try: ${link(`${EXERCISE}\nafter 1ms heal\n`)}`);
  await dialog.getByText("Or paste the list").click();
  await dialog.getByRole("textbox", { name: "Or paste the list" }).fill(text);
  await dialog.getByRole("button", { name: "Grade", exact: true }).click();
  await dialog.getByText("1 of 2 solved the exercise.").waitFor();
  await dialog.getByRole("note").getByText("links of their own: Ada; Ben.").waitFor();
  await dialog.getByRole("note").getByText("the last one in the list counts for: Ada.").waitFor();
  await withFolder(async (folder) => {
    writeFileSync(join(folder, "mails.txt"), text);
    assert.equal(await saved(page, dialog), graded(folder, "mails.txt"));
  });
});

test("input without a solution says what is expected", async (t) => {
  const page = await openPage(t, { paused: true });
  const dialog = await openClass(page);
  const workbook = { name: "class.xlsx", mimeType: "application/zip", buffer: Buffer.from("PK\u0003\u0004") };
  await dialog.getByLabel("Class list, or files").setInputFiles(workbook);
  await dialog.getByRole("alert").getByText("cannot read “class.xlsx”. Save the spreadsheet as CSV").waitFor();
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
