// Links in the picture: a drawn line cuts them, and each direction has its own faults.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { atRest, centreOf } from "./lib/picture.mjs";
import { goTo, scenario, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const text = (lines, at) => `#text=${encodeURIComponent(lines.join("\n") + "\n")}&at=${at}`;
const RUN = text(["raft 1", "servers 5", "set latency 10ms", "at 0ms timeout S1", "at 400ms note the end"], "300ms");

async function drawLine(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  for (let n = 1; n <= 10; n += 1) {
    await page.mouse.move(from.x + ((to.x - from.x) * n) / 10, from.y + ((to.y - from.y) * n) / 10);
  }
}

test("a line drawn across the ring parts it, and says so while it is drawn", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: RUN });
  await atRest(page);
  const [s2, s3, s4] = [await centreOf(page, "S2"), await centreOf(page, "S3"), await centreOf(page, "S4")];
  const y = (s3.y + s4.y) / 2;
  await drawLine(page, { x: s2.x - 24, y }, { x: s3.x + 70, y });
  assert.equal(await page.locator("#stroke-words").textContent(), "S1 S2 S3 | S4 S5");
  await page.mouse.up();
  assert.match(await scenario(page), /at 300ms partition S1 S2 S3 \| S4 S5/);
  assert.equal(await page.locator("#stroke-words").textContent(), "");
  await page.keyboard.press("e");
  assert.match(await scenario(page), /heal/);
});

test("a short line cuts the link that it goes through, and a click on a link chooses it", async (t) => {
  const page = await openPage(t, { stored: ["panel"], hash: RUN });
  await atRest(page);
  const [s2, s4] = [await centreOf(page, "S2"), await centreOf(page, "S4")];
  const y = (s2.y + s4.y) / 2;
  await drawLine(page, { x: s2.x - 24, y }, { x: s2.x + 16, y });
  await page.mouse.up();
  assert.match(await scenario(page), /cut S2-S4/);
  const cross = await page.locator(".picture .links .fault").boundingBox();
  await page.mouse.click(cross.x + cross.width / 2, cross.y + cross.height / 2);
  await page.getByRole("heading", { name: "Link S2 – S4" }).waitFor();
  await page.getByRole("button", { name: "Heal both directions" }).click();
  assert.match(await scenario(page), /heal S2-S4/);
});

test("by finger: only once it is asked for", async (t) => {
  const page = await openPage(t, { hash: RUN, viewport: { width: 390, height: 844 }, touch: true });
  const action = () => page.locator(".picture").evaluate((ring) => getComputedStyle(ring).touchAction);
  assert.notEqual(await action(), "none");
  await page.getByRole("button", { name: "Partition …" }).tap();
  await page.getByRole("button", { name: "Draw a wall between the servers" }).tap();
  assert.equal(await action(), "none");
  await page.getByRole("main").getByText("Drag a line between the servers").waitFor();
  await page.keyboard.press("Escape");
});

test("a second finger does not disturb the wall of the first", async (t) => {
  const page = await openPage(t, { hash: RUN, viewport: { width: 390, height: 844 }, touch: true });
  await page.getByRole("button", { name: "Partition …" }).tap();
  await page.getByRole("button", { name: "Draw a wall between the servers" }).tap();
  await atRest(page);
  const [s3, s4] = [await centreOf(page, "S3"), await centreOf(page, "S4")];
  const finger = (x) => ({ id: 1, x, y: (s3.y + s4.y) / 2 });
  const thumb = { id: 2, x: 330, y: s4.y };

  const browser = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => browser.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", finger(16));
  await touch("touchMove", finger(100));
  await touch("touchStart", finger(100), thumb);
  await touch("touchEnd", thumb);
  await touch("touchMove", finger(370));
  await touch("touchEnd");
  assert.match(await scenario(page), /at 300ms partition S1 S2 S3 \| S4 S5/);
});

