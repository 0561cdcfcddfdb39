// Exercises: the task stays in view, and the page says when its goal is reached or a limit is exceeded.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { examples, manual } from "./lib/manual.mjs";
import { settled } from "./lib/place.mjs";
import { button, command, goTo, openSettings, pause, raftlab, scenario, state, until } from "./lib/play.mjs";
import { chooseForm, embedCode, shownPicture } from "./lib/share.mjs";

const openPage = pages({ before, after });

const at = async (page, t) => {
  await pause(page);
  await goTo(page, t);
};

/** The network is parted as the dialog proposes it: the leader on the smaller side. */
const part = async (page) => {
  await button(page, "Partition …").click();
  await page.getByRole("button", { name: "Partition", exact: true }).click();
};

test("an exercise: the task, and that its goal is reached, with the way to hand it in", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: "#demo=two-leaders&in=tools" });
  await at(page, 1_000_000);
  const cluster = page.getByRole("main");
  await cluster.getByText(/^Make two servers leaders at the same time/).waitFor();
  assert.equal(await cluster.getByRole("button", { name: "Crash the leader" }).count(), 0, "nothing else is proposed");
  await axe(page);
  await part(page);
  await at(page, 1_050_000);
  assert.equal(await cluster.getByText(/^You reached the goal/).count(), 0);
  await at(page, 6_000_000);
  await cluster.getByText(/^You reached the goal at \d+\.\d ms/).waitFor();
  await page.getByRole("status").getByText(/^You reached the goal/).waitFor({ state: "attached" });
  await axe(page);
  await cluster.getByRole("button", { name: "Share as your solution" }).click();
  const link = await page.getByRole("textbox", { name: /^Your solution/ }).inputValue();
  await page.keyboard.press("Escape");
  // Back in time it is not reached yet; who opens the link later sees that it is.
  await at(page, 1_050_000);
  await cluster.getByText(/^Make two servers leaders/).waitFor();
  const friend = await openPage(t, { hash: link.slice(link.indexOf("#")) });
  await friend.getByRole("main").getByText(/^You reached the goal/).waitFor();
});

test("the link for students starts the exercise anew, and the whole task is in view", async (t) => {
  const page = await openPage(t, { stored: ["tools"], hash: "#demo=even-votes&in=tools" });
  // The page can build the card again while it starts, so one call finds and measures it.
  const boxes = () => document.querySelector(".goal")?.offsetHeight > 0 && [".goal", ".notes"].map((name) => document.querySelector(name).getBoundingClientRect().toJSON());
  const [inner, outer] = await (await page.waitForFunction(boxes)).jsonValue();
  assert.ok(inner.y >= outer.y && inner.y + inner.height <= outer.y + outer.height, "nothing of the task is cut off");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Copy the link for students").click();
  await button(page, "Copied").waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(link, /#demo=even-votes$/);

  await button(page, /^Share$/).click();
  assert.equal(await page.getByRole("textbox", { name: "The exercise for your students" }).inputValue(), link);
  assert.equal(await page.getByRole("textbox", { name: /^Your solution/ }).count(), 0, "nobody has solved it yet");
});

test("an observation: a moment gets a caption, also in the past", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: "#demo=observed-crash&in=tools" });
  const caption = page.getByRole("main").getByRole("textbox", { name: "Caption" });
  await caption.waitFor();
  await at(page, 0);
  await caption.waitFor({ state: "detached" });
  await at(page, 1_000_000);
  await page.keyboard.press("w");
  await at(page, 2_000_000);
  await at(page, 1_500_000);
  await caption.pressSequentially("S4 leads: w is text here.");
  await button(page, "Keep this stop").click();
  await axe(page);
  assert.match(await scenario(page), /\nat 1s write x=1\nat 1\.5s stop S4 leads: w is text here\.\n$/);
  await at(page, 2_000_000);
  assert.equal(await caption.inputValue(), "");
  await at(page, 1_500_000);
  assert.equal(await caption.inputValue(), "S4 leads: w is text here.");
  await caption.fill("");
  await button(page, "Keep this stop").click();
  assert.doesNotMatch(await scenario(page), /S4 leads/);
});

test("no main button loses an exercise, and a lost one starts over", async (t) => {
  const page = await openPage(t, { hash: "#demo=even-votes&in=exercise" });
  await button(page, "Let time run").waitFor();
  assert.equal(await page.locator("button.primary:visible").count(), 0);
  const start = await state(page);
  await page.keyboard.press("w");
  await button(page, "Let time run").click();
  await page.getByRole("main").getByText("The goal is missed: S4 has won term 1.").waitFor();
  const caption = page.getByRole("textbox", { name: "Caption" });
  assert.equal(await caption.isVisible(), false);
  await page.getByText("Explain this moment in your solution").click();
  await caption.waitFor();
  await button(page, "Start over").click();
  await button(page, "Let time run").waitFor();
  const again = await state(page);
  assert.deepEqual([again.t, again.digest, again.playing], [start.t, start.digest, false]);
});

