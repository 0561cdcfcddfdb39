// The space-time diagram: it follows the time, zooms and pans, and shows what led to an event.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, pause, showEvents, skipElection, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const diagram = (page) => page.getByRole("img", { name: /^Space-time diagram/ });

const CRASH = "#demo=leader-crash&at=585ms";

test("zoom and pan: by key, by button, by dragging; a wheel alone scrolls the page", async (t) => {
  const page = await openPage(t, { stored: ["diagram"], hash: "#demo=snapshot-laggard&at=700ms" });
  await showEvents(page);
  const diagram = page.locator("#st");
  const shown = async () => {
    const [, from, to] = /from ([\d.]+) ms to ([\d.]+) ms/.exec(await diagram.getAttribute("aria-label"));
    return [Number(from), Number(to)];
  };
  const wide = ([from, to]) => to - from;
  const all = await shown();
  for (let n = 0; n < 2; n++) await page.keyboard.press("z");
  const near = await shown();
  assert.ok(wide(near) < wide(all), `${near}`);
  await page.keyboard.press("j");
  const early = await shown();
  assert.ok(early[0] < near[0] && wide(early) === wide(near));
  await page.keyboard.press("k");
  assert.deepEqual(await shown(), near);
  // Dragging to the right shows what was before.
  const box = await diagram.boundingBox();
  const before = (await state(page)).t;
  await page.mouse.move(box.x + 300, box.y + 60);
  await page.mouse.down();
  await page.mouse.move(box.x + 500, box.y + 60, { steps: 5 });
  await page.mouse.up();
  const dragged = await shown();
  assert.ok(dragged[0] < near[0]);
  assert.equal((await state(page)).t, before, "a drag is no click");
  await page.mouse.wheel(0, 200);
  assert.deepEqual(await shown(), dragged, "a wheel alone is the page's");
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -130);
  await page.keyboard.up("Control");
  await page.waitForFunction((old) => document.getElementById("st").getAttribute("aria-label") !== old, await diagram.getAttribute("aria-label")).catch(() => {});
  assert.ok(wide(await shown()) < wide(dragged));
  await diagram.hover();
  await button(page, "Show more time").click();
  // Lost messages have a cross, and cut links shade the time.
  for (let n = 0; n < 5; n++) await page.keyboard.press("v");
  assert.deepEqual(await shown(), all);
  for (const sign of ["#st-lost", "#st-parted"]) assert.ok((await page.locator(sign).getAttribute("d")).length > 0, sign);
});

/** Opens the diagram of a run that S1 leads at first. */
async function openRun(t, steps, at) {
  const text = encodeURIComponent(["raft 1", "set latency 10ms", "at 0ms timeout S1", ...steps].join("\n"));
  const page = await openPage(t, { stored: ["diagram"], hash: `#text=${text}&at=${at}s&in=tools` });
  await until(page, "the moment", (now) => now.t === at * 1e6);
  await diagram(page).getByText("heartbeats arrive").waitFor();
  return page;
}

/** Returns, for each stroke of some paths, the name of the line that is nearest to its start. */
const strokesOf = (page, selector) =>
  page.locator(`#st ${selector}`).evaluateAll((paths) => {
    const names = [...document.querySelectorAll("#st .line-name")];
    const starts = paths.flatMap((path) => [...(path.getAttribute("d") ?? "").matchAll(/M\S+ ([\d.]+)/g)]);
    const lines = starts.map(([, y]) => {
      const distance = (name) => Math.abs(name.getAttribute("y") - y);
      return names.toSorted((a, b) => distance(a) - distance(b))[0].textContent;
    });
    return lines.sort();
  });