test("by keyboard: one direction of a link is cut, slowed down and held, and what is held is dropped", async (t) => {
  const page = await openPage(t, { hash: RUN });
  await page.keyboard.press("2");
  await page.keyboard.press(",");
  await page.getByRole("heading", { name: "Link S1 – S2" }).waitFor();
  const there = page.getByRole("group", { name: "From S1 to S2" });
  await there.getByRole("button", { name: "Hold all S1 → S2" }).press("Enter");
  await there.getByRole("button", { name: "Hold all S1 → S2", pressed: true }).waitFor();
  const back = page.getByRole("group", { name: "From S2 to S1" });
  await back.getByRole("button", { name: "Cut S2 → S1" }).press("Enter");
  await back.getByRole("button", { name: "Cut S2 → S1", pressed: true }).waitFor();
  const change = async (name, value) => {
    const field = page.getByRole("spinbutton", { name });
    await field.fill(value);
    await field.press("Tab");
  };
  await change(/^Maximum latency from S1 to S2/, "80");
  await change(/^Lost messages from S2 to S1/, "30");
  await change(/^Bandwidth from S1 to S2/, "5");
  await axe(page);
  const run = await scenario(page);
  for (const line of [
    "hold S1->S2 all",
    "cut S2->S1",
    "set latency 10ms..80ms on S1->S2",
    "set loss 30% on S2->S1",
    "set bandwidth 5KB/s on S1->S2",
  ]) {
    assert.ok(run.includes(line), `${line} in\n${run}`);
  }
  await goTo(page, 380_000);
  const drop = page.getByRole("button", { name: /^Drop: .*S1 → S2$/ }).first();
  await drop.press("Enter");
  assert.match(await scenario(page), /drop S1->S2/);
  await page.keyboard.press(",");
  await page.getByRole("heading", { name: "Link S1 – S3" }).waitFor();
});

test("a server's disk becomes slow, and it is cut off in one direction", async (t) => {
  const page = await openPage(t, { hash: RUN });
  const choose = async (section, name) => {
    await page.keyboard.press("3");
    await page.keyboard.press("Enter");
    // The focus goes into a card once that is drawn: a key before that would press what it leaves.
    const focused = page.locator(".items .first:focus");
    await page.locator(".inspect-card:focus").getByRole("button", { name: "More …" }).press("Enter");
    await focused.filter({ hasText: "Links …" }).waitFor();
    await page.getByRole("button", { name: section }).press("Enter");
    await focused.and(page.getByRole("button", { name: /^(Slow disk|Link\b)/ })).waitFor();
    await page.getByRole("button", { name }).press("Enter");
  };
  await choose("Disk and clock …", "Slow disk: 50 ms per write");
  assert.match(await scenario(page), /set fsync 50ms on S3/);
  await choose("Links …", "Cut its outgoing links");
  const run = await scenario(page);
  for (const to of ["S1", "S2", "S4", "S5"]) assert.ok(run.includes(`cut S3->${to}`), run);
  assert.ok((await state(page)).t > 0);
});

test("what piles up on a link that holds it does not stop the page", async (t) => {
  const page = await openPage(t, {
    hash: text(["raft 1", "servers 3", "set latency 1ms", "set heartbeat 5ms", "at 0ms timeout S1", "at 100ms hold S1->S2"], "90s"),
  });
  await until(page, "a long time after", (now) => now.t === 90_000_000 && now.inFlight > 10_000, 60_000);
  // Frames go on, with all that is drawn.
  await page.keyboard.press("1");
  await page.keyboard.press("2");
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))));
  // Messages at the same position are drawn once. Each shape starts with a move command.
  const shapes = await page.locator(".picture .token").evaluateAll((paths) =>
    paths.reduce((sum, path) => sum + (path.getAttribute("d")?.match(/M/gi)?.length ?? 0), 0),
  );
  assert.ok(shapes > 0 && shapes < 1_000, `${shapes} shapes`);
  await page.keyboard.press("Escape");
  await page.keyboard.press(",");
  await page.getByText(/^and \d{5} more$/).waitFor();
  assert.equal(await page.locator(".on-link li").count(), 40);
});
