// The game: all levels by mouse, some by keyboard and on a phone, a win with its replay, links, and a homework.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { makeMoves } from "./lib/game.mjs";
import { button, command, openLink, raftlab, state } from "./lib/play.mjs";
import { BEST_SOLUTIONS, bestMoves } from "./lib/shipped.mjs";
import { tapOnce } from "./lib/tap.mjs";

const openPage = pages({ before, after });

const STILL = { reducedMotion: "reduce" };
const PHONE = { viewport: { width: 390, height: 844 }, touch: true };
const BEST = bestMoves();

const win = (page, name) => page.getByRole("region", { name }).and(page.locator(".win-card"));
const level = (page, number) => page.locator("#level-name", { hasText: `Level ${number}:` }).waitFor();
const isBest = (page) => page.getByText("That is the best known number of moves.").waitFor();

/** The number of visible controls that are no moves. */
const otherControls = (page) =>
  page.locator(":is(button, a, input, select):visible").evaluateAll((all) => all.filter((it) => !it.closest(".board-row") && !it.matches(".board-row *")).length);

test("the mouse wins all levels in the best known number of moves, from the start to the end", { timeout: 600_000 }, async (t) => {
  const page = await openPage(t, STILL);
  await page.getByRole("navigation").getByRole("link", { name: /^Play/ }).click();
  for (const [place, moves] of [...BEST.values()].entries()) {
    await level(page, place + 1);
    assert.ok((await otherControls(page)) <= 8);
    await makeMoves(page, moves);
    if (place < 15) await isBest(page);
    assert.ok((await otherControls(page)) <= 8);
    await page.locator(".level-buttons").getByRole("button", { name: place < 15 ? "Next level" : "All levels" }).click();
  }
  await page.getByText("You have finished the game.").waitFor();
  assert.equal(new URL(await page.locator("#solutions-link").inputValue()).hash, BEST_SOLUTIONS);
  await axe(page);
});

test("the keyboard alone wins three levels", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=anyone" });
  const press = async (control) => {
    await control.waitFor();
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    for (let tabs = 0; !(await control.evaluate((it) => it === document.activeElement)); tabs++) {
      assert.ok(tabs < 40, "Tab reaches the control");
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  };
  for (const name of ["anyone", "longer-log", "short-memory"]) {
    await page.waitForURL(`**/#level=${name}`);
    await page.locator("#level-count", { hasText: "0 moves" }).waitFor();
    await makeMoves(page, BEST.get(name), press);
    for (const words of ["Replay my moves against correct Raft", "Next level"]) {
      await page.locator("#win-go-on:focus", { hasText: words }).waitFor();
      await page.keyboard.press("Enter");
    }
  }
  await level(page, 10);
});

test("a finger wins three levels on a phone, no control covers a server, and no pile cuts a line", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t, { ...STILL, ...PHONE, hash: "#level=1" });
  const covered = () => {
    const boxes = (selector) => [...document.querySelectorAll(selector)].map((it) => it.getBoundingClientRect());
    const controls = boxes(".board-row button:not([hidden])");
    const isUnder = (a) => controls.some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom);
    return boxes(".picture :is(.server .face, .server text, .cell)").filter(isUnder).length + document.documentElement.scrollWidth - innerWidth;
  };
  const cutPiles = (piles) => piles.filter((pile) => pile.scrollHeight > pile.clientHeight + 3).map((pile) => pile.textContent);
  const tap = async (control) => {
    await control.waitFor();
    assert.deepEqual(await page.locator(".pile").evaluateAll(cutPiles), []);
    assert.equal(await page.evaluate(covered), 0);
    await tapOnce(control);
  };
  for (const [number, name] of [[5, "echo"], [12, "second-copy"], [15, "figure-8"]]) {
    await openLink(page, `#level=${name}`);
    await level(page, number);
    await makeMoves(page, BEST.get(name), tap);
    await isBest(page);
  }
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight), 0);
  await axe(page);
});

test("the guide of the first levels marks each move", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=1" });
  for (const number of [1, 2]) {
    await level(page, number);
    while ((await page.locator(".win-card").count()) === 0) await page.locator(".board [data-suggested]").last().click();
    await page.getByText("Can you do it in 4 moves?").waitFor();
    await button(page, "Next level").click();
  }
});

for (const colorScheme of ["light", "dark"]) {
  test(`a win shows the harm, and then the move at which the rule saves the value, ${colorScheme}`, async (t) => {
    const page = await openPage(t, { colorScheme, hash: "#level=anyone&moves=t1w11s12t3" });
    await page.locator("#pile-3-2").click();
    await axe(page);
    await button(page, "Deliver all between S2 and S3").click();
    await page.getByText("Can you do it in 4 moves?").waitFor();
    await button(page, "Let a client read x").click();
    await win(page, "C1 was told “saved”, and x=1 is gone.").getByText("C2 reads x through the log, and finds no value.").waitFor();
    assert.equal(await page.locator(".picture .client", { hasText: "C2" }).count(), 1);
    await button(page, "Replay my moves against correct Raft").click();
    await win(page, "Correct Raft, after your move 2").waitFor();
    const card = win(page, "Correct Raft, after your move 5");
    await card.getByText(/S2 does not vote for S3.*S3 is a candidate with 1 of 3 votes\. In your game, S3 is a leader\./).waitFor();
    await card.getByText("In the paper: §5.4.1. Real systems had this bug: akka-raft#30.").waitFor();
    const role = async () => (await state(page)).servers[2].role;
    assert.equal(await role(), "candidate");
    await axe(page);
    await button(page, "Show my game").click();
    assert.equal(await role(), "leader");
  });
}

