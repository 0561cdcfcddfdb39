// Could these logs exist? The answer follows each key, and its run is one click away.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, openLink, state, until } from "./lib/play.mjs";
import { DRAFT } from "./lib/server.mjs";

const openPage = pages({ before, after });

const dialog = (page) => page.getByRole("dialog", { name: "Could these logs exist?" });
const answer = (page) => dialog(page).locator(".logs-answer").innerText();
const cell = (page, name) => dialog(page).getByRole("button", { name });

test("each key changes the answer, and a contradiction is marked in the grid", async (t) => {
  const page = await openPage(t, { hash: "#logs=1_2_0" });
  await dialog(page).waitFor();
  assert.match(await answer(page), /^Yes, these logs are possible\. Leaders of the shortest run: S1 in term 1 and S2 in term 2/);
  await axe(page);
  await cell(page, "S3, entry 1: empty").focus();
  await page.keyboard.press("3");
  assert.match(await answer(page), /^No, these logs are impossible\. Nobody could win term 3 with an empty log/);
  assert.equal(await dialog(page).locator(".clash").count(), 2);
  await axe(page);
  // The focus is behind the new entry.
  await page.keyboard.press("Backspace");
  await page.keyboard.press("1");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("1");
  assert.match(await answer(page), /^Yes/);
  await page.getByLabel("New leaders append an empty entry").check();
  assert.match(await answer(page), /^No/);
  assert.match(await page.locator("#logs-link").inputValue(), /#logs=1_2_1&no-op$/);
});

test("a pasted table keeps its names and facts, and its link is a question", async (t) => {
  const page = await openPage(t, { hash: "#logs=1" });
  await dialog(page).getByText("Paste the logs of a question").click();
  const read = async (text) => {
    await dialog(page).getByRole("textbox", { name: "Paste the logs of a question" }).fill(text);
    await button(page, "Read these logs").click();
  };
  await read("a: 1 - 2");
  await dialog(page).getByRole("alert").filter({ hasText: "entry 2 is missing" }).waitFor();
  await read("index 10 11\n(a) [3][3] leader\n(b) [3][3]\n(c) [3]");
  await cell(page, "(b), entry 11: term 3").waitFor();
  await dialog(page).getByRole("row", { name: "11 3 (a) (b) yes no" }).waitFor();
  const facts = dialog(page).getByRole("textbox", { name: "(a)" });
  await facts.fill("vote");
  assert.match(await answer(page), /^These logs cannot be read\. log 1: "vote" needs a server/);
  await facts.fill("down");
  await dialog(page).getByText("(c) cannot win: no running server would vote for it.").waitFor();
  await page.getByLabel("The link opens without the answer").check();
  await axe(page);

  const student = await openPage(t, { hash: new URL(await page.locator("#logs-link").inputValue()).hash });
  assert.match(await answer(student), /^Can the servers have these logs\?/);
  assert.equal(await student.locator(".logs-future").count(), 0);
  await button(student, "Show the answer").click();
  await dialog(student).getByText("(a) is down.").waitFor();
  await button(student, "Go on from here").click();
  await until(student, "the logs", ({ servers }) => servers.length === 3 && servers[1].log.length >= 11);
});

test("terms with two digits are typed with spaces, also into new columns", async (t) => {
  const page = await openPage(t, { hash: "#logs=0" });
  await cell(page, "S1, entry 1: empty").focus();
  await page.keyboard.type("17 18 18 19 20 20");
  await dialog(page).locator(":focus[aria-label='S1, entry 7: empty']").waitFor();
  assert.match(await page.locator("#logs-link").inputValue(), /#logs=17\.18\.18\.19\.20\.20$/);
});

/** The figures of the paper and the questions of exams, from the simulator's test: logs, and a part of the answer. */
function questions() {
  const source = readFileSync(new URL("../../core/classroom/src/possible_logs/tests/questions.rs", import.meta.url), "utf8");
  const table = source.replaceAll("FIGURE_7,", `${source.match(/= (&\[[^\]]+\]);/)[1]},`);
  return [...table.matchAll(/&\[([^\]&]+)\],\s*"([^"]+)"/g)].map(([, logs, part]) => {
    const rows = [...logs.matchAll(/"([^"]+)"/g)].map(([, row]) => row.replace("none", "0").replaceAll(" ", "."));
    return [`#logs=${rows.join("_")}`, part];
  });
}

test("the page answers Figure 7, Figure 8 and the questions of exams, each in less than 100 ms", { skip: DRAFT }, async (t) => {
  const page = await openPage(t, { hash: "#logs=1" });
  await dialog(page).waitFor();
  // Other tests run at the same time, so this one counts the processor time of the page, with layout and painting.
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  const used = async () => 1000 * (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ThreadTime").value;
  // Switches the empty entries on or off, and returns the answer in the next picture.
  const change = () =>
    page.evaluate(async () => {
      document.querySelector(".possible-logs [type=checkbox]").click();
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      const isPossible = document.querySelector(".logs-answer").innerText.startsWith("Yes");
      const all = (path) => [...document.querySelectorAll(`.logs-future ${path}`)];
      const rows = all("tbody tr").map((row) => [...row.cells].map((cell) => cell.textContent));
      const entries = (column, word) => rows.filter((row) => row[column].startsWith(word)).map(([i, term]) => `${i}@${term}`).join(" ") || "none";
      const win = all("li").flatMap((item) => item.textContent.match(/S\d(?= can win)/) ?? []).join(" ");
      const future = `win: ${win}; lost: ${entries(4, "yes")}; committed: ${entries(3, "yes")}; perhaps: ${entries(3, "perhaps")};`;
      return isPossible ? future : "impossible";
    });
  assert.ok(questions().length >= 26);
  const times = [];
  for (const [hash, part] of questions()) {
    await page.evaluate((hash) => (location.hash = hash), hash);
    await page.waitForFunction((hash) => document.querySelector("dialog[open] #logs-link")?.value.endsWith(hash), hash);
    await change();
    const before = await used();
    const found = await change();
    times.push(Math.ceil((await used()) - before));
    assert.ok(found.includes(part), `${hash}: ${found}`);
  }
  t.diagnostic(`${times.join(" ")} ms`);
  assert.ok(times.every((time) => time > 0 && time < 100));
});

test("the run to the logs plays, and the cluster goes on from them", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("o");
  await button(page, "Could these logs exist?").click();
  await button(page, "Go on from here").click();
  await until(page, "the logs", ({ servers }) => servers.length === 3 && servers[0].log.length >= 3);
  await openLink(page, "#logs=1_2_1");
  await button(page, "Play the run to these logs").click();
  await dialog(page).waitFor({ state: "detached" });
  assert.equal((await state(page)).servers.length, 3);
  await page.getByText("How these logs arise").first().waitFor();
});

test("the search finds the dialog", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("o");
  await page.locator("#library-words").fill("could these logs exist");
  await page.getByRole("option", { name: /^Could these logs exist/ }).waitFor();
  await page.keyboard.press("Enter");
  await dialog(page).waitFor();
});

test("a scenario that starts with impossible logs says so", async (t) => {
  const text = "raft 1\nservers 3\nstart S1 log 1\nstart S2 log 2\nstart S3 log 3\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}` });
  await page.getByText(/^Raft never produces the logs of the "start" lines/).waitFor();
  await page.getByRole("note").getByRole("button", { name: "Could these logs exist?" }).click();
  assert.match(await answer(page), /^No/);
});
