// Exercises: the task stays in view, and the page says when its goal is reached or a limit is exceeded.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, goTo, openAction, pause, scenario, state, until } from "./lib/play.mjs";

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
  assert.equal(await caption.count(), 0, "the exercise's own steps come first");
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

test("more than an exercise allows is said at once", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: "#demo=two-leaders&in=tools" });
  await at(page, 1_000_000);
  await button(page, "Crash leader").click();
  await page.getByRole("main").getByText(/is not allowed\. This exercise allows only: 0 crashes/).waitFor();
  await page.keyboard.press("Home");
  await openAction(page, "Write or read …");
  await button(page.getByRole("dialog", { name: "Write" }), "Write").click();
  await page.getByRole("main").getByText(/^This run does not count/).waitFor();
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