test("nothing moves by itself, undo is free, and a reload keeps the moves", async (t) => {
  const page = await openPage(t, { hash: "#level=two-votes" });
  const { digest } = await state(page);
  await makeMoves(page, "t1t3s12");
  const later = await state(page);
  await page.keyboard.press("Escape");
  await command(page, "play");
  await page.reload();
  await page.locator("#level-count", { hasText: "3 moves" }).waitFor();
  assert.deepEqual(await state(page), { ...later, playing: false, t: 0 });
  await button(page, "Undo move").click();
  await page.keyboard.press("ArrowLeft");
  await page.locator("#level-count", { hasText: "1 move " }).waitFor();
  await button(page, "Start over").click();
  assert.equal((await state(page)).digest, digest);
  for (const n of [1, 2, 3]) {
    await button(page, "Get a hint").click();
    await page.getByText(`Hint ${n} of 3:`).waitFor();
  }
  await button(page, "Get a hint").click();
  await page.getByText("Time out S1. You can win in 8 moves from here.").waitFor();
});

test("a dead end says so, and the hints lead from there to a win", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=anyone&moves=w11s12s13" });
  await page.getByText("This position cannot be won. Every server has x=1").waitFor();
  await axe(page);
  await button(page, "Go back to move 2").click();
  await page.getByText("The idea: A write is saved on two of three servers.").waitFor();
  await button(page, "Get a hint").click();
  await page.getByText("Time out S3. You can win in 2 moves from here.").waitFor();
  await page.locator(".board [data-suggested]").click();
  await button(page, "Get a hint").click();
  await page.getByText("This move wins.").waitFor();
  for (const control of [".pile", ".pile-card button"]) await page.locator(`${control}[data-suggested]`).first().click();
  await page.locator(".win-card", { hasText: /You win!.*Voters compare logs/ }).waitFor();
});

test("a search without a win claims no proof, and a move in the middle of it ends it", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=old-news&moves=w12" });
  await button(page, "Get a hint").click();
  await page.getByText("The idea: A leader does not know").waitFor();
  await button(page, "Get a hint").click();
  await makeMoves(page, "t2");
  assert.equal((await page.locator("#level-hint").textContent()).trim(), "");
  await button(page, "Get a hint").click();
  await page.getByText("The search finds no win from here.").waitFor({ timeout: 120_000 });
  await button(page, "Go back to the start").click();
  await page.getByText("Time out S2. You can win in 5 moves from here.").waitFor();
});

test("a level with a guide goes on guiding after another move", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=1&moves=t1d121d211w11d121" });
  while ((await page.locator(".win-card").count()) === 0) await page.locator(".board [data-suggested]").last().click();
  await page.getByText("You win!").waitFor();
});

const OWN = "raft 1\nlevel alone\ntitle <b>Alone</b>\nabout Elect a leader.\nservers 3\nrule majority = 1\ngoal leader\nbest 1\n";

