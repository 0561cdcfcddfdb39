// A live run in front of a class: in a presentation on a small projector, and pasted into course notes.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { actionsOf, cardOf, WALL } from "./lib/cards.mjs";
import { frames } from "./lib/frames.mjs";
import { notes } from "./lib/notes.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command, leader, play, speed, state, until } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";
import { serveSite } from "./lib/server.mjs";
import { embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after });

const SMALL_EMBED = { width: 640, height: 480 };

/** The marks of the leader's nextIndex and matchIndex for a follower. */
const PROGRESS = ".picture .log-row .next";

/** A full screen cannot be resized. */
const inWindow = (page) => page.addInitScript(() => delete Element.prototype.requestFullscreen);

/** Waits until neither the window nor a scrolling box cuts off a part of these elements. */
async function areInView(elements) {
  const visibleShare = (element) =>
    new Promise((done) => new IntersectionObserver(([seen]) => done(seen.intersectionRatio)).observe(element));
  await elements.first().waitFor();
  for (const element of await elements.all()) {
    await poll(
      `${element} is in view`,
      () => element.evaluate(visibleShare),
      (share) => share > 0.99,
      10_000,
    );
  }
}

test("Escape closes a card first, and then ends the presentation", async (t) => {
  for (const hash of [WALL, "#demo=leader-crash&stop=1"]) {
    const page = await openPage(t, { hash, prepare: inWindow, reducedMotion: "reduce" });
    await button(page, "Present").click();
    const end = button(page, "End the presentation");
    await end.waitFor();
    await atRest(page);
    await page.locator(".picture .client").first().click();
    await cardOf(page, "C1").waitFor();

    await page.keyboard.press("Escape");
    await cardOf(page, "C1").waitFor({ state: "detached" });
    assert.ok(await end.isVisible(), hash);
    await page.keyboard.press("Escape");
    await end.waitFor({ state: "detached" });
  }
});

test("a presentation has the same layout on each projector, with its four actions and the menus in view", async (t) => {
  const page = await openPage(t, { hash: WALL, prepare: inWindow, reducedMotion: "reduce" });
  await button(page, "Present").click();
  for (const [width, height] of [
    [1920, 1080],
    [1280, 720],
    [1024, 768],
  ]) {
    await page.setViewportSize({ width, height });
    await page.waitForFunction(() => Math.abs(document.querySelector(".app").offsetWidth - 960) < 10);
    await atRest(page);
    await areInView(page.locator(".server, .bar button"));
    assert.equal(await page.locator("#log-4 .cell").count(), 3, `entries at ${width} px`);
    assert.equal(await page.locator(PROGRESS).count(), 4, `marks at ${width} px`);
    assert.deepEqual(await screenFaults(page), []);
    await page.locator("#server-3").click();
    await areInView(actionsOf(page, "S3"));
    await page.keyboard.press("Escape");
  }
  await axe(page);
  await page.locator("#server-3").click();
  await button(actionsOf(page, "S3"), "Inspect").click();
  await areInView(cardOf(page, "S3").locator(".inspect-reason"));
  await page.keyboard.press("Escape");

  await button(page, "Heal links").click();
  await button(page, "Write x=2").click();
  await speed(page, "1×");
  await play(page);
  await until(page, "all commit the write", (now) => now.servers.every((server) => server.commit === 4));
  await button(page, "Crash leader").click();
  assert.equal((await state(page)).servers[3].role, "down");
  await page.keyboard.press("x");
  await areInView(page.getByRole("dialog", { name: "Partition the network" }));
  await button(page, /^Partition$/).click();
  await page.locator("[data-layout=present] .heal[aria-disabled=false]").waitFor();
});

