// A drawing means what it says after an edit, and a question keeps its answer.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, state, until } from "./lib/play.mjs";
import { Author } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const logs = ({ servers }) => servers.map(({ log }) => log.join(" "));
const text = (...lines) =>
  `#text=${encodeURIComponent(["raft 1", "servers 3", "set network manual", "set no-op off", "drawn", ...lines].join("\n"))}`;

async function atBoard(t, hash) {
  const page = await openPage(t, { hash, reducedMotion: "reduce" });
  await page.locator(".whiteboard").waitFor();
  return [page, new Author(page)];
}

test("in Figure 8 with one more entry for S1, the link still has the entry of term 3", async (t) => {
  const [page, author] = await atBoard(t, "#whiteboard");
  await author.press("Figure 8", "Go to the moves");
  await author.menu("S1", "Crash");
  await author.press("Time out: S5", "Deliver until quiet", "Write: S5", "Edit the start");
  await author.type("S1, entry 3", "2");
  await author.press("Replay the moves");
  await author.keep("S5 writes in term 3.");

  await author.press("Link");
  const link = await page.getByRole("textbox", { name: "Link", exact: true }).inputValue();
  const reader = await openPage(t, { hash: link.slice(link.indexOf("#")), reducedMotion: "reduce" });
  await reader.getByText("S5 writes in term 3.").first().waitFor();
  assert.deepEqual(logs(await state(reader)), ["1 2 2", "1 2", "1", "1", "1 3"]);
});

test("a write without a free client is named on the whiteboard and in Share", async (t) => {
  const [page, author] = await atBoard(t, "#logs=1.1.1.1.1.1.1.1.leader_0_0");
  await author.press("Write: S1");
  const why = "The move “Write: S1” is impossible now: all 8 clients still wait for an answer.";
  await page.locator(".board-note").getByText(why).waitFor();
  await author.keep("Nine?");
  await author.press("Link");
  await page.getByRole("dialog").getByText(why).waitFor();
});

test("a stored start without votes is named as the cause, and a new one elects no second leader", async (t) => {
  const start = ["start S1 term 2 log 1 2", "start S2 term 2 log 1", "start S3 term 1 log 1"];
  const moves = ["timeout S3", "settle", "write x=1 to S3", "settle"].map((move) => `at 0ms ${move}`);
  const [stored] = await atBoard(t, `${text(...start, ...moves)}&in=whiteboard`);
  await stored.keyboard.press("End");
  await stored.getByText(/^The start lets even correct Raft violate a property/).waitFor();
  await axe(stored);

  const [page, author] = await atBoard(t, "#whiteboard");
  await author.logs("S1", "1 2", "1", "1");
  await author.type("Term: S3", "1\n");
  await page.getByText("Raft can reach these logs.").waitFor();
  await author.press("Time out: S3", "Deliver until quiet");
  const { servers } = await until(page, "the election is over", ({ inFlight }) => inFlight === 0);
  assert.equal(servers[2].role, "candidate");
});

for (const [logs, answer] of [
  ["1.2_2.2_1", /Log Matching is violated/],
  ["1.2.1_1_1", /has an older term/],
  ["a:1.1.leader_b:1.2_c:1.2", /cannot be the leader/],
]) {
  test(`the question about ${logs} hides its answer until it is asked for`, async (t) => {
    const [page] = await atBoard(t, `#logs=${logs}&ask`);
    await button(page, "Show the answer").waitFor();
    assert.doesNotMatch(await page.locator("body").textContent(), answer);
    assert.equal(await page.locator("#story-strip").isVisible(), false, "its caption and its picture tell, too");
    await button(page, "Show the answer").click();
    await page.getByText(answer).first().waitFor();
  });
}
