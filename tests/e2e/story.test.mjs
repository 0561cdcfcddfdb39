// The story and the screen reader: a description of the ring, one polite live region, and every line of the event list.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, goTo, leader, pause, play, showEvents, speed, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";

const openPage = pages({ before, after });

const RUN = (lines) => `#text=${encodeURIComponent(["raft 1", ...lines].join("\n") + "\n")}`;
const region = (page) => page.locator("[aria-live=polite]");

/** Returns the description of the ring for screen readers. */
async function described(page) {
  const tools = await page.context().newCDPSession(page);
  const { nodes } = await tools.send("Accessibility.getFullAXTree");
  await tools.detach();
  const ring = nodes.find(({ name }) => /^Cluster of/.test(name?.value ?? ""));
  return ring?.description?.value ?? "";
}

/** Waits until the description is like this. */
const describedAs = (page, words) => poll(String(words), () => described(page), (now) => words.test(now));

test("the ring is described in sentences while time stands still, and they follow each step", async (t) => {
  const page = await openPage(t, { hash: `${RUN(["servers 5", "seed 3", "set latency 10ms", "at 0ms timeout S2"])}&at=100ms` });
  await describedAs(page, /^Time: 100\.0 ms\. S2 is the leader of term 1\. .*Committed up to entry 1 of 1\./);
  await page.keyboard.press("w");
  await describedAs(page, /Committed up to entry 1 of 1\. (One message is|\d+ messages are) in flight\./);
  await page.keyboard.press("3");
  await page.keyboard.press("c");
  await describedAs(page, /Crashed: S3\./);
  await page.keyboard.press("1");
  await page.keyboard.press("i");
  const parted = await describedAs(page, /S1 is isolated\./);
  assert.match(parted, /are connected\./);
  const before = await described(page);
  await page.keyboard.press("ArrowRight");
  await describedAs(page, new RegExp(`^(?!${before.replaceAll(/[.*+?^$()|[\]]/g, "\\$&")}$)`));
  await axe(page);
  await play(page);
  await until(page, "time runs", (now) => now.playing);
  assert.equal(await described(page), "", "while time runs it would be wrong before it is heard");
});

test("Tab reaches the current line of the event list, and the arrow keys reach the others", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: "#demo=leader-crash&at=585ms" });
  await showEvents(page);
  const stops = page.locator(".story .line[tabindex='0']");
  assert.equal(await stops.count(), 1);
  assert.equal(await stops.getAttribute("aria-current"), "step");
  const lines = page.locator(".story .line");
  const focused = () => lines.evaluateAll((all) => all.indexOf(document.activeElement));
  await stops.focus();
  let line = await focused();
  for (const key of [...Array(5).fill("ArrowUp"), "ArrowDown"]) {
    await page.keyboard.press(key);
    line += key === "ArrowUp" ? -1 : 1;
    await poll(`${key} focuses line ${line}`, focused, (index) => index === line);
  }
  assert.match(await stops.innerText(), /S1 votes for S4/);
  await page.keyboard.press("Enter");
  await until(page, "the moment of that vote", (then) => Math.floor(then.t / 100) === 5654);
  await page.locator(".story .line[aria-current=step]:focus").waitFor();
  assert.equal(await stops.count(), 1);
});

test("after a branch, the story has no line of the other branch", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: `${RUN(["servers 5", "at 0ms timeout S3"])}&at=300ms` });
  await showEvents(page);
  const story = page.getByRole("tabpanel").getByRole("list").first();
  await button(page, "Crash leader").click();
  await story.getByText(/^S3 crashes/).waitFor();
  await button(page, "Step back").click();
  await page.keyboard.press("w");
  await play(page);
  await story.getByText(/commits and applies entry 2/).waitFor();
  assert.equal(leader(await pause(page)).id, "S3");
  assert.doesNotMatch(await story.innerText(), /crashes/);
});

test("a step says what it did, and each step says something", async (t) => {
  const page = await openPage(t, { hash: `${RUN(["servers 3", "seed 3", "set latency 10ms"])}` });
  await pause(page);
  await page.evaluate(() => {
    window.said = [];
    new MutationObserver(() => window.said.push(document.querySelector("[aria-live=polite]").textContent)).observe(
      document.querySelector("[aria-live=polite]"),
      { childList: true, characterData: true, subtree: true },
    );
  });
  for (let n = 0; n < 30; n += 1) {
    await page.keyboard.press("ArrowRight");
    // Texts follow in the frame after.
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  }
  const said = await page.evaluate(() => window.said);
  assert.ok(said.some((line) => /starts an election for term 1/.test(line)), said.join("\n"));
  assert.ok(said.some((line) => /becomes the leader of term 1/.test(line)), said.join("\n"));
  assert.ok(said.some((line) => /arrives\./.test(line)), "what is routine is said, too");
  assert.doesNotMatch(said.join("\n"), /and \d+ more/);
  assert.ok(said.length >= 20, `${said.length} of 30 steps`);
});

test("in play what happened meanwhile is counted, and does not vanish", async (t) => {
  const writes = Array.from({ length: 30 }, (_, n) => `at ${400 + n * 20}ms write x=${n}`);
  const page = await openPage(t, { hash: RUN(["servers 3", "seed 3", "set latency 1ms", ...writes]) });
  await speed(page, "1×");
  await play(page);
  await page.waitForFunction(() => / … and \d+ more$/.test(document.querySelector("[aria-live=polite]").textContent));
  assert.equal(await region(page).count(), 1);
});

