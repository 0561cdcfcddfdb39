// The messages between an embed and its page: the protocol answers, and nonsense changes nothing.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { state } from "./lib/play.mjs";
import { serveHost } from "./lib/server.mjs";

const openPage = pages({ before, after });

describe("in a sandboxed frame on another site", () => {
  const ask = async (page, type, more = {}) => {
    const id = `ask-${Math.random()}`;
    await page.evaluate(([message]) => window.send(message), [{ raftPlayground: 1, channel: "a", type, id, ...more }]);
    const answer = await page.waitForFunction((id) => window.messages.find((m) => m.type === "reply" && m.id === id), id);
    return answer.jsonValue();
  };

  test("stands still until it is pressed, then plays", async (t) => {
    const host = await serveHost(openPage.server.url("?embed=1&controls=step,play,clock,scrub#demo=first-election"));
    t.after(host.close);
    const page = await openPage(t, { url: host.url, wait: null });
    const frame = page.frameLocator("iframe");
    await frame.locator("html[data-boot=ready]").waitFor({ state: "attached" });
    await page.waitForFunction(() => window.messages.some((m) => m.raftPlayground === 1 && m.type === "ready"));
    const before = await ask(page, "get-state");
    await frames(page.frames()[1], 10);
    const later = await ask(page, "get-state");
    assert.deepEqual(later.value, before.value, "nothing moves by itself");
    assert.equal(before.value.playing, false);
    await frame.getByRole("button", { name: /play/i }).first().click();
    await frame.getByText("0.0 ms", { exact: true }).waitFor({ state: "detached" });
    const playing = await ask(page, "get-state");
    assert.ok(playing.value.playing && playing.value.t > before.value.t);
    const focused = await page.evaluate(() => document.activeElement.tagName);
    assert.ok(["IFRAME", "BODY"].includes(focused));
  });

  test("answers the embed protocol, version 1", async (t) => {
    const host = await serveHost(openPage.server.url("?embed=1&channel=a"));
    t.after(host.close);
    const page = await openPage(t, { url: host.url, wait: null });
    await page.waitForFunction(() => window.messages.some((m) => m.type === "ready" && m.channel === "a"));
    const first = await page.waitForFunction(() => window.messages.find((m) => m.type === "state"));
    assert.equal((await first.jsonValue()).channel, "a");
    const loaded = await ask(page, "load", { text: "raft 1\nservers 3\nseed 5\nat 1s crash leader\n" });
    assert.equal(loaded.ok, true);
    const sought = await ask(page, "seek", { t: 900_000 });
    assert.equal(sought.value.t, 900_000);
    assert.equal(sought.value.servers.length, 3);
    assert.deepEqual(Object.keys(sought.value).sort(), ["digest", "inFlight", "playing", "servers", "t", "violations", "warning"]);
    assert.deepEqual(Object.keys(sought.value.servers[0]).sort(), [
      "applied", "clock", "commit", "config", "id", "log", "role", "term", "up", "vote",
    ]);
    await ask(page, "step", { n: 3 });
    await ask(page, "step", { n: -3 });
    assert.equal((await ask(page, "speed", { value: 1 })).ok, true);
    assert.equal((await ask(page, "play")).value.playing, true);
    assert.equal((await ask(page, "pause")).value.playing, false);
    await page.waitForFunction(() => window.messages.some((m) => m.type === "state"));
    for (const [type, more] of [
      ["load", { text: "raft 1\nat 0ms explode S1\n" }],
      ["load", { link: "#s1.%%%" }],
      ["load", {}],
      ["seek", { t: "soon" }],
      ["seek", { t: -1 }],
      ["speed", { value: Infinity }],
      ["step", { n: 0.5 }],
      ["dance", {}],
    ]) {
      const refused = await ask(page, type, more);
      assert.equal(refused.ok, false, type);
      assert.ok(refused.error.length > 0);
    }
    // The figure ignores messages of another form.
    for (const odd of [null, 7, "play", {}, { raftPlayground: 2, type: "play" }, { raftPlayground: 1, type: 5 }]) {
      await page.evaluate(([odd]) => window.send(odd), [odd]);
    }
    assert.equal((await ask(page, "get-state")).ok, true);
  });
});

test("a thousand messages without sense change nothing", async (t) => {
  const page = await openPage(t, { hash: "#demo=leader-crash&at=300ms" });
  const before = await state(page);
  await page.evaluate(() => {
    const values = [null, undefined, 0, -0, NaN, Infinity, 1e308, -1, "", "play", "\u202e", [], {}, [[]], true, new Date(0), new Map([["a", 1]])];
    values.push(new ArrayBuffer(8), new Uint8Array(3), 10n ** 30n, "x".repeat(100_000), { toString: "no" });
    const loop = {};
    loop.loop = loop;
    values.push(loop);
    let seed = 1;
    const roll = (n) => (seed = (seed * 48271) % 2147483647) % n;
    const any = () => values[roll(values.length)];
    const types = ["seek", "step", "speed", "load", "dance", "__proto__", "constructor", "reply", "ready", any()];
    for (let n = 0; n < 1_000; n++) {
      const type = types[roll(types.length)];
      const odd = { raftPlayground: 1, channel: any(), type, id: any() };
      // Values that would be commands are left out: this is about those that are none.
      if (type === "seek") odd.t = ["soon", -1, 0.5, NaN, {}, null, 1e300][roll(7)];
      if (type === "step") odd.n = ["one", 0.5, NaN, {}, null, Infinity][roll(6)];
      if (type === "speed") odd.value = ["fast", -1, 0, NaN, {}, null, Infinity][roll(7)];
      if (type === "load") odd.text = [7, {}, "x".repeat(70_000), "raft 2", "\0", null][roll(6)];
      try {
        postMessage(roll(4) === 0 ? any() : odd, "*");
      } catch {
        // Some values cannot be sent, so they cannot arrive.
      }
    }
  });
  assert.deepEqual(await state(page), before);
});
