// Servers in the picture: their menu, their role in the configuration, and faults of one server.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { actionsOf } from "./lib/cards.mjs";
import { frames } from "./lib/frames.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, leader, scenario, skipElection, speed, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

/** Opens the menu of a server. */
async function menuOf(page, id) {
  await page.keyboard.press(id.slice(1));
  await page.keyboard.press("Enter");
  // Until the focus is in it the menu is still being made.
  await page.locator(".menu .first:focus, .inspect-card:focus").waitFor();
  return actionsOf(page, id);
}

/** Clicks one of the folded actions of a menu. */
async function chooseRare(menu, name) {
  await button(menu, "More …").click();
  await button(menu, name).click();
}

const RUN = `#text=${encodeURIComponent("raft 1\nservers 5\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n")}&at=300ms`;

/** Clicks a server, and what is in its menu. */
async function choose(page, id, ...names) {
  await button(page, new RegExp(`^${id} `)).click();
  const menu = actionsOf(page, id);
  for (const name of names) await menu.getByRole("button", { name }).click();
  return menu;
}
const of = (id, holds) => (now) => holds(now.servers.find((server) => server.id === id));

/** Returns the gap between two boxes; it is negative if they overlap. */
const distance = (a, b) => Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);

test("the menu of a server is beside it and covers no server, and the tabs stay where they are", async (t) => {
  for (const viewport of [{ width: 1280, height: 800 }, { width: 1024, height: 640 }, { width: 390, height: 844 }]) {
    const page = await openPage(t, { stored: ["panel"], hash: RUN, viewport });
    await page.getByRole("tab", { name: "Metrics" }).click();
    const menu = await (await choose(page, "S3")).boundingBox();
    for (const face of await page.locator(".server .face").all()) {
      const server = await face.boundingBox();
      assert.ok(distance(server, menu) > 0, `at ${viewport.width}: ${JSON.stringify({ server, menu })}`);
    }
    // On a phone, the free room is under the ring.
    if (viewport.width < 900) continue;
    assert.ok(distance(await page.locator("#server-3 .face").boundingBox(), menu) < 30, `at ${viewport.width}`);
    await page.keyboard.press("Escape");
    const tab = page.getByRole("tab", { name: "Rules", exact: true });
    const before = await tab.boundingBox();
    for (const name of ["Rules", "Text", "Events"]) {
      await page.getByRole("tab", { name, exact: true }).last().click();
      assert.deepEqual(await tab.boundingBox(), before, `${name} at ${viewport.width}`);
    }
  }
});

test("the menu of a server begins with its state, does not pause, and keeps the keys of folded actions", async (t) => {
  const page = await openPage(t, { hash: RUN, viewport: { width: 1024, height: 768 } });
  const menu = await choose(page, "S2");
  const words = async () => (await menu.innerText()).replace(/\s+/g, " ");
  assert.match(await words(), /^S2 follower currentTerm 1 votedFor S1 log 2 entries commitIndex 2 lastApplied 2 timeout in \d+ ms Crash/);
  assert.equal(await menu.locator(".items button").count(), 8);
  await axe(page);
  await page.keyboard.press("Escape");
  await speed(page, "1/5");
  await button(page, /^Play$/).click();
  await choose(page, "S2");
  const timer = menu.locator("dd").last();
  await timer.filter({ hasNotText: await timer.innerText() }).waitFor();
  assert.ok((await state(page)).playing);
  await page.keyboard.press("p");
  await button(page, /^S2 paused/).waitFor();
});

test("a click on the middle of a server reaches it under a paused message", async (t) => {
  const page = await openPage(t, { hash: "#tools&at=170ms", reducedMotion: "reduce" });
  await button(page, /^Tools$/).click();
  await frames(page);
  const message = button(page, /from S3 to S1$/);
  const coversMiddle = async () => {
    const { x, y, width, height } = await button(page, /^S2 /).boundingBox();
    return distance({ x: x + width / 2, y: y + height / 2, width: 0, height: 0 }, await message.boundingBox()) < 0;
  };
  await atRest(page);
  assert.ok(await coversMiddle(), "the test needs a moment at which a message is there");
  await (await choose(page, "S2")).waitFor();
  await page.keyboard.press("Escape");
  await message.click();
  await button(page, /^Drop/).waitFor();
});

test("a server is removed and added again from its menu", async (t) => {
  // So that nobody who was removed takes the leader's place (thesis §4.2.3), nor comes back in a newer term.
  const text = encodeURIComponent("raft 1\nservers 5\nset check-quorum on\nset pre-vote on\n");
  const page = await openPage(t, { hash: `#text=${text}` });
  await speed(page, "1×");
  const first = leader(await until(page, "a leader", leader));
  const other = first.id === "S1" ? "S2" : "S1";
  await chooseRare(await menuOf(page, other), "Remove from the cluster");
  await until(page, "four voters", (now) => leader(now)?.config.voters.length === 4);
  await page.getByRole("button", { name: new RegExp(`^${other} .*outside`) }).waitFor();
  await chooseRare(await menuOf(page, other), "Add to the cluster");
  const now = await until(page, "five voters", (now) => leader(now)?.config.voters.length === 5);
  assert.ok(leader(now).config.voters.includes(other));
  await page.getByRole("button", { name: new RegExp(`^${other} (?!.*(outside|learner)).*follower`) }).waitFor();
});

