// The cards of the Inspect tab: how the user reaches them, and what they must not reveal. Native tests check their texts.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { actionsOf, cardOf, WALL, WALL_CARDS, WALL_TEXT } from "./lib/cards.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const [OLD_LEADER, LOST, SAFE] = WALL_CARDS;
const COMMIT = /^Show the message: .*S4 commits/;
const EXPLANATIONS = ".inspect-reason, .card-history li, .card-questions, .facts-of";

const wallWith = (line) => `#text=${encodeURIComponent(WALL_TEXT + line)}`;
const explains = (page, { name, reason }) =>
  cardOf(page, name).locator(".inspect-reason", { hasText: reason }).waitFor();
const showsCommit = (page) => page.locator(".check-verdict", { hasText: /S4 commits/ }).waitFor();

async function clickCard(page, card) {
  await page.locator(card.target).click();
  await explains(page, card);
}

async function tabTo(page, control) {
  for (let presses = 0; presses < 30; presses += 1) {
    if ((await control.and(page.locator(":focus")).count()) > 0) return;
    await page.keyboard.press("Tab");
  }
  assert.fail(`Tab does not reach ${control}`);
}

test("one click each explains the old leader and both entries, and two clicks crash a server", async (t) => {
  const page = await openPage(t, { hash: WALL });
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  for (const card of WALL_CARDS) await clickCard(page, card);
  await axe(page);
  await button(page, COMMIT).hover();
  assert.equal(await page.locator(".cell[data-lit]").count(), 3);
  await button(page, COMMIT).click();
  await showsCommit(page);
  await button(page, "Back to 1010.0 ms").click();

  await clickCard(page, OLD_LEADER);
  await axe(page);
  const place = await button(actionsOf(page, "S3"), "Crash").boundingBox();
  await button(actionsOf(page, "S3"), "Crash").click();
  assert.equal((await state(page)).servers[2].role, "down");
  assert.deepEqual(await button(actionsOf(page, "S3"), "Restart").boundingBox(), place);
});

test("the keyboard reaches the same cards, and Escape returns to the picture", async (t) => {
  const page = await openPage(t, { hash: WALL });
  const open = async (card, ...keys) => {
    for (const key of [...keys, "Enter"]) await page.keyboard.press(key);
    await explains(page, card);
    await page.locator(".inspect-card:focus").waitFor();
  };
  await atRest(page);
  await open(OLD_LEADER, "3");
  await page.keyboard.press("Escape");
  await tabTo(page, page.getByRole("group", { name: "Logs, one row per server" }));
  await open(LOST, "End", "ArrowLeft", "ArrowUp");
  await open(SAFE, "Escape", "ArrowRight");
  await tabTo(page, button(page, COMMIT));
  await page.keyboard.press("Enter");
  await showsCommit(page);
  await button(page, "Back to 1010.0 ms").press("Enter");
  await page.locator(".inspect-card:focus").waitFor();

  await open(OLD_LEADER, "3");
  await tabTo(page, button(actionsOf(page, "S3"), "Crash"));
  await page.keyboard.press("Enter");
  assert.equal((await state(page)).servers[2].role, "down");
});

test("a name opens its card, and a time goes to its moment with a way back", async (t) => {
  const page = await openPage(t, { hash: WALL });
  await clickCard(page, LOST);
  const present = await state(page);
  await cardOf(page, LOST.name).getByRole("link", { name: "entry 3" }).first().click();
  await explains(page, SAFE);
  const card = cardOf(page, SAFE.name);
  const lines = await card.getByRole("listitem").allTextContents();
  await button(card, /^Go to/).click();
  await card.getByRole("heading", { name: /on S4$/ }).waitFor();
  assert.deepEqual(await card.getByRole("listitem").allTextContents(), lines);
  await button(card, "Back to 1010.0 ms").click();
  await explains(page, SAFE);
  assert.deepEqual(await state(page), present);
  await card.getByRole("link", { name: "C1" }).first().click();
  await button(cardOf(page, "C1"), "Is this linearizable?").waitFor();
});

test("a card does not pause the run, and follows it", async (t) => {
  const page = await openPage(t, { hash: WALL });
  await command(page, "play");
  await page.locator("#server-3 .face").click({ force: true });
  await explains(page, OLD_LEADER);
  await page.keyboard.press("e");
  await page.getByRole("heading", { name: "S3 follower in term 3" }).waitFor();
  assert.ok(!(await cardOf(page, "S3").innerText()).includes(OLD_LEADER.reason));
  assert.equal((await state(page)).playing, true);
});

