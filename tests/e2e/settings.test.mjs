// The Settings panel: sliders, typed values, new clusters and random faults.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import {
  button,
  command,
  leader,
  newCluster,
  openSettings,
  pause,
  playUntil,
  scenario,
  speed,
  state,
  until,
} from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

const SANDBOX = { hash: "#sandbox&at=1s", viewport: { width: 1280, height: 800 } };

const slider = (page, name) => page.getByRole("slider", { name, exact: true });
const field = (page, name) => page.getByRole("textbox", { name: `${name}, value`, exact: true });

/** Drags a thumb to the right until its slider shows a value. */
async function drag(page, name, wanted) {
  const thumb = slider(page, name);
  await frames(page);
  await thumb.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await thumb.boundingBox();
  const last = Number(await thumb.getAttribute("max"));
  const radius = 9;
  const moveTo = (step) => page.mouse.move(x + radius + ((width - 2 * radius) * step) / last, y + height / 2);
  let step = Number(await thumb.inputValue());
  await moveTo(step);
  await page.mouse.down();
  while ((await thumb.getAttribute("aria-valuetext")) !== wanted) {
    step += 1;
    assert.ok(step <= last, `${name} has no step ${wanted}`);
    await moveTo(step);
  }
  await page.mouse.up();
}

/** Returns the first action of each step. */
async function steps(page) {
  await page.evaluate(() => document.activeElement.blur());
  return [...(await scenario(page)).matchAll(/^at \S+\s+(.*)/gm)].map(([, action]) => action);
}

/** Goes to a time without drawing the way there, and returns the state. */
async function skipTo(page, t) {
  await command(page, "seek", { t });
  return until(page, "the time", (now) => now.t === t);
}

/** Plays beyond a time, and returns the state at the pause. */
async function playBeyond(page, t) {
  await playUntil(page, t);
  return state(page);
}

/** Lets some simulated seconds pass, and returns the entries that were committed per second. */
async function commitRate(page, seconds, advance = skipTo) {
  const commit = (now) => Math.max(...now.servers.map((server) => server.commit));
  const start = await state(page);
  const end = await advance(page, start.t + seconds * 1e6);
  return ((commit(end) - commit(start)) * 1e6) / (end.t - start.t);
}

/** Opens the share link in a fresh browser, and checks that it reaches the same state. */
async function openShared(t, page) {
  const here = await state(page);
  await button(page, /^Share$/).click();
  const { hash } = new URL(await page.locator("#share-link").inputValue());
  await button(page.getByRole("dialog"), "Close").click();
  const fresh = await openPage(t, { ...SANDBOX, hash });
  await until(fresh, `${here.digest} at ${here.t} µs`, (now) => now.t === here.t && now.digest === here.digest, 60_000);
  return fresh;
}

test("the mouse alone overloads a cluster, pipelines it and crashes its leader, and the link repeats it", async (t) => {
  const page = await openPage(t, SANDBOX);
  const panel = await openSettings(page);
  for (const name of ["Go to …", "Show the space-time diagram"]) await button(page, name).waitFor();
  await drag(page, "Writes per second", "500");
  await panel.getByText(/^Also switched on for the load: group commit/).waitFor();
  assert.ok((await commitRate(page, 1)) > 450);
  await drag(page, "Writes per second", "3,000");
  const overloaded = await commitRate(page, 1.5);
  assert.ok(overloaded > 1_800 && overloaded < 2_400, `${overloaded} per second`);
  await panel.getByText("No effect with stop-and-wait.").waitFor();
  await button(panel, "Pipelined").click();
  assert.ok((await commitRate(page, 1)) > 3_000, "the backlog drains");
  const old = leader(await state(page));
  await button(page, "Crash leader").click();
  // This part plays, because the link must repeat whichever moment a pause hits.
  assert.ok((await commitRate(page, 1.5, playBeyond)) > 1_500);
  assert.ok(leader(await state(page)).term > old.term);

  const fresh = await openShared(t, page);
  await openSettings(fresh);
  assert.equal(await field(fresh, "Writes per second").inputValue(), "3,000");
  const charts = async (page) => {
    await page.locator(".time .load-charts").waitFor();
    await frames(page);
    return page.locator(".time .load-charts path").evaluateAll((paths) => paths.map((path) => path.getAttribute("d")));
  };
  const drawn = await charts(page);
  assert.ok(drawn.join("").length > 200);
  assert.deepEqual(await charts(fresh), drawn);
  const expected = ["set load 500/s", "set load 3000/s", "set replication pipelined", "crash leader"];
  assert.deepEqual(await steps(page), expected);
});