test("a fault that an exercise rules out is not offered, and its key says why", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: "#demo=two-leaders&in=tools" });
  await at(page, 1_000_000);
  assert.equal(await button(page, "Crash leader").count(), 0);
  await page.keyboard.press("c");
  await page.getByText(/permits 0 crashes/).first().waitFor();
  await page.keyboard.press("w");
  await page.keyboard.press("Home");
  await page.keyboard.press("w");
  await page.getByText(/^The steps of the exercise come first/).first().waitFor();
  assert.match(await scenario(page), /\nat 1s write [^\n]*\n$/);
});

test("an exercise with another seed does not count, and starts over with its own", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: "#demo=two-leaders&in=tools" });
  const seed = async () => (await scenario(page)).match(/^seed .*/m)?.[0];
  const given = await seed();
  await openSettings(page);
  await button(page, "New cluster").click();
  await button(page, "Repeat this run with another seed").click();
  await page.getByRole("main").getByText(/^This run does not count/).waitFor();
  await button(page, "Start over").click();
  await button(page, "Let time run").waitFor();
  assert.equal(await seed(), given);
});

test("what a scenario says before anything happens waits for the reader", async (t) => {
  const text = "raft 1\ntitle A word first\nat 0ms stop What will happen?\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&in=tools` });
  await page.getByRole("main").getByText("What will happen?").waitFor();
  const there = await state(page);
  assert.deepEqual([there.playing, there.t], [false, 0]);
  await button(page, "Continue").click();
  await until(page, "it goes on", (now) => now.playing && now.t > 0);
});

const hashOf = (link) => link.slice(link.indexOf("#"));
const result = (page, words) => page.getByRole("main").getByText(words).first().waitFor({ timeout: 60_000 });

/** Reloads the page once its URL has the present run. */
async function reload(page) {
  await settled(page);
  await page.reload();
}

/** Returns the link in a field of the open share dialog, and closes it. */
async function takeLink(page, name) {
  const link = await page.getByRole("textbox", { name }).inputValue();
  await page.keyboard.press("Escape");
  return link;
}