test("a minute after a crash, heartbeats are bands, elections and writes are arrows, and zooming in brings all arrows back", async (t) => {
  const page = await openRun(t, ["at 3s crash S1", "at 3050ms timeout S2", "at 30s write x=1 to S2"], 63);
  const count = async (selector) => (await strokesOf(page, selector)).length;
  await diagram(page).getByText("heartbeats are lost").waitFor();
  assert.deepEqual(await strokesOf(page, ".heartbeats.hue1"), ["S2", "S3", "S4", "S5"]);
  assert.deepEqual(await strokesOf(page, ".heartbeats.hue2"), ["S3", "S4", "S5"]);
  assert.deepEqual(await strokesOf(page, ".lost-heartbeats"), ["S1"]);

  assert.equal(await count(".of-vote.hue2"), 7, "four requests and three votes");
  assert.ok((await count(".of-entries.hue2")) >= 8, "the no-op and the write");
  assert.equal(await count(".of-client"), 2);
  assert.ok((await count(".arrow")) < 60 && (await count(".lost")) < 10);
  assert.equal(await diagram(page).getByText("only some messages").count(), 0);

  for (let n = 0; n < 6; n++) await page.keyboard.press("z");
  await diagram(page).getByText("heartbeats arrive").waitFor({ state: "detached" });
  assert.equal(await count(":is(.heartbeats, .lost-heartbeats)"), 0);
  assert.ok((await count(".of-plain")) > 60 && (await count(".lost")) > 10);
});

test("a band has a gap while its follower is down, and lost replies have their own name", async (t) => {
  const page = await openRun(t, ["at 1s cut S2->S1", "at 4s crash S3", "at 5s restart S3"], 10);
  await diagram(page).getByText("replies are lost").waitFor();
  assert.deepEqual(await strokesOf(page, ".heartbeats"), ["S2", "S3", "S3", "S4", "S5"]);
  assert.deepEqual(await strokesOf(page, ".lost-heartbeats"), ["S2", "S3"]);
});

test("what is not shown is not painted: the diagram in a low window", async (t) => {
  const page = await openPage(t, { stored: ["diagram"], hash: "#demo=leader-crash&at=585ms", viewport: { width: 1280, height: 600 } });
  await button(page, "Show the space-time diagram").waitFor();
  assert.equal(await page.locator("#st").count(), 0);
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.waitForFunction(() => document.querySelector("#st .of-plain.hue1")?.getAttribute("d")?.length > 0);
});

test("a colour is a term, in the diagram and on the time bar, and only a fault is red", async (t) => {
  const page = await openPage(t, { stored: ["diagram"], hash: CRASH });
  await diagram(page).getByText("no leader, 186 ms").waitFor();
  const seen = await page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement("i"));
    const names = ["term1", "term2", "term3", "danger", "soft", "ink", "line", "edge", "card"];
    const name = (colour) => names.find((name) => ((probe.style.color = `var(--${name})`), getComputedStyle(probe).color === colour));
    const drawn = (selector) => [...document.querySelectorAll(selector)].filter((path) => path.getAttribute("d"));
    const strokes = (selector) => drawn(selector).map((path) => name(getComputedStyle(path).stroke));
    const bands = [...document.querySelectorAll("#scrub .band-name")].map((text) => name(getComputedStyle(text).fill));
    const coloured = drawn(".time path").filter((path) => getComputedStyle(path).stroke !== "none");
    return {
      leaders: strokes("#st .leads-line"),
      votes: strokes("#st .of-vote"),
      bands: bands.sort(),
      red: coloured.filter((path) => name(getComputedStyle(path).stroke) === "danger").map((path) => path.getAttribute("class")).sort(),
      others: coloured.filter((path) => !name(getComputedStyle(path).stroke)).length,
    };
  });
  const terms = ["term1", "term2"];
  assert.deepEqual(seen, { leaders: terms, votes: terms, bands: terms, red: ["crashed", "lost", "mark-crash"], others: 0 });
});