test("a drag or a burst of keys adds one step, and a value out of range adds none", async (t) => {
  const page = await openPage(t, SANDBOX);
  const panel = await openSettings(page);
  for (const [name, typed, message, value] of [
    ["Lost messages", "101", /^Enter a whole number from 0 to 100. The value stays 0 %/, "0 %"],
    ["Writes per second", "200,000", /100,?000.*The value stays 0/, "0"],
    ["Election timeout", "300 to 150", /The value stays 150 to 300 ms/, "150 to 300 ms"],
  ]) {
    await field(page, name).fill(typed);
    await page.keyboard.press("Enter");
    assert.match(await panel.getByRole("alert").textContent(), message);
    await page.keyboard.press("Escape");
    assert.equal(await field(page, name).inputValue(), value);
  }
  assert.deepEqual(await steps(page), []);

  await drag(page, "Network latency, minimum", "15 to 20 ms");
  await drag(page, "Network latency, maximum", "15 to 70 ms");
  await slider(page, "Entries per message").focus();
  await Promise.all([1, 2, 3].map(() => page.keyboard.press("ArrowLeft")));
  // The slider ends at 512.
  await field(page, "Messages in flight").fill("2000");
  const expected = ["set latency 15ms..20ms", "set latency 15ms..70ms", "set batch 8", "set window 2000"];
  assert.deepEqual(await steps(page), expected);
  assert.equal(await field(page, "Messages in flight").inputValue(), "2,000");

  await openSettings(page, "Slow down one server");
  await drag(page, "Latency to and from S1", "100 ms");
  await panel.getByText("Set separately: 100 ms for S1–S2, S1–S3, S1–S4 and S1–S5.").waitFor();
  assert.equal((await steps(page)).length, 5);
  await command(page, "seek", { t: 900_000 });
  assert.equal(await field(page, "Entries per message").inputValue(), "64");

  await openSettings(page, "Elections", "Replication and snapshots", "Network and disks", "Clients and reads");
  const names = await panel.locator("[data-setting]").evaluateAll((all) => all.map((one) => one.dataset.setting));
  assert.equal(new Set(names).size, 36);
  await axe(page);
  await page.getByRole("tab", { name: "Inspect" }).click();
  await page.keyboard.press("Escape");
  await button(page, "State of all servers").click();
  await page
    .getByRole("table", { name: "Persistent state" })
    .getByRole("row", { name: /^S3 ?leader 1 S3/ })
    .waitFor();
  await page.getByRole("table", { name: "Volatile state" }).getByRole("row", { name: "S1 1 1 2 1" }).waitFor();
});

test("a new cluster in three regions moves its leader, and Back returns to a run with random faults", async (t) => {
  const page = await openPage(t, SANDBOX);
  const panel = await openSettings(page);
  await speed(page, "5×");
  await panel.getByLabel("Random faults").check();
  await panel.getByText(/^Faults survived: [2-9]/).waitFor();
  await pause(page);
  await panel.getByLabel("Random faults").uncheck();
  const battered = await steps(page);
  const count = (pattern) => battered.filter((action) => pattern.test(action)).length;
  assert.ok(count(/^(crash|pause|partition)/) >= 2);
  assert.equal(count(/^(restart|resume|heal)/), count(/^(crash|pause|partition)/));

  await openSettings(page, "New cluster");
  await panel.getByRole("combobox", { name: "Place" }).selectOption("Three regions");
  await panel.getByRole("combobox", { name: "Servers" }).selectOption({ label: "2" });
  await panel.getByText("Three regions need at least 3 servers.").waitFor();
  assert.ok(await button(panel, /^Start$/).isDisabled());
  await newCluster(page, { Servers: "3", Preset: "etcd-3.6" });
  await speed(page, "5×");
  const elected = await until(page, "a leader of three", (now) => now.servers.length === 3 && leader(now));
  assert.equal(await field(page, "Latency east–asia").inputValue(), "100 ms");
  const next = elected.servers.findIndex((server) => server.role !== "leader");
  await button(page, "More …").click();
  await page.getByRole("group", { name: "Move the leader" }).getByRole("button").nth(next).click();
  await until(page, "the transfer", (now) => now.servers[next].role === "leader");

  await page.goBack();
  await until(page, "the old run", (now) => now.servers.length === 5);
  assert.deepEqual(await steps(page), battered);
});

