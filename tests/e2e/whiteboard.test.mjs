// The whiteboard away from the prepared stories: the switch, the way back, the start, limits, embeds and exams.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import JSZip from "jszip";

import { axe, pages } from "./lib/browser.mjs";
import { eventually } from "./lib/place.mjs";
import { button, command, leader, link, scenario, state, until } from "./lib/play.mjs";
import { Author, card, turn } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const text = (...lines) => `#text=${encodeURIComponent(["raft 1", "servers 3", ...lines].join("\n"))}`;
const STORY = text(
  "set network manual",
  ...["stop One.", "timeout S1", "stop Two.", "deliver S1->S2", "stop Three."].map((it) => `at 0ms ${it}`),
);
const caption = (page, words) => page.locator(".kept-caption").getByText(words, { exact: true }).waitFor();

async function atBoard(t, options) {
  const page = await openPage(t, options);
  await page.locator(".whiteboard").waitFor();
  return [page, new Author(page)];
}

test("the switch alone changes nothing, and messages in flight become cards", async (t) => {
  const page = await openPage(t, {
    hash: `${text("at 0ms timeout S1", "at 1s crash S1")}&at=2ms`,
    reducedMotion: "reduce",
  });
  const [run, written] = [await state(page), await scenario(page)];
  await turn(page, true);
  assert.equal(await page.locator(".pile").count(), 2);
  await axe(page);
  await turn(page, false);
  assert.deepEqual([await state(page), await scenario(page)], [run, written]);

  await turn(page, true);
  await new Author(page).pile(1, 3, "Deliver");
  const moved = await state(page);
  assert.deepEqual([moved.t, moved.servers.map(({ vote }) => vote)], [2_000, ["S1", null, "S1"]]);
  await page.reload();
  assert.match(await card(page), /S3 .*restarts its timer, and replies true/);
  assert.equal((await state(page)).digest, moved.digest);
  await button(page, /^Remove move 1/).click();
  assert.equal((await state(page)).digest, run.digest);
});

test("a move in a lesson leads back, and in Auto a crashed leader is replaced in time", async (t) => {
  const page = await openPage(t, { hash: "#lesson=leftover-entry&stop=1" });
  await page.locator("#server-1").waitFor();
  await page.getByText("Experiment from here").click();
  await turn(page, true);
  const start = await state(page);
  await button(page, "Heal links").click();
  await new Author(page).menu(leader(start).id, "Crash");
  await turn(page, false);
  await command(page, "seek", { t: start.t + 1_000_000 });
  assert.ok(leader(await state(page)).term > leader(start).term);
  await link(page, "Back to the chapter").click();
  await until(page, "the stop", ({ digest }) => digest === start.digest);
});

test("a move at an earlier stop is inserted, Auto edits nothing, and Undo and Redo have keys", async (t) => {
  const [page, author] = await atBoard(t, { hash: `${STORY}&in=board` });
  await caption(page, "One.");
  await page.keyboard.press("PageDown");
  await caption(page, "Two.");
  const stops = page.getByRole("button", { name: /^Stop \d/ });
  await author.menu("S2", "Crash");
  await turn(page, false);
  await turn(page, true);
  await stops.nth(2).click();
  assert.equal((await state(page)).servers[1].vote, null);
  await author.press("The caption still fits", "Undo", "Undo");
  await page.keyboard.press("ControlOrMeta+Shift+z");
  await button(page, "The caption still fits").waitFor();
  await page.keyboard.press("ControlOrMeta+z");
  await caption(page, "Two.");
  await author.press("Edit caption");
  await author.keep("Second.");
  await author.press("Previous stop", "Remove stop");
  assert.match(
    await scenario(page),
    /manual\nat 0ms timeout S1\nat 0ms stop Second\.\nat 0ms deliver S1->S2\nat 0ms stop Three\.\n$/,
  );
});

