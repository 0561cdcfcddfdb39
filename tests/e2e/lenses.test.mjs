// Lenses on the cluster: quorum, knowledge and commitment.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { atRest, centreOf } from "./lib/picture.mjs";
import { button, goTo, showEvents } from "./lib/play.mjs";

const openPage = pages({ before, after });

const WRITE = `#text=${encodeURIComponent(
  "raft 1\nservers 5\nclients 1\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n",
)}&at=125ms`;

const lens = (page) => page.getByRole("region", { name: "Highlights" });
const says = (page) => lens(page).getByRole("listitem").allTextContents();
const server = (page, id) => page.getByRole("button", { name: new RegExp(`^${id} .*(leader|follower|candidate)`) });

test("quorum: servers are chosen by click and by key, and it says whether they decide", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: WRITE });
  await button(page, "Highlight …").click();
  await lens(page).getByRole("button", { name: /^Quorum/ }).click();
  for (const id of ["S2", "S4"]) {
    await atRest(page);
    // The middle between a server and its words is inside the ring, where a message can be.
    const { x, y } = await centreOf(page, id);
    await page.mouse.click(x, y);
  }
  assert.match((await says(page))[0], /S2 and S4: no majority \(2 of 5, 3 needed\)/);
  await page.keyboard.press("5");
  const lines = await says(page);
  assert.match(lines[0], /^✓ S2, S4 and S5: a majority \(3 of 5/);
  assert.match(lines[1], /voted for S1 in term 1/);
  assert.match(lines[2], /Entry 2 of term 1 is on S1, S2, S3, S4 and S5/);
  assert.equal(await page.locator(".server[data-mark=picked]").count(), 3);
  assert.equal(await page.getByRole("dialog").count(), 0, "no menu opens");
  await page.keyboard.press("5");
  assert.match((await says(page))[0], /no majority/);
  await axe(page);
  await page.keyboard.press("q");
  await lens(page).waitFor({ state: "detached" });
  assert.equal(await page.locator("[data-mark=picked]").count(), 0);
});

test("quorum: in joint consensus both configurations are counted", async (t) => {
  const page = await openPage(t, { stored: ["tools"], hash: "#demo=joint-consensus&at=230ms" });
  for (const key of ["q", "2", "3"]) await page.keyboard.press(key);
  assert.match((await says(page))[0], /^✕ S2 and S3: not a majority of both configurations \(C_old: 2 of 3, 2 needed; C_new: 0 of 3/);
  for (const key of ["4", "5"]) await page.keyboard.press(key);
  assert.match((await says(page))[0], /^✓ .* a majority of both configurations/);
});

test("knowledge: what a server has not been told is grey, and what it believes is said", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel", "diagram"], hash: WRITE });
  await showEvents(page);
  await page.keyboard.press("b");
  // The leader: all have the write, and it cannot know yet.
  assert.match((await says(page))[0], /^The view of S1/);
  assert.match((await says(page))[1], /S2: follower of term 1.*matchIndex 1, nextIndex 2/);
  const grey = (id) =>
    page.locator(`#log-${id.slice(1)}`).locator(".cell[data-mark=unknown]").count();
  assert.deepEqual([await grey("S1"), await grey("S2")], [0, 1]);
  // S3 was sent both entries by S1, and was told of no other log.
  await server(page, "S3").click();
  assert.match((await says(page))[0], /^The view of S3/);
  assert.deepEqual([await grey("S1"), await grey("S2"), await grey("S3")], [0, 2, 0]);
  assert.ok((await page.locator("#lens-fog").getAttribute("d")).length > 0, "the rest of the diagram lies in the dark");
  const dark = page.locator(".line[data-mark=unknown]", { hasText: "S2 stores entry 2" });
  await dark.waitFor({ state: "attached" });
  // It follows time: the heartbeat that tells S3 of the commit.
  await goTo(page, 190_000);
  await page.getByText(/S1: leader of term 1/).waitFor();
});

test("commit: each entry is on so many, safe or not, and known by whom", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"], hash: WRITE });
  await page.keyboard.press("g");
  assert.match((await says(page))[0], /^2 x=1 \(term 1\): on 5 of 5 · ✓ safe, but no server knows it yet/);
  await goTo(page, 135_000);
  await page.getByText(/on 5 of 5 · ✓ safe · commit known to S1$/).waitFor();
  await page.getByText("5/5✓").first().waitFor({ state: "attached" });
  // Figure 8: a majority is not enough.
  await page.keyboard.press("g");
  const text = "raft 1\nservers 5\nstart S1 term 4 log 1 2\nstart S2 term 4 log 1 2\nstart S3 term 4 log 1 2\nstart S4 term 3 log 1\nstart S5 term 3 log 1 3\n";
  const figure = await openPage(t, { hash: `#text=${encodeURIComponent(text)}` });
  await figure.keyboard.press("g");
  await figure.getByText(/\(term 2\): on 3 of 5 · ✕ not committed yet: a majority stores it/).waitFor();
});

test("the keys of the lenses stand in the help", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("?");
  await page.getByRole("dialog").getByText("highlight: are these servers a majority?").waitFor();
});