test("the story has pages in both directions, and none of its lines is out of reach", async (t) => {
  const writes = Array.from({ length: 150 }, (_, n) => `at ${400 + n * 20}ms write x=${n}`);
  const page = await openPage(t, { stored: ["panel"], hash: `${RUN(["servers 3", "seed 3", "set latency 1ms", ...writes])}&at=5s` });
  await showEvents(page);
  await pause(page);
  const story = page.getByRole("tabpanel").getByRole("list").first();
  const lines = () => story.locator(".line").count();
  const first = await lines();
  const earlier = button(page, "Earlier lines");
  await earlier.click();
  await page.waitForFunction((n) => document.querySelectorAll(".story .line").length > n, first);
  for (let n = 0; (await earlier.isVisible()) && n < 10; n += 1) {
    const before = await lines();
    await earlier.click();
    await page.waitForFunction((n) => document.querySelectorAll(".story .line").length > n, before);
  }
  await story.getByText(/starts an election for term 1/).first().waitFor();
  await axe(page);
  await goTo(page, 500_000);
  await button(page, "Later lines").or(story.getByText("x=149").first()).first().waitFor();
});

test("after a drag along the bar the story holds as much as after one press", async (t) => {
  const writes = Array.from({ length: 150 }, (_, n) => `at ${400 + n * 20}ms write x=${n}`);
  const page = await openPage(t, { stored: ["panel"], hash: `${RUN(["servers 3", "seed 3", "set latency 1ms", ...writes])}&at=5s` });
  await showEvents(page);
  await pause(page);
  const lines = page.getByRole("tabpanel").getByRole("list").first().locator(".line");
  const many = () => lines.count();
  const bar = await page.getByRole("slider", { name: "Time" }).boundingBox();
  const at = (share) => [bar.x + bar.width * share, bar.y + bar.height / 2];
  await page.mouse.move(...at(0.2));
  await page.mouse.down();
  for (let n = 1; n <= 20; n += 1) await page.mouse.move(...at(0.2 + n * 0.015));
  await page.mouse.up();
  await page.waitForFunction(() => document.querySelectorAll(".story .line").length >= 80);
  const [current, pane] = [await page.locator(".line.now").boundingBox(), await page.locator("#pane").boundingBox()];
  assert.ok(current.y >= pane.y && current.y + current.height <= pane.y + pane.height, JSON.stringify({ current, pane }));
  const dragged = await many();
  // A press right after a drag counts as a part of it.
  await frames(page, 15);
  await page.mouse.click(...at(0.5));
  await page.waitForFunction((many) => document.querySelectorAll(".story .line").length === many, dragged);
});

test("every step is every step: arrivals, writes to disks and heartbeats too", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: `${RUN(["servers 3", "seed 3", "set latency 10ms", "set fsync 1ms", "at 0ms timeout S1"])}&at=200ms` });
  await showEvents(page);
  await pause(page);
  await until(page, "a leader", (now) => leader(now)?.id === "S1");
  const story = page.getByRole("tabpanel").getByRole("list").first();
  assert.equal(await story.getByText(/arrives\.$/).count(), 0);
  await button(page, "All events").click();
  await story.getByText(/arrives\.$/).first().waitFor();
  await story.getByText("S1's heartbeat timer expires.").first().waitFor();
  await story.getByText("S1's disk write is complete.").first().waitFor();
  // Each event has its line, and a line leads to its event.
  const { t: now } = await state(page);
  await story.getByRole("button", { name: /arrives\.$/ }).first().click();
  await until(page, "an earlier moment", (there) => there.t < now);
  assert.match(await story.locator("[aria-current=step]").innerText(), /arrives\.|write is on disk|votes|timer/);
});

test("the story tells a screen reader what is new, in one polite region", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await until(page, "a leader", leader);
  const live = page.locator("[aria-live=polite]");
  assert.equal(await live.count(), 1);
  await speed(page, "1/20");
  // All that it says, with the time: what is said and overwritten before a voice begins is not heard.
  await live.evaluate((live) => {
    window.said = [];
    const note = () => said.push({ at: performance.now(), text: live.textContent });
    new MutationObserver(note).observe(live, { characterData: true, childList: true, subtree: true });
  });
  await button(page, /^Crash (the )?leader/).click();
  await page.waitForFunction(() => said.some(({ text }) => /crash/.test(text)));
  // The picture is arranged anew: no reason to talk into it.
  await page.setViewportSize({ width: 1100, height: 700 });
  await page.waitForFunction(() => said.findIndex(({ text }) => /crash/.test(text)) < said.length - 1, null, { timeout: 60_000 });
  const said = await page.evaluate(() => window.said);
  const crash = said.findIndex(({ text }) => /crash/.test(text));
  const next = said[crash + 1];
  assert.ok(next.at - said[crash].at > 1_400, `spoken into: ${JSON.stringify(said)}`);
});

test("a line that is selected a second time has its sentence once", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: `${RUN(["at 0ms timeout S1", "at 100ms crash S2", "at 120ms crash S3"])}&at=130ms` });
  await showEvents(page);
  const [crash, other] = ["S2 crashes", "S3 crashes"].map((hasText) => page.locator(".story .line", { hasText }).first());
  for (const line of [crash, other, crash]) {
    await line.click();
    await line.locator("b .word").first().waitFor();
  }
  assert.match(await crash.locator("b").innerText(), /^S2 crashes\.$/);
});