test("after a heal, a step and one click reach the message that overwrites", async (t) => {
  const page = await openPage(t, { hash: WALL, prepare: inWindow, reducedMotion: "reduce" });
  await button(page, "Present").click();
  const speech = page.getByRole("region", { name: "What happens" });
  await speech.getByText("could not commit").waitFor();
  assert.equal(await speech.locator(".word-entry.is-known").count(), 0, "the lost x=1 does not look committed");
  await button(page, "Heal links").click();
  const step = async () => {
    await button(page, "Step forward").click();
    return state(page);
  };
  await poll("a log is repaired", step, ({ servers }) => servers[0].commit > 1 || servers[2].commit > 1);
  await button(page, "Show the message").click();
  await page.locator(".message-card", { hasText: "Deleted: entry 2" }).waitFor();
});

/** The old leader S1 is about to lose x=1. */
const HEALED = `#text=${encodeURIComponent(`raft 1
at 0ms timeout S1
at 100ms partition S1 | S2 S3 S4 S5
at 110ms write x=1 to S1
at 150ms timeout S2
at 1s heal
`)}&at=1s&in=tools`;

test("on a small projector, the message of a lasting caption opens in large type, and the others fade", async (t) => {
  const viewport = { width: 1024, height: 768 };
  const page = await openPage(t, { hash: HEALED, viewport, prepare: inWindow, reducedMotion: "reduce" });
  await button(page, "Present").click();
  const caption = page.locator(".speech", { hasText: "S1 has lost x=1" });
  const step = async () => {
    await button(page, "Step forward").click();
    await frames(page, 2);
    return caption.count();
  };
  await poll("S1 overwrites its entry", step, Boolean);
  const overwrite = await state(page);
  await button(page, "Step forward").click();
  await until(page, "a later event", (now) => now.t > overwrite.t);

  await button(caption, "Show the message").click();
  const card = page.locator(".message-card", { hasText: "Deleted: entry 2" });
  await card.getByText("has reached S1").waitFor();
  await until(page, "the picture shows that arrival", (now) => now.t === overwrite.t);

  const style = (element) => {
    const { strokeOpacity, strokeWidth, fontSize } = getComputedStyle(element);
    const size = Number.parseFloat(fontSize) * element.currentCSSZoom;
    return { opacity: Number(strokeOpacity), width: Number.parseFloat(strokeWidth), size };
  };
  const others = await page.locator('.trail[stroke="var(--soft)"]').evaluate(style);
  assert.ok(others.opacity < 0.5 && others.width < 2, JSON.stringify(others));

  const labels = () =>
    Promise.all(["h2", ".decides > span", ".check-verdict"].map((part) => card.locator(part).first().evaluate(style)));
  const presented = await labels();
  await button(page, "End the presentation").click();
  await page.locator(".side-panel .message-card").waitFor();
  for (const [index, { size }] of (await labels()).entries()) assert.ok(presented[index].size >= size);
});

test("a click on the timeline of a slide that is scaled down goes to its time", async (t) => {
  const hash = `#text=${encodeURIComponent("raft 1\nat 0ms timeout S1\n")}&at=1s`;
  const viewport = { width: 640, height: 360 };
  const page = await openPage(t, { query: "?embed=1&slide=1&poster=0", hash, viewport, paused: true });
  const timeline = page.getByRole("slider", { name: "Time", exact: true });
  const middle = Number(await timeline.getAttribute("aria-valuemax")) * 500;
  await timeline.click();
  await until(page, "the middle", (now) => Math.abs(now.t - middle) < middle / 20);
});

test("a fault in a presented story leaves all servers in view", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&stop=2", prepare: inWindow, reducedMotion: "reduce" });
  await button(page, "Present").click();
  await button(page, "End the presentation").waitFor();
  await page.keyboard.press("c");
  await button(page, "Heal links").waitFor();
  assert.equal((await state(page)).servers[4].role, "down");
  await areInView(page.locator(".server"));
});

