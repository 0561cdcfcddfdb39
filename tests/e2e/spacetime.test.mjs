// The space-time diagram: it follows the time, zooms and pans, and shows what led to an event.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { button, pause, showEvents, skipElection, state } from "./lib/play.mjs";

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
