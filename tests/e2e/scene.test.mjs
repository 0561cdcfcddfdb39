// The moving picture: every visible change is drawn, and reduced motion stops the movement between events.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { leader, play, playUntil, speed, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

/** Prepares the page for `changes`: the test controls its clock. */
const prepare = (page) => page.clock.install();

/** Stops the page's clock. */
const stopClock = async (page) => page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1_000);

/** Returns the numbers of the frames in which a message moved. Each frame takes 16 ms on the page's stopped clock. */
async function changes(page, frames) {
  const paths = page.locator(".picture :is(.token, .capsule)");
  const places = () => paths.evaluateAll((all) => all.map((it) => it.getAttribute("d") ?? it.getAttribute("transform")).join());
  const changed = [];
  let before = await places();
  for (let frame = 0; frame < frames; frame += 1) {
    await page.clock.runFor(16);
    const now = await places();
    if (now !== before) changed.push(frame);
    before = now;
  }
  return changed;
}

test("with reduced motion the picture moves in steps, also if it is requested while time runs", async (t) => {
  const page = await openPage(t, { stored: ["tools"], prepare });
  await until(page, "a leader", leader);
  await speed(page, "1/20");
  await play(page);
  await stopClock(page);
  const smooth = await changes(page, 150);
  await page.emulateMedia({ reducedMotion: "reduce" });
  // The page asks for this wish ten times per second.
  await changes(page, 20);
  const steps = await changes(page, 150);
  assert.ok(steps.length > 0, "it goes on");
  assert.ok(steps.length <= 8, `${steps.length} changes in 150 frames`);
  assert.ok(smooth.length > 2 * steps.length, `${smooth.length} before, ${steps.length} now`);
  const gaps = steps.slice(1).map((frame, n) => frame - steps[n]);
  assert.ok(gaps.every((gap) => gap > 18), `frames between the steps: ${gaps}`);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const again = await changes(page, 150);
  assert.ok(again.length > 2 * steps.length, `${again.length} again`);
});

test("reduced motion: the page starts paused, and nothing moves between events", async (t) => {
  const page = await openPage(t, { stored: ["tools"], reducedMotion: "reduce" });
  assert.equal((await state(page)).playing, false);
  await play(page);
  await until(page, "a leader", leader);
  const animated = await page.evaluate(() =>
    document.getAnimations().filter((animation) => animation.playState === "running").length,
  );
  assert.equal(animated, 0);
});

test("a rush happens in one frame and is drawn in the next; what an eye can follow is drawn in each", async (t) => {
  const header = ["raft 1", "servers 9", "clients 2", "set latency 100ms", "set election-timeout 1s..2s"];
  // From 100 writes per second, flows replace the single messages.
  const load = ["set heartbeat 300ms", "set replication pipelined", "set window 256", "set load 99/s"];
  const text = [...header, ...load, "at 0ms timeout S1", ""].join("\n");
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}`, prepare });
  await speed(page, "1×");
  await playUntil(page, 2_000_000);
  await play(page);
  await stopClock(page);
  const slowly = (await changes(page, 40)).length / 40;
  await speed(page, "10×");
  const fast = (await changes(page, 40)).length / 40;
  t.diagnostic(`drawn anew in ${(slowly * 100).toFixed()} % of the frames at 1×, ${(fast * 100).toFixed()} % at 10×`);
  assert.ok(slowly > 0.9, `at 1× in ${slowly}`);
  assert.ok(fast > 0.3 && fast < 0.7, `at 10× in ${fast}`);
});