/** Returns the table of `raftlab grade`, whose exit code is 1 if a solution is wrong. */
function grade(t, exercise, list) {
  const folder = mkdtempSync(join(tmpdir(), "exercise-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "exercise.raft"), exercise);
  writeFileSync(join(folder, "class.csv"), list);
  try {
    return raftlab("grade", "--csv", join(folder, "exercise.raft"), join(folder, "class.csv"));
  } catch (error) {
    return error.stdout;
  }
}

test("a teacher's own exercise is handed out, solved rightly and wrongly, reloaded, handed in and graded", async (t) => {
  const [exercise] = examples("docs/authoring.md");
  const teacher = await openPage(t, { hash: `#text=${encodeURIComponent(exercise)}` });
  await button(teacher, /^Share$/).click();
  const hash = hashOf(await takeLink(teacher, "The exercise for your students"));
  const cutOff = async (page, role) => {
    await page.getByRole("button", { name: new RegExp(`^S\\d .*${role}`) }).first().click();
    await button(page, "Cut its links").click();
  };

  const ada = await openPage(t, { hash, reducedMotion: "reduce" });
  await ada.getByText("Explain this moment in your solution").click();
  await ada.getByRole("textbox", { name: "Caption" }).pressSequentially("The leader will not notice.");
  await cutOff(ada, "leader");
  await button(ada, "Let time run").click();
  await result(ada, /^You reached the goal/);
  await pause(ada);
  await reload(ada);
  await button(ada, "Share as your solution").click();
  const right = await takeLink(ada, /^Your solution/);

  const ben = await openPage(t, { hash });
  await cutOff(ben, "leader");
  await cutOff(ben, "follower");
  await result(ben, /is not allowed/);
  await command(ben, "seek", { t: 3_000_000 });
  await reload(ben);
  await result(ben, /is not allowed/);
  await ben.keyboard.press("s");
  assert.match(await ben.locator("#share-verdict").innerText(), /allows only: 1 partition/);
  await axe(ben);
  const wrong = await takeLink(ben, /^Your attempt/);
  await button(ben, "Start over").click();
  await button(ben, "Let time run").waitFor();
  assert.match(await scenario(ben), /Make a second server the leader\.\n$/);

  await result(await openPage(t, { hash: hashOf(wrong) }), /is not allowed/);
  const table = grade(t, exercise, `name,link\nAda,${right}\nBen,${wrong}\n`);
  assert.match(table, /Ada,.*\bsolved,.*The leader will not notice\./);
  assert.match(table, /Ben,.*over-budget/);
});

test("a solution without a given line continues the built-in exercise, and is stored as done", async (t) => {
  const [solution] = manual("tests/exercises/observed-crash.txt").split("\n");
  const page = await openPage(t, { hash: `${solution}&at=2s&of=observed-crash&in=tools` });
  await result(page, /^You reached the goal/);
  await page.waitForFunction(() => localStorage["raft-playground.done"]?.includes("observed-crash"));
  await button(page, "Start over").click();
  await button(page, "Let time run").waitFor();
  assert.match(await scenario(page), /\ngiven 1 \d+\nwhen commit = 1 on all stop [^\n]+\n$/);
});

test("the link to a right rule shows that rule and its verdict", async (t) => {
  const page = await openPage(t, { hash: "#demo=majority", reducedMotion: "reduce" });
  await page.locator("#rule-answer").fill("1+voters/2");
  await page.locator("#rule-answer").press("Enter");
  await page.locator("#rule-step").getByRole("button", { name: /^Share/ }).click();
  const recipient = await openPage(t, { hash: hashOf(await takeLink(page, /^Your solution/)) });
  await result(recipient, /majority = 1 ?\+ ?voters ?\/ ?2” gives the paper's answers/);
  assert.equal(await recipient.getByText(/guarantees may not hold/).count(), 0);
});

test("on a phone, the whole task and its field are in view", async (t) => {
  const page = await openPage(t, { hash: "#demo=observed-crash", viewport: { width: 390, height: 844 } });
  const field = page.getByRole("textbox", { name: "Caption" });
  await field.waitFor();
  const [inner, outer] = [await field.boundingBox(), await page.locator(".exercise-task").boundingBox()];
  assert.ok(inner.y + inner.height <= outer.y + outer.height, "the field is not cut off");
  assert.equal(await page.locator(".exercise-task").evaluate((task) => task.scrollHeight - task.clientHeight), 0);
  const [tools, stage] = [await button(page, "All tools").boundingBox(), await page.getByRole("main").boundingBox()];
  assert.ok(tools.y + tools.height <= stage.y + stage.height + 1, "the buttons under the picture are in view too");
});

const textHash = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines].join("\n"))}`;

async function studentsLink(page) {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Copy the link for students").click();
  await button(page, "Copied").waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("a teacher's rule exercise has the card of Write Raft, and the paper's own text solves it", async (t) => {
  const exercise = "raft 1\ntitle Homework 4\nabout Repair it.\nservers 4\nrule majority = voters / 2\ngoal rule majority\nat 0ms timeout S1\n";
  const field = (page) => page.locator("#rule-step").getByRole("textbox", { name: "majority" });
  const answer = async (page, rule, verdict) => {
    await field(page).fill(rule);
    await field(page).press("Enter");
    await result(page, verdict);
  };
  const teacher = await openPage(t, { hash: `#text=${encodeURIComponent(exercise)}` });
  await answer(teacher, "voters / 2 + 1", /^Right: /);
  const handout = await studentsLink(teacher);

  const ada = await openPage(t, { hash: hashOf(handout), reducedMotion: "reduce" });
  assert.equal(await field(ada).inputValue(), "voters / 2");
  await answer(ada, "3", /This run has your rule, and violates/);
  await reload(ada);
  await result(ada, "Repair it.");
  await axe(ada);
  await button(ada, /^Share$/).click();
  const wrong = await takeLink(ada, /^Your attempt/);
  await answer(ada, "voters / 2 + 1", /^Right: /);
  await button(ada, "Share as your solution").click();
  const right = await takeLink(ada, /^Your solution/);
  await button(ada, "Start over").click();
  await ada.waitForFunction(() => document.querySelector("#rule-answer")?.value === "voters / 2");

  const ben = await openPage(t, { hash: `#text=${encodeURIComponent(exercise)}`, stored: ["tools", "panel"] });
  await field(ben).fill("7");
  await ben.getByRole("tab", { name: "Rules" }).click();
  await button(ben, "Write the rules yourself").click();
  await ben.locator("#rule-majority").fill("voters / 2 + 1");
  await ben.locator("#rule-majority").press("Enter");
  await button(ben, "Share as your solution").click();
  const inTab = await takeLink(ben, /^Your solution/);
  assert.equal(await field(ben).inputValue(), "voters / 2 + 1");

  await result(await openPage(t, { hash: hashOf(right) }), /gives the paper's answers/);
  await result(await openPage(t, { hash: hashOf(wrong) }), /“majority = 3” does not give/);
  const table = grade(t, exercise, `name,link\nA,${right}\nB,${inTab}\nC,${wrong}\nD,${handout}\n`);
  assert.match(table, /A,solved,[^]*B,solved,[^]*C,not-reached,[^]*D,not-reached,/);
});