test("another server is let lead from its menu", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  const first = leader(await skipElection(page));
  const other = first.id === "S3" ? "S4" : "S3";
  await speed(page, "1×");
  await until(page, "all have the first entry", ({ servers }) => servers.every(({ commit }) => commit > 0));
  await chooseRare(await menuOf(page, other), "Transfer leadership to it");
  await until(page, "the other leads", (now) => leader(now)?.id === other);
});

test("in joint consensus every server says where it votes", async (t) => {
  const lines = ["raft 1", "servers 3", "set latency 10ms", "at 0ms timeout S1", "at 100ms reconfigure S1 S4 S5", ""];
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(lines.join("\n"))}&at=135ms` });
  await page.getByText("Joint consensus: a decision needs a majority of the old servers (S1, S2 and S3)").waitFor();
  for (const [server, side] of [["S1", "old \\+ new"], ["S2", "old"], ["S4", "new"]]) {
    await page.getByRole("button", { name: new RegExp(`^${server} .*, ${side} voter(,|$)`) }).waitFor();
  }
});

test("a learner is told from a follower, and a stream from a link", async (t) => {
  const learner = await openPage(t, { hash: "#demo=learner-promotion&at=600ms" });
  await learner.getByRole("button", { name: /^S4 .*learner/ }).waitFor();
  await learner.locator(".cell").getByText(/^\+S4$/).first().waitFor();
  const streams = await openPage(t, { hash: "#demo=streaming-heartbeats&at=2.950s" });
  await streams.locator(".picture .stream").waitFor({ state: "attached" });
  const snapshots = await openPage(t, { hash: "#demo=snapshot-laggard&at=715ms" });
  await snapshots.locator(".cell.folded").first().waitFor();
});

test("a wiped disk is empty, and what that breaks is said", async (t) => {
  const page = await openPage(t, { stored: ["tools", "panel"] });
  await skipElection(page);
  const dialog = await menuOf(page, "S2");
  await chooseRare(dialog, "Disk and clock …");
  await dialog.getByRole("button", { name: "Crash and wipe its disk" }).click();
  const wiped = ({ id, up, log }) => id === "S2" && !up && log.length === 0;
  await until(page, "it is down", ({ servers }) => servers.some(wiped));
  await page.getByText("S2's disk is wiped.").filter({ visible: true }).first().waitFor();
});

test("a server is paused and goes on", async (t) => {
  const page = await openPage(t, { hash: RUN });
  await choose(page, "S1", "More …", /^Pause/);
  await button(page, /^S1 paused/).waitFor();
  await speed(page, "1/5");
  await button(page, /^Play$/).click();
  await until(page, "another leader", (now) => now.servers.some(({ id, role }) => id !== "S1" && role === "leader"));
  await choose(page, "S1", /^Resume/);
  await until(page, "it hears of the other", of("S1", ({ role }) => role === "follower"));
  assert.match(await scenario(page), /pause S1[\s\S]*resume S1/);
});

test("a clock runs as fast as one says", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const menu = await choose(page, "S3", "More …", "Disk and clock …");
  const field = menu.getByRole("spinbutton", { name: "Clock rate" });
  assert.equal(await field.inputValue(), "1");
  await field.fill("0.25");
  await field.press("Enter");
  await field.waitFor({ state: "detached" });
  assert.match(await scenario(page), /clock S3 x0\.25/);
  await button(page, /^S3 .*clock x0\.25/).waitFor();
  const again = await choose(page, "S3", "More …", "Disk and clock …");
  assert.equal(await again.getByRole("spinbutton", { name: "Clock rate" }).inputValue(), "0.25");
  await again.getByRole("button", { name: "Correct its clock" }).click();
  assert.match(await scenario(page), /clock S3 x1\b/);
});

test("a disk loses its last entry", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const before = (await state(page)).servers.find(({ id }) => id === "S4").log.length;
  await choose(page, "S4", "More …", "Disk and clock …", "Crash and lose its last entry");
  await until(page, "it is down, and shorter", of("S4", ({ up, log }) => !up && log.length === before - 1));
  // Stepping back gives it back.
  await button(page, "Step back").click();
  await until(page, "as it was", of("S4", ({ log }) => log.length === before));
});

test("a server's actions open with Enter and close with Escape", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await skipElection(page);
  await page.getByRole("button", { name: /^S2 / }).focus();
  await page.keyboard.press("Enter");
  await button(page, /^Crash/).waitFor();
  await page.keyboard.press("Escape");
});

test("servers of a site are side by side, with the name of the site", async (t) => {
  const lines = ["raft 1", "site east S1 S4", "site west S2 S5", "site north S3", ""];
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(lines.join("\n"))}` });
  const place = async (id) => {
    const box = await page.locator(`#server-${id}`).boundingBox();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const apart = async (a, b) => {
    const [from, to] = [await place(a), await place(b)];
    return Math.hypot(from[0] - to[0], from[1] - to[1]);
  };
  assert.ok((await apart(1, 4)) < (await apart(1, 2)));
  assert.ok((await apart(2, 5)) < (await apart(2, 3)));
  assert.deepEqual(await page.locator(".site-name").allTextContents(), ["east", "west", "north"]);
});