test("on a phone, neither the keyboard nor another panel scrolls the picture away from the settings", async (t) => {
  const page = await openPage(t, {
    hash: "#trial=batch",
    viewport: { width: 390, height: 844 },
    reducedMotion: "reduce",
  });
  await page.locator(".load-charts").waitFor();
  await page.locator(".settings-panel input").first().focus();
  for (let control = 0; control < 14; control++) await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => scrollY), 0);

  await page.getByRole("tab", { name: "Events" }).click();
  await page.locator(".settings-panel").waitFor({ state: "detached" });
  assert.deepEqual(await screenFaults(page, { inView: ".server .face" }), []);
  await page.getByRole("tab", { name: "Settings" }).click();
  assert.deepEqual(await screenFaults(page, { inView: ".server .face" }), []);
});

/** Moves a finger from a share of an element's width by so many pixels. */
async function swipe(element, share, right, down) {
  await element.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await element.boundingBox();
  const screen = await element.page().context().newCDPSession(element.page());
  const touch = (type, ...touchPoints) => screen.send("Input.dispatchTouchEvent", { type, touchPoints });
  const after = (part) => ({ x: x + share * width + part * right, y: y + height / 2 + part * down });
  await touch("touchStart", after(0));
  for (const part of [0.25, 0.5, 0.75, 1]) await touch("touchMove", after(part));
  await touch("touchEnd");
  await frames(element.page());
}

for (const query of ["", "?embed=1&poster=0&settings=loss"]) {
  test(`a finger that scrolls over a slider changes nothing, and a sideways one does: ${query || "sandbox"}`, async (t) => {
    const page = await openPage(t, { ...SANDBOX, query, viewport: { width: 390, height: 844 }, touch: true });
    await swipe(slider(page, "Time"), 0.2, 0, -80);
    assert.equal((await state(page)).t, 1_000_000);
    if (!query) await openSettings(page);
    await swipe(slider(page, "Lost messages"), 0.8, 0, -80);
    assert.equal(await field(page, "Lost messages").inputValue(), "0 %");
    assert.equal(await slider(page, "Lost messages").inputValue(), "0");
    await swipe(slider(page, "Lost messages"), 0.5, 250, 0);
    assert.deepEqual(await steps(page), ["set loss 100%"]);
  });
}

test("Ctrl+Z undoes a confirmed value, and Events names the setting as its control does", async (t) => {
  const page = await openPage(t, SANDBOX);
  await openSettings(page);
  for (const value of ["7", "9"]) {
    await field(page, "Disk write").fill(value);
    await page.keyboard.press("Enter");
  }
  await page.keyboard.press("ControlOrMeta+z");
  await page.getByText(/before your last change/).waitFor();
  assert.deepEqual(await steps(page), ["set fsync 7ms"]);
  await page.getByRole("tab", { name: "Events" }).click();
  await page.getByRole("button", { name: /Setting changed: Disk write 7 ms\./ }).waitFor();
});

test("a lower election timeout restarts the timers that exceed it", async (t) => {
  const text = "raft 1\nservers 3\nset election-timeout 10s..20s\nat 0ms timeout S1\nat 500ms crash S1\n";
  const page = await openPage(t, { ...SANDBOX, hash: `#text=${encodeURIComponent(text)}&at=1s&in=tools` });
  await openSettings(page);
  await field(page, "Election timeout").fill("150ms..300ms");
  await page.keyboard.press("Enter");
  await command(page, "seek", { t: 1_300_000 });
  assert.equal((await state(page)).servers[1].term, 2, "an election begins within the new timeout");
  // With this seed, the first three elections are split.
  await command(page, "seek", { t: 3_000_000 });
  assert.ok(leader(await state(page)));
  await field(page, "Election timeout").blur();
  assert.match(await scenario(page), /resume S2\s+resume S3/);
});