test("a presentation begins at the violation at which the sandbox waits", async (t) => {
  const steps = ["at 0ms stop Two candidates.", "at 1ms timeout S1", "at 1ms timeout S2", "at 1s stop The end."];
  const text = encodeURIComponent(["raft 1", "servers 3", "bug double-vote", ...steps].join("\n"));
  const page = await openPage(t, { hash: `#text=${text}&at=2ms&in=tools`, prepare: inWindow });
  await play(page);
  await page.locator("#open-violation").waitFor();
  const { t: time } = await until(page, "the run waits", (now) => !now.playing);
  await button(page, "Present").click();
  await page.getByRole("region", { name: "What happens" }).getByText("Election Safety").waitFor();
  assert.equal((await state(page)).t, time);
});

test("in the sandbox's pasted snippet, a reader writes, crashes the leader and opens cards", async (t) => {
  const author = await openPage(t, { hash: "#sandbox", reducedMotion: "reduce" });
  await command(author, "pause");
  await command(author, "seek", { t: 500_000 });
  const { id } = leader(await until(author, "a leader", (now) => now.t === 500_000 && leader(now)));
  await button(author, /^Write x=/).click();
  await command(author, "seek", { t: 505_000 });
  const code = await embedCode(author, "Iframe");
  await author.getByRole("checkbox", { name: "With the action buttons" }).uncheck();
  assert.doesNotMatch(await embedCode(author, "Iframe"), /controls=/);

  const site = await serveSite({ "/": notes(`<style>iframe { width: 640px; height: 480px }</style>${code}`) });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null, reducedMotion: "no-preference" });
  const embed = page.frameLocator("iframe");
  await button(embed, "Crash leader").waitFor();
  await areInView(embed.locator(".server, .bar button"));
  assert.equal(await embed.locator(PROGRESS).count(), 0);
  const openMessage = async () => {
    await embed.locator(".targets rect").last().click();
    await areInView(button(embed, /^Follow it/));
  };
  await openMessage();
  await page.reload();
  await embed.locator("#server-1").click();
  await areInView(actionsOf(embed, "S1"));
  await button(embed, "Partition …").click();
  await areInView(button(embed, /^Partition$/));

  // A write alone starts the run.
  await page.reload();
  await button(embed, /^Write x=/).click();
  const entry = embed.locator('.cell[data-fact="e3.1"]');
  await entry.nth(4).waitFor();
  await button(embed, "Crash leader").click();
  await button(embed, new RegExp(`${id}.*(crashed|down)`)).waitFor();
  await button(embed, "Pause").click();
  const stepForward = async () => {
    await button(embed, "Step forward").click();
    return button(embed, /^RequestVote/).count();
  };
  await poll("an election is under way", stepForward, Boolean);
  await openMessage();
  await entry.first().click();
  await areInView(cardOf(embed, "Entry 3").locator(".inspect-reason"));
  await areInView(embed.locator(".server"));
});

test("a small embed of a trial has the answer about slow writes and its whole reason in view", async (t) => {
  const options = { query: "?embed=1&view=rows,events", hash: "#trial=batch", viewport: SMALL_EMBED };
  const page = await openPage(t, { ...options, reducedMotion: "no-preference" });
  await button(page, "Why are writes slow?").click();
  await areInView(page.locator("#why-answer p", { hasText: "because" }).first());
  await page.getByRole("slider", { name: "Entries per message" }).press("End");
  await page.locator("#trial-title").scrollIntoViewIfNeeded();
  await areInView(page.getByText("only larger ones clear a backlog"));
});

test("a load has single messages while it is paused or slow, and flows in real time", async (t) => {
  const text = encodeURIComponent("raft 1\nset load 200/s\nset replication pipelined\n");
  const page = await openPage(t, { hash: `#text=${text}&at=1s&in=tools` });
  await page.locator(".targets rect").last().click();
  await button(page, /^Follow it/).waitFor();
  await page.keyboard.press("Escape");
  await play(page);
  await page.getByText("too fast to draw one by one").waitFor();
  await speed(page, "1/100");
  await page.locator(".entry-flow").first().waitFor({ state: "detached" });
  assert.equal((await state(page)).playing, true);
});