/** Runs `raftlab grade --csv` on a class list, with the level above as the file `own`. */
function graded(levels, list) {
  const folder = mkdtempSync(join(tmpdir(), "levels-"));
  for (const [name, text] of [["own", OWN], ["class.txt", list]]) writeFileSync(join(folder, name), text);
  try {
    return raftlab("grade", "--csv", levels === "own" ? join(folder, "own") : levels, join(folder, "class.txt"));
  } catch (error) {
    return error.stdout;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("an instructor's level is shared as a link and as a figure, and its win is graded", async (t) => {
  const page = await openPage(t, { ...STILL, hash: `#text=${encodeURIComponent(OWN)}` });
  await page.locator("#level-name", { hasText: "<b>Alone</b>" }).waitFor();
  await button(page, "Share").click();
  const { hash } = new URL(await page.locator("#share-link").inputValue());
  assert.ok((await page.locator("#share-embed").inputValue()).includes(hash.slice(1)));
  const figure = await openPage(t, { ...STILL, query: "?embed=1", hash, viewport: { width: 640, height: 680 } });
  const { width } = await figure.locator(".level-says").boundingBox();
  assert.ok(width >= 320, `the sentence has only ${width} px`);
  await makeMoves(figure, "t2");
  await win(figure, "You have reached the goal.").waitFor();
  await button(figure, "Share").click();
  const link = await figure.locator("#solutions-link").inputValue();
  assert.match(graded("own", `Ada ${link}\n`), /\n1,Ada,solved,1 of 1 levels,1,1,Ada \S+\n$/);
});

test("one link has all solutions: the page and raftlab give a column for each level", async (t) => {
  const page = await openPage(t, STILL);
  const wrapped = `https://example.org/${BEST_SOLUTIONS}`.replace(/.{70}/g, "$&\n");
  const list = `Ada ${wrapped}\nBen #solved=half.t1w11s12t3s34.two-votes.t1.end\nEve #solved=half.w11s\n`;
  await page.getByRole("link", { name: /^Teach/ }).click();
  await button(page, "Grade solutions …").click();
  await page.getByRole("combobox", { name: "Exercise" }).selectOption("Levels of the game");
  await page.getByRole("textbox", { name: "Level numbers" }).fill("3-4, 7");
  await page.getByText("Or paste the list").click();
  await page.locator("#class-paste").fill(list);
  await button(page, /^Grade$/).click();
  await page.getByText("1 of 3 have won all levels.").waitFor();
  await axe(page);
  const download = page.waitForEvent("download");
  await button(page, "Save the table (CSV)").click();
  const table = readFileSync(await (await download).path(), "utf8");
  assert.equal(table, graded("levels=3-4,7", list));
  assert.deepEqual(table.replace(`"Ada ${wrapped.trim()}"`, "…").trim().split("\n"), [
    "number,name,verdict,reason,levels_won,3 Half is enough,4 Two votes,7 Anyone may lead,text",
    "1,Ada,solved,3 of 3 levels,3,4,8,4,…",
    '2,Ben,not-reached,"1 of 3 levels; 4 Two votes: the moves do not reach the goal",1,5,,,Ben #solved=half.t1w11s12t3s34.two-votes.t1.end',
    "3,Eve,unreadable,the link is incomplete: copy the whole link again,0,,,,Eve #solved=half.w11s",
  ]);
  await page.getByRole("row", { name: /^Ben/ }).getByRole("button").click();
  await page.locator("#level-count", { hasText: "5 moves" }).waitFor();
  assert.equal(await page.evaluate(() => localStorage["raft-playground.levels"]), undefined, "a look stores no win");
});

test("the link with all solutions opens the map, and stores them only on request", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#solved=half.t1w11s12t3s34.end" });
  await page.getByRole("button", { name: "3 Half is enough ✓ 5 moves · best known 4" }).waitFor();
  assert.equal(await page.evaluate(() => localStorage["raft-playground.levels"]), undefined);
  await button(page, "Keep these solutions in this browser").click();
  await button(page, "Continue with level 1").waitFor();
  assert.equal(await page.evaluate(() => localStorage["raft-playground.levels"]), "#solved=half.t1w11s12t3s34.end");
});

test("an exercise has the calm frame, and is solved there", async (t) => {
  const page = await openPage(t, { hash: "#demo=two-leaders" });
  await button(page, "Let time run").waitFor();
  assert.ok((await otherControls(page)) <= 12, `${await otherControls(page)} controls`);
  await axe(page);
  await page.getByRole("button", { name: /^S\d .*leader/ }).click();
  await button(page, "Cut its links").click();
  await button(page, "Let time run").click();
  await page.getByText(/You reached the goal.*Election Safety allows this/).first().waitFor({ timeout: 60_000 });
  await button(page, "All tools").click();
  await page.getByRole("tab", { name: "Settings" }).waitFor();
});

test("a message of a pile unfolds into its fields, and shows its checks only after the delivery", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=two-votes&moves=t1" });
  await page.locator("#pile-1-2").click();
  await button(page, "Fields").click();
  assert.match(await page.locator(".card-fields").innerText(), /candidateId\s+S1\s+lastLogIndex/);
  assert.equal(await page.locator(".check").count(), 0);
  await axe(page);
  await button(page, /^Deliver$/).click();
  await page.locator(".message-card:focus", { hasText: /has reached S2.*Is votedFor null.*S2 votes for S1/ }).waitFor();
  await axe(page);
  await page.keyboard.press("Escape");
  await page.locator("#board-row-2:focus").waitFor({ state: "attached" });
  await makeMoves(page, "d131");
  assert.equal(await page.locator(".message-card").count(), 0, "a folded message opens no card");
});

test("at 200 % zoom, a level shows all three servers", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=two-votes", viewport: { width: 640, height: 400 } });
  await page.locator("#server-3").waitFor();
  const strip = await page.locator(".level-strip").boundingBox();
  for (const server of await page.locator(".server .pick").all()) {
    const { x, y, width, height } = await server.boundingBox();
    assert.ok(y >= 0 && y + height <= 400 && (y + height <= strip.y || x + width <= strip.x), JSON.stringify({ x, y }));
  }
});

test("a hint does not search forever after a visit to the library", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#level=figure-8&moves=t2s23w21" });
  await button(page, "Get a hint").click();
  // One task, so that the library opens before the search has ended.
  await page.locator("#level-hint-button").evaluate((hint) => {
    hint.click();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "o", bubbles: true }));
  });
  await button(page, "Close the library").click();
  await page.locator("#level-hint[aria-busy=false]").waitFor({ state: "attached" });
});
