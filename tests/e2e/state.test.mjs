// The state of a run: steps back and forward restore it, and neither the frame rate nor a long run changes it.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { weigh, weighed } from "./lib/memory.mjs";
import { button, goTo, leader, pause, play, skipElection, speed, state, step, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

test("a hundred steps back and forward again lead to the same state", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=1.2s" });
  const before = await state(page);
  const here = await step(page, 1);
  assert.notEqual(here.digest, before.digest, "a step is made");
  for (let n = 0; n < 100; n++) await page.keyboard.press("ArrowLeft");
  const back = await state(page);
  assert.ok(back.t < here.t);
  for (let n = 0; n < 100; n++) await page.keyboard.press("ArrowRight");
  assert.deepEqual(await state(page), here);
});

test("a share link opens between two events of the same time", async (t) => {
  const text = "raft 1\nset latency 10ms\nat 0ms timeout S1\n";
  const page = await openPage(t, { hash: `#text=${encodeURIComponent(text)}&at=10ms` });
  await page.keyboard.press("ArrowLeft");
  const here = await state(page);
  assert.equal(here.t, 10_000);
  await button(page, /^Share$/).click();
  const { hash } = new URL(await page.locator("#share-link").inputValue());
  assert.deepEqual(await state(await openPage(t, { hash })), here);
});

test("stepping back over a crash brings the server back", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await skipElection(page);
  await page.keyboard.press(" ");
  const before = await until(page, "paused", ({ playing }) => !playing);
  await button(page, /^Crash (the )?leader/).click();
  await until(page, "the crash", ({ servers }) => servers.some(({ role }) => role === "down"));
  await pause(page);
  for (let n = 0; n < 200 && (await state(page)).servers.some(({ role }) => role === "down"); n++) {
    await button(page, "Step back").click();
  }
  const after = await state(page);
  assert.ok(after.servers.every(({ up }) => up));
  assert.equal(leader(after)?.id, leader(before).id);
});

test("the same state whatever the frame rate", async (t) => {
  // Slow frames come in other places than fast ones; the run must not notice.
  const digests = [];
  for (const rate of [1, 6]) {
    const page = await openPage(t, { stored: ["panel"], hash: "#demo=minority-leader-and-heal&in=tools" });
    const client = await page.context().newCDPSession(page);
    await client.send("Emulation.setCPUThrottlingRate", { rate });
    await speed(page, "1/20");
    await play(page);
    await until(page, "a slow start", (now) => now.t > 20_000);
    await speed(page, "1×");
    await until(page, "a good part", (now) => now.t > 120_000);
    // A press of a button waits for frames.
    await client.send("Emulation.setCPUThrottlingRate", { rate: 1 });
    await pause(page);
    await goTo(page, 2_000_000);
    digests.push((await state(page)).digest);
  }
  assert.equal(digests[0], digests[1]);
});

// The full size, an hour of a million events, is `cargo xtask bench history`, which also has the time of a seek.
test("a long run stays small, and its earlier moments come back", { timeout: 300_000 }, async (t) => {
  const text = "raft 1\nservers 5\nset load 10/s\nset speed 100\nat 30s crash S1\nat 45s restart S1\n";
  const page = await openPage(t, { stored: ["panel"], hash: `#text=${encodeURIComponent(text)}`, prepare: weighed });
  await pause(page);
  const minutes = 20;
  const sizes = [];
  const digests = new Map();
  for (let minute = 1; minute <= minutes; minute += 1) {
    digests.set(minute, (await goTo(page, minute * 60_000_000)).digest);
    if (minute % 5 === 0) sizes.push(await weigh(page));
  }
  const shown = (of) => sizes.map((size) => size[of].toFixed(1)).join(", ");
  t.diagnostic(`after 5, 10, 15, 20 minutes: script ${shown("script")} MB, WebAssembly ${shown("wasm")} MB`);
  const [first, last] = [sizes[0], sizes.at(-1)];
  assert.ok(first.wasm > 0, "the memory of WebAssembly is weighed");
  assert.ok(last.script + last.wasm < 100, "it is small");
  assert.ok(last.script < first.script + 10, "what the script holds is flat");
  assert.ok(last.wasm < 2 * first.wasm, "four times the run does not take twice the memory");
  for (const minute of [7, 19, 1, 13]) {
    assert.equal((await goTo(page, minute * 60_000_000)).digest, digests.get(minute), `minute ${minute} again`);
  }
});
