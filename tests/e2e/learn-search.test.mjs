// A question, a name of the paper, a line of a log or a link leads to an answer, and to the run that shows it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, paste, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const LINE =
  '{"level":"warn","caller":"etcdserver/server.go:1423","msg":"rejecting member add request; not enough healthy members","error":"etcdserver: unhealthy cluster"}';

/** Types into the search field of the library. */
async function ask(page, words) {
  await page.keyboard.press("o");
  const field = page.locator(".library").getByRole("combobox", { name: "Ask a question, or paste a line of your log" });
  await field.fill(words);
  return page.getByRole("listbox", { name: "Answers, best match first" });
}

test("a question is answered, and Enter opens the moment that shows it", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  const answers = await ask(page, "why is votedFor on disk");
  const first = answers.getByRole("option").first();
  assert.match(await first.innerText(), /^Why must votedFor be on disk.*\s+A server has one vote in each term/);
  assert.equal(await first.getAttribute("aria-selected"), "true");
  await axe(page);
  await page.keyboard.press("Enter");
  await until(page, "the moment", (now) => now.t === 119_000 && !now.playing);
  await page.getByRole("banner").getByText(/^A lost vote/).waitFor();
  await button(page, "Experiment from here").click();
  await page.getByRole("region", { name: "Notices" }).getByText(/^A server has one vote in each term/).waitFor();
  await axe(page);
});

test("the arrow keys choose another answer", async (t) => {
  const page = await openPage(t, { paused: true });
  const answers = await ask(page, "figure 8");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowUp");
  const chosen = answers.locator("[aria-selected=true]");
  assert.equal(await chosen.getAttribute("id"), await page.locator("#library-words").getAttribute("aria-activedescendant"));
  assert.equal(await answers.getByRole("option").nth(1).getAttribute("aria-selected"), "true");
});

test("the arrow keys keep the chosen row in view", async (t) => {
  const page = await openPage(t, { paused: true });
  await page.setViewportSize({ width: 1000, height: 340 });
  await page.getByRole("combobox", { name: /^Ask a question/ }).fill("why is raft safe");
  const list = page.locator(".question-results");
  await list.getByRole("option").nth(2).waitFor();
  assert.ok(await list.evaluate((box) => box.scrollHeight > box.clientHeight + 40), "some rows are out of view");

  // The choice wraps around to the last row, and then back to the first.
  for (const key of ["ArrowUp", "ArrowDown"]) {
    await page.keyboard.press(key);
    await page.waitForFunction(() => {
      const box = document.querySelector(".question-results").getBoundingClientRect();
      const title = document.querySelector(".question-results [aria-selected=true] b").getBoundingClientRect();
      return title.top >= box.top && title.bottom <= box.bottom;
    });
  }
  assert.equal(await list.getByRole("option").first().getAttribute("aria-selected"), "true");
});

test("a title finds itself, also after a change of the language", async (t) => {
  const page = await openPage(t, { paused: true });
  const field = page.getByRole("search").getByRole("combobox");
  const first = page.locator(".question-results").getByRole("option").first();
  await field.fill("Who may lead");
  await first.getByText(/^Chapter \d+ of 21 · Who may lead$/).waitFor();
  await field.blur();

  await page.keyboard.press("?");
  await page.getByRole("combobox", { name: "Language" }).selectOption("zh-Hans");
  await page.getByRole("heading", { name: "图例与按键" }).waitFor();
  await page.keyboard.press("Escape");
  await field.fill("服务器会说谎吗？");
  await first.getByText("服务器会说谎吗？").waitFor();
});

test("a line of a log opens its run, with the fix and the reader's own numbers beside it", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  const answers = await ask(page, LINE);
  assert.match(await answers.getByRole("option").first().innerText(), /^A membership change is refused.*Possible causes.*Read-only checks.*See the mechanism/s);
  await page.keyboard.press("Enter");
  await button(page, "Compare with the fix").click();
  const dialog = page.getByRole("dialog", { name: "Compare", exact: true });
  await dialog.getByRole("region", { name: "Remove the dead member first" }).waitFor();
  await page.keyboard.press("Escape");

  await button(page, "Your numbers").click();
  const card = page.getByRole("region", { name: "Your cluster" });
  const says = (words) => card.getByText(words).waitFor({ timeout: 120_000 });
  await says(/^The leader crashes: there is no leader for 1\.\d s in the median run/);
  const set = async (name, value) => {
    await card.getByRole("spinbutton", { name }).fill(value);
    await page.keyboard.press("Tab");
  };
  await set("Servers", "5");
  await set("Sites", "2");
  await says(/^Site 1 fails \(S1, S2 and S3\): the cluster stops until the site is back/);
  await axe(page);
  // A number that no cluster has becomes the nearest one.
  await set("Servers", "99");
  assert.equal(await card.getByRole("spinbutton", { name: "Servers" }).inputValue(), "9");
  await set("Sites", "1");
  await says(/^The leader crashes:/);
  const link = await card.getByRole("link", { name: "Open this run" }).first().getAttribute("href");
  const run = await openPage(t, { hash: link });
  await run.getByRole("banner").getByText("Your cluster: the leader crashes").waitFor();
  assert.equal((await state(run)).servers.length, 9);
});