test("a refused leader changes no term, and another start keeps the captions", async (t) => {
  const [page, author] = await atBoard(t, { hash: "#board" });
  await author.logs("S1", "1", "1 2", "1 2");
  await author.type("Term: S1", "3\n");
  await author.choose("Role: S1", "leader");
  await page
    .getByRole("alert")
    .getByText(/^S1 cannot be the leader of term 3\..* The log of S2 is more up to date/)
    .waitFor();
  assert.equal(await author.control("textbox", "Term: S1").inputValue(), "3");
  assert.equal(leader(await state(page)), undefined);
  await author.choose("Role: S2", "leader");
  await author.type("Term: S2", "3\n");
  await author.press("Heartbeat: S2");
  await author.keep("A heartbeat.");
  await author.press("Edit the start");
  await author.choose("Role: S2", "follower");
  await page
    .getByRole("alert")
    .getByText(/^The move “Heartbeat: S2” is impossible now/)
    .waitFor();
  await author.press("Remove this move", "Stop 1: A heartbeat.");
  await caption(page, "A heartbeat.");
});

test("names and captions stay text in the page, the scenario and a presentation, and too long ones are refused", async (t) => {
  const [page, author] = await atBoard(t, { hash: "#board" });
  const [name, words] = ['<b>"领导"&', "<img src=x onerror=alert(1)> 'a' & \"日志\" # S1"];
  await author.servers(name);
  await author.type("Name: S2", `${"长".repeat(21)}\n`);
  await page
    .getByRole("alert")
    .getByText(/21 characters, and 20 are allowed/)
    .waitFor();
  await author.press(`Time out: ${name}`);
  await author.pile(1, 2, "Deliver");
  assert.ok((await card(page)).includes(`candidateId ${name}`));
  const { digest } = await state(page);
  await author.control("textbox", "Caption").fill("x".repeat(5_000));
  await author.press("Keep this stop");
  await page.getByText(/5,?000 characters, and \d+ are allowed/).waitFor();
  assert.equal((await state(page)).digest, digest);
  await author.control("textbox", "Caption").fill("");
  await page.keyboard.insertText(words.replace(" &", "\n&"));
  await author.press("Keep this stop");
  await caption(page, words);
  assert.equal(await page.locator(".app img").count(), 0);
  const written = await scenario(page);
  assert.ok(written.includes(`name S1 ${name}\n`) && written.endsWith(`stop ${words}\n`), written);

  await author.press("Slides");
  const [download] = await Promise.all([page.waitForEvent("download"), author.press("Save for PowerPoint")]);
  const zip = await JSZip.loadAsync(readFileSync(await download.path()));
  const files = await Promise.all(zip.file(/slides\/slide\d+\.xml$|\.svg$/).map((file) => file.async("string")));
  const texts = await page.evaluate((files) => {
    const roots = files.map((it) => new DOMParser().parseFromString(it, "text/xml").documentElement);
    return roots.map((root) => `${root.textContent} ${root.querySelector("[descr]")?.getAttribute("descr")}`);
  }, files);
  assert.ok(texts.some((it) => it.includes(words)) && texts.some((it) => it.includes(name)), texts.join("\n"));
  assert.ok(files.every((it) => !it.includes("<img") && !it.includes("<b>")));
});

test("Figure 7 with more than twenty waiting messages: each pile can be pressed, and no row moves", async (t) => {
  const [page, author] = await atBoard(t, { hash: "#board=figure-7", colorScheme: "dark" });
  await axe(page);
  await author.press("Heartbeat: L");
  const row = await page.locator("#server-7 .pick").boundingBox();
  await author.press("Time out: (a)", "Time out: (c)", "Time out: (d)");
  assert.equal((await state(page)).inFlight, 24);
  for (const pile of await page.locator(".pile").all()) await pile.click({ trial: true });
  await author.pile(1, 7, "Deliver");
  assert.match(await card(page), /Does entry 10 \(prevLogIndex\) have prevLogTerm\? No\. It has term 3, not 6\./);
  await page.waitForFunction(() => document.querySelector(".line-to-entry path").getAttribute("d"));
  assert.deepEqual(await page.locator("#server-7 .pick").boundingBox(), row);
  await axe(page);
});

test("a new card slides from its sender to its receiver, unless motion is reduced", async (t) => {
  const [page, author] = await atBoard(t, { hash: "#board", reducedMotion: "reduce" });
  await author.press(/^Go to the moves/, "Time out: S1");
  assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const heights = await page.evaluate(() => {
    const middle = (selector) =>
      ((box) => Math.round(box.top + box.height / 2))(document.querySelector(selector).getBoundingClientRect());
    const card = document.querySelector("#board-row-3 .flying-card");
    card.style.animationPlayState = "paused";
    const at = (time) => {
      card.getAnimations()[0].currentTime = time;
      return middle("#board-row-3 .flying-card");
    };
    return [at(0) - middle("#server-1 .pick"), at(449) - middle("#pile-1-3")];
  });
  assert.ok(
    heights.every((gap) => Math.abs(gap) <= 3),
    `${heights}`,
  );
});