test("an exercise with a rule and a condition keeps the student's steps", async (t) => {
  const hash = textHash("servers 3", "rule majority = 9", "goal rule majority", "goal leader and S2 is down", "at 1ms stop Go.");
  const page = await openPage(t, { hash: `${hash}&in=exercise` });
  await page.getByRole("button", { name: /^S2 / }).first().click();
  await button(page, /^Crash/).click();
  await page.locator("#rule-answer").fill("voters / 2 + 1");
  await button(page, "Check this rule").click();
  await result(page, /^Right: /);
  await axe(page);
  await command(page, "seek", { t: 2_000_000 });
  await result(page, /^You reached the goal/);
});

test("no form of sharing has the sample solution, which the author keeps", async (t) => {
  const task = ["servers 3", "goal S2 is down", "given 1", "at 5ms stop Go."];
  const hash = textHash(...task, "# The trick.", "at 20ms crash S2", "mark trick");
  const page = await openPage(t, { hash, stored: ["tools", "panel"] });
  await at(page, 50_000);
  await result(page, /^You reached the goal/);
  const forms = [await studentsLink(page)];

  await button(page, /^Share$/).click();
  await page.getByText("without your sample solution").waitFor();
  for (const id of ["students-link", "share-link", "share-text"]) forms.push(await page.locator(`#${id}`).inputValue());
  for (const form of ["Iframe", "Component", "Code block"]) forms.push(await embedCode(page, form));
  await chooseForm(page, "Picture");
  forms.push(await shownPicture(page));
  await chooseForm(page, "Slides");
  await page.evaluate(() => (window.print = () => {}));
  await button(page, /^Print/).click();
  forms.push(await page.locator(".printed-slides a").last().getAttribute("href"));
  assert.doesNotMatch(await page.getByRole("dialog").innerText(), /trick/);
  await page.keyboard.press("Escape");

  await page.getByRole("tab", { name: "Text" }).click();
  await button(page.getByRole("tabpanel", { name: "Text" }), /^Link/).click();
  forms.push(await page.locator("#editor-link").inputValue());

  for (const form of forms) {
    const link = form.match(/s2\.[\w-]+/)?.[0];
    const text = link ? raftlab("text", `#${link}`) : form;
    assert.match(text, /stop Go\./, form);
    assert.doesNotMatch(text, /crash S2|trick/, form);
  }
  await reload(page);
  await result(page, /^You reached the goal/);
});

test("a picture of a question lacks the link to its answer", async (t) => {
  const story = textHash("servers 3", "at 5ms stop Look.", 'at 9ms ask "Who leads?" (S1) S2');
  for (const [stop, hasLink] of [[1, true], [2, false]]) {
    const page = await openPage(t, { hash: `${story}&stop=${stop}` });
    await chooseForm(page, "Picture");
    await page.getByRole("combobox", { name: "Shows" }).selectOption({ index: 1 });
    await page.locator(".stops-figure").waitFor({ state: "detached" });
    assert.equal((await shownPicture(page)).includes("#s2."), hasLink);
  }
});

test("an exercise without steps waits, explains its missed limit, and each attempt can be shared", async (t) => {
  const hash = `${textHash("servers 3", "goal S2 is down and S3 term = 1 within 1s")}&in=exercise`;
  const page = await openPage(t, { hash });
  await result(page, "Your task");
  assert.deepEqual(await state(page).then(({ t, playing }) => [t, playing]), [0, false]);
  await command(page, "seek", { t: 1_100_000 });
  await result(page, /its time limit of 1s has ended/);
  await button(page, "Start over").click();
  await result(page, "Your task");

  await page.getByRole("button", { name: /^S2 / }).first().click();
  await button(page, /^Crash/).click();
  assert.equal(await button(page, "Go there").count(), 0, "the student has not seen that moment yet");
  await button(page, /^Share$/).click();
  const recipient = await openPage(t, { hash: hashOf(await takeLink(page, /^Your solution/)) });
  await result(recipient, /^This run reaches the goal later/);
  await axe(recipient);
  await button(recipient, "Go there").click();
  await result(recipient, /^You reached the goal/);
});