test("homework leads to the exercises, and a link opens", async (t) => {
  const page = await openPage(t, { paused: true });
  await ask(page, "homework");
  await page.keyboard.press("Enter");
  await button(page, "Grade solutions …").waitFor();
  await page.keyboard.press("Escape");
  await ask(page, "https://example.org/raft/#demo=figure-8&at=438ms");
  await page.keyboard.press("Enter");
  await until(page, "the moment", (now) => now.t === 438_000);
});

test("a pasted log is found by the line that says most, and can be checked", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  const answers = await ask(page, "");
  const log = `S1 became follower at term 5\n${LINE}\nS1 became leader at term 6`;
  await paste(page, log);
  assert.match(await answers.getByRole("option").first().innerText(), /^A membership change is refused/);
  assert.deepEqual(await answers.locator("code").allInnerTexts(), [LINE], "the line behind the answer");
  await answers.getByRole("option", { name: "Check this log for violations" }).click();
  await page.getByRole("dialog", { name: "Check your own Raft's log" }).waitFor();
  await page.getByRole("dialog").getByText("Read-only checks").waitFor();
  await axe(page);
  await button(page, "See the mechanism").click();
  await page.getByRole("banner").getByText(/^The new member is added before/).waitFor();
});

test("an answer stands beside its run without all tools, and leads back to the lesson where it was", async (t) => {
  const page = await openPage(t, { hash: "#lesson=split-vote" });
  await button(page, /^Let the timers/).click();
  const lesson = page.getByRole("region", { name: "Extra 2 · Split vote" });
  const { t: left } = await until(page, "the first text", (now) => now.t > 0 && !now.playing);
  const text = await lesson.locator(".stop-heading").innerText();
  await page.getByRole("combobox", { name: /^Ask a question/ }).fill("what is a term");
  await page.keyboard.press("Enter");
  const answer = page.getByRole("region", { name: "Answer" });
  await answer.getByText(/^A term is a period with at most one leader/).waitFor();
  assert.equal(await button(page, "Partition …").count(), 0);
  await axe(page);
  await page.getByRole("link", { name: "Back to the chapter" }).click();
  await until(page, "the same moment", (now) => now.t === left);
  await lesson.getByText(text).waitFor();
});

test("an answer leads to the lesson that explains it", async (t) => {
  const page = await openPage(t, { paused: true });
  await page.getByRole("combobox", { name: /^Ask a question/ }).fill("why is an entry on a majority not committed");
  await page.keyboard.press("Enter");
  const answer = page.getByRole("region", { name: "Answer" });
  await answer.getByRole("button", { name: "Show why not" }).click();
  await answer.getByText(/^Many people think that an entry on a majority can never be lost\. Here a leader counts/).waitFor();
  await button(page, "Open chapter 12").click();
  await page.getByRole("region", { name: /^Chapter 12 of 21/ }).waitFor();
});

test("a pasted log of etcd fills the numbers of the cluster, and the page names settings that fit", async (t) => {
  const page = await openPage(t, { paused: true });
  await page.getByRole("combobox", { name: /^Ask a question/ }).focus();
  await paste(page, `{"msg":"starting an etcd server","heartbeat-interval":"200ms","election-timeout":"1s"}
{"level":"warn","msg":"slow fdatasync","took":"2.5s","expected-duration":"1s"}`);
  await page.keyboard.press("Enter");
  const card = page.getByRole("region", { name: "Your cluster" });
  const value = (name) => card.getByRole("spinbutton", { name }).inputValue();
  assert.deepEqual([await value("Slow disk write, ms"), await value("Heartbeat, ms")], ["2500", "200"]);
  await card.getByText(/--heartbeat-interval=100 --election-timeout=2800\. The price: .* 2\.8 s to 5\.6 s/).waitFor();
  await button(card, "Try these settings").click();
  assert.equal(await value("Election timeout, ms"), "2800");
  await axe(page);
});

test("an empty result says what to try", async (t) => {
  const page = await openPage(t, { paused: true });
  await ask(page, "xylophone");
  await page.getByText(/^Nothing fits\. Try fewer words, a name such as nextIndex/).waitFor();
  await axe(page);
});