test("with a slow disk, the board offers to let time pass", async (t) => {
  const [page, author] = await atBoard(t, { hash: `${text("set network manual", "set fsync 5ms")}&in=board` });
  await author.press("Time out: S1", "Let time pass");
  assert.equal((await state(page)).t, 5_000);
  await page.locator("#pile-1-2").waitFor();
});

test("the proposed caption tells all moves since the previous still", async (t) => {
  const [page, author] = await atBoard(t, { hash: `${text("set network manual", "at 0ms stop One.")}&in=board` });
  await author.menu("S1", "Time out");
  await author.menu("S3", "Crash");
  const expected = "S1 starts an election for term 1, and asks for votes. S3 crashes.";
  const proposed = () => page.getByRole("textbox", { name: "Caption" }).inputValue();
  assert.equal(await eventually(proposed, expected), expected);
});

test("an embed of a moment takes moves, and one in an exam shows neither checks nor rules", async (t) => {
  const figure = { hash: `${STORY}&in=board`, viewport: { width: 800, height: 520 } };
  const [page, reader] = await atBoard(t, { ...figure, hash: `${STORY}&event=5&in=board`, query: "?embed=1" });
  await page.locator(".poster").waitFor({ state: "detached" });
  await caption(page, "Three.");
  await reader.press("Deliver the reply");
  assert.match(await card(page), /S1 is the leader of term 1/);
  await axe(page);

  const [exam, student] = await atBoard(t, { ...figure, query: "?embed=1&exam=1" });
  await student.press("Next stop", "Next stop");
  await caption(exam, "Three.");
  assert.equal((await exam.locator(".check").count()) + (await exam.getByText(/Correct Raft|Broken rules/).count()), 0);
});

test("a low card scrolls to the check that decided, and the line starts there", async (t) => {
  const moves = ["timeout S1", "settle", "write x=1", "deliver S1->S2", "stop Stored."].map((it) => `at 0ms ${it}`);
  const hash = `${text("set network manual", ...moves)}&event=5&in=board`;
  const [page] = await atBoard(t, { hash, query: "?embed=1", viewport: { width: 800, height: 460 } });
  await page.waitForFunction(() => {
    const parts = [".check.decides", ".check-verdict", ".line-to-entry path"];
    const [check, verdict, line] = parts.map((part) => document.querySelector(part)?.getBoundingClientRect());
    const hasScrolled = document.querySelector(".card-body")?.scrollTop > 0;
    return hasScrolled && check.bottom <= verdict.top && line.top < check.bottom && line.bottom > check.top;
  });
});

test("an exercise is solved by hand under its task", async (t) => {
  const page = await openPage(t, { hash: "#demo=two-leaders&at=1s", reducedMotion: "reduce" });
  await turn(page, true);
  const [author, start] = [new Author(page), await state(page)];
  const other = start.servers.find(({ role }) => role === "follower").id;
  await page.getByRole("region", { name: "Your task" }).waitFor();
  await author.menu(leader(start).id, "Cut its links");
  await author.press(`Time out: ${other}`, "Deliver until quiet");
  await page.locator(".exercise-task .goal[data-reached=true]").waitFor();
});

test("Auto shows no filler for the entries of Figure 8", async (t) => {
  const page = await openPage(t, { hash: "#board", reducedMotion: "reduce" });
  await new Author(page).press("Figure 8");
  await turn(page, false);
  await command(page, "pause");
  // Only the whole list has the setup, which writes these entries.
  await page.getByRole("tab", { name: "Events" }).click();
  await button(page, "All events").click();
  for (const time of [1_000, 600_000]) {
    await command(page, "seek", { t: time });
    for (const name of ["Events", "Inspect"]) {
      await page.getByRole("tab", { name }).click();
      const line = name === "Events" ? /S\d/ : /network auto/;
      await page.getByRole("tabpanel", { name }).getByText(line).first().waitFor();
      assert.doesNotMatch(await page.locator("#app").ariaSnapshot(), /_=_/);
    }
  }
});