test("the space-time diagram follows the moment, leads to another one, and can be hidden", async (t) => {
  const page = await openPage(t, { stored: ["diagram"], hash: "#demo=leader-crash&at=585ms" });
  const diagram = page.getByRole("img", { name: /^Space-time diagram from 0.0 ms .*S4 is the leader/ });
  await diagram.waitFor();
  await diagram.getByText("no leader, 186 ms").waitFor();
  const { width, height } = await diagram.boundingBox();
  await diagram.click({ position: { x: width / 2, y: height / 3 } });
  const { t: now, servers } = await state(page);
  assert.ok(Math.abs(now - 300_000) < 20_000, `${now} µs is the middle`);
  assert.ok(servers.every(({ role }) => role !== "down"), "S3 has not crashed yet");
  await page.getByRole("img", { name: /^Space-time diagram .*S3 is the leader/ }).waitFor();
  await page.keyboard.press("y");
  await page.getByRole("img", { name: /^Space-time/ }).waitFor({ state: "detached" });
  await page.keyboard.press("y");
  await diagram.or(page.getByRole("img", { name: /^Space-time/ })).waitFor();
});

for (const [name, options] of Object.entries({
  "for the far end of a room": { query: "?theme=projector", viewport: { width: 1280, height: 800 } },
  "in a low window": { viewport: { width: 1280, height: 600 } },
})) {
  test(`the space-time diagram is there for who asks, ${name}`, async (t) => {
    const page = await openPage(t, { stored: ["tools", "panel", "diagram"], ...options });
    await skipElection(page);
    await pause(page);
    assert.equal(await diagram(page).isVisible(), false);
    const ring = async () => (await page.getByRole("group", { name: /^Cluster of/ }).boundingBox()).height;
    const alone = await ring();
    await page.keyboard.press("y");
    await diagram(page).waitFor();
    assert.ok((await diagram(page).boundingBox()).height > 60);
    assert.ok((await ring()) <= alone, "the ring makes room");
    await page.keyboard.press("y");
    await diagram(page).waitFor({ state: "detached" });
    // Without a key, too.
    await button(page, "Show the space-time diagram").click();
    await diagram(page).waitFor();
    const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(over <= 0, `${over} px too wide`);
  });
}

test("what led to an event: its past and future in the story and in the diagram", async (t) => {
  const page = await openPage(t, { stored: ["panel", "diagram"], hash: CRASH });
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: /S4 becomes the leader of term 2/ }).first().click();
  await page.getByRole("button", { name: "Causes" }).click();
  await page.getByText(/events caused this event \(solid bar\)/).first().waitFor();
  const marked = (how) => page.locator(`.line[data-cone=${how}]`);
  assert.ok((await marked("past").count()) >= 2, "what led to it");
  assert.match(await marked("here").first().textContent(), /S4/);
  assert.ok((await page.locator("#cone-past").getAttribute("d")).length > 10, "the messages that carried it");
  // Lines of what is still to come are pale on purpose.
  await axe(page, { rules: { "color-contrast": { enabled: false } } });
  await page.keyboard.press("Escape");
  assert.equal(await marked("past").count(), 0);
});

test("a closed diagram leaves no elements in memory", async (t) => {
  const page = await openPage(t, { hash: CRASH });
  const browser = await page.context().newCDPSession(page);
  // A locator that has found an element keeps it alive, so the page counts for itself.
  const toggle = async (isOpen) => {
    await button(page, "Diagram").click();
    await page.waitForFunction((isOpen) => Boolean(document.querySelector(".space-time")) === isOpen, isOpen);
  };
  const nodesAfter = async (rounds) => {
    for (let round = 0; round < rounds; round++) {
      await toggle(true);
      await toggle(false);
    }
    await browser.send("HeapProfiler.collectGarbage");
    return (await browser.send("Memory.getDOMCounters")).nodes;
  };

  const before = await nodesAfter(2);
  const growth = (await nodesAfter(6)) - before;
  assert.ok(growth < 300, `${growth} more nodes`);
});