test("beside a tool a server has a menu, which leads to its card and to a stale read", async (t) => {
  const page = await openPage(t, { hash: WALL });
  await page.getByRole("tab", { name: "Settings" }).click();
  await page.locator(OLD_LEADER.target).click();
  await page.locator(".settings-panel").waitFor();
  await button(actionsOf(page, "S3"), "Inspect").click();
  await page.getByRole("tab", { name: "Inspect", selected: true }).waitFor();
  await button(page, "Read from it").click();
  await button(page, "Read x locally").click();
  await button(cardOf(page, "S3"), "Close").click();
  await page.locator(".settings-panel").waitFor();
  assert.match(await scenario(page), /set reads local\n.*read x from S3/);
});

test("a struck-out entry and a snapshot have cards, and a server's earlier events unfold", async (t) => {
  const steps = "at 1010ms heal\nat 1010ms heartbeat S4\nat 1500ms snapshot S3\nat 1500ms isolate S3";
  const page = await openPage(t, { hash: `${wallWith(steps)}&at=1010ms&in=tools`, reducedMotion: "reduce" });
  const removed = page.locator("#log-3 .replaced");
  for (let time = 1_020_000; time < 1_500_000 && (await removed.count()) === 0; time += 20_000) {
    await command(page, "seek", { t: time });
  }
  await removed.click();
  await explains(page, LOST);

  await command(page, "seek", { t: 1_510_000 });
  await page.locator("#log-3 .cell.folded").click();
  await page.getByText("On S3, a snapshot of the state machine replaces the log").waitFor();

  await page.locator(OLD_LEADER.target).click();
  const card = cardOf(page, "S3");
  assert.ok(await button(card, "Cut its links").isDisabled());
  assert.equal(await card.getByRole("listitem").count(), 3);
  await button(card, "Earlier events").click();
  await card.getByRole("listitem").filter({ hasText: "leader of term 1" }).first().waitFor();
});

test("the remark about a refused vote opens the request", async (t) => {
  const text =
    "raft 1\nservers 3\nset latency 10ms\nstart S2 log 1\nstart S3 log 1\nstart S1 term 1\nat 0ms timeout S1";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=30ms&in=tools` });
  await atRest(page);
  await page.locator(".remark", { hasText: "refused S1" }).last().click({ force: true });
  await page.getByRole("dialog", { name: "RequestVote has reached S3" }).waitFor();
});

test("in a story an entry has a card without links in time, until the next stop", async (t) => {
  const page = await openPage(t, { hash: `${wallWith("at 1010ms stop Entry 3 is here.")}&stop=1` });
  await clickCard(page, SAFE);
  await cardOf(page, SAFE.name).getByRole("listitem").first().waitFor();
  assert.equal(await page.locator(".card-history button:visible").count(), 0);
  await button(page, /Back/).click();
  await cardOf(page, SAFE.name).waitFor({ state: "detached" });
});

test("an embed with events starts on them, and has the cards", async (t) => {
  const page = await openPage(t, { query: "?embed=1&poster=0&view=rows,events", hash: WALL });
  await page.getByRole("tab", { name: "Events", selected: true }).waitFor();
  await clickCard(page, SAFE);
  await clickCard(page, OLD_LEADER);
  await page.getByRole("dialog", { name: "Actions for S3" }).waitFor();
});

test("during an open question, cards have only state and actions", async (t) => {
  const hash = `${wallWith('at 1010ms ask "Can S3 commit?" Yes (No)')}&at=1009ms&in=tools`;
  const page = await openPage(t, { hash });
  await page.locator(EXPLANATIONS).first().waitFor();
  await command(page, "play");
  await button(page, /^Yes/).waitFor();
  for (const { name, target } of [LOST, SAFE, { name: "C1", target: "#client-1" }, OLD_LEADER]) {
    await page.locator(target).click();
    await page.keyboard.press("/");
    assert.doesNotMatch(await cardOf(page, name).innerText(), /committed|linearizable|Why/);
    assert.equal(await page.locator(EXPLANATIONS).count(), 0, name);
  }
  await cardOf(page, "S3").getByText("votedFor").waitFor();
  await button(actionsOf(page, "S3"), "Crash").waitFor();
  await button(page, /^No$/).click();
  await button(page, "Continue").click();
  await until(page, "the run goes on", ({ playing }) => playing);
  await explains(page, OLD_LEADER);
});

test("an exam has no card, state or read mode", async (t) => {
  const page = await openPage(t, { query: "?embed=1&poster=0&exam=1&view=all&controls=all", hash: WALL });
  for (const target of [LOST.target, SAFE.target, "#client-1", OLD_LEADER.target]) {
    await page.locator(target).click();
    await page.keyboard.press("/");
    assert.equal(await page.locator(".inspect, .card-place").count(), 0, target);
  }
  assert.doesNotMatch(await actionsOf(page, "S3").innerText(), /votedFor|Inspect|Read/);
});
