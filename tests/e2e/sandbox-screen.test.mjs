// The screen of a link: all controls within reach, and a caption at a pace that can be read.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { arrangement } from "./lib/picture.mjs";
import { button, command, newCluster, openAction, openSettings, showEvents, until } from "./lib/play.mjs";
import { screenFaults } from "./lib/screen-faults.mjs";

const openPage = pages({ before, after });

for (const [width, height] of [
  [390, 844],
  [844, 390],
  [1366, 650],
  [1920, 1080],
]) {
  test(`no control is cut or covered at ${width}×${height}`, async (t) => {
    const page = await openPage(t, {
      viewport: { width, height },
      hash: "#demo=leader-crash&at=585ms",
    });
    const check = async (what) => assert.deepEqual(await screenFaults(page), [], what);
    assert.deepEqual(await screenFaults(page, { inView: ":is(.top, .bar) button" }), [], "a link");
    for (const name of ["Add server", "Read from the start"]) await button(page, name).waitFor();
    await axe(page);
    await page.getByRole("button", { name: /^S1 / }).click();
    await check("a server's menu");
    await command(page, "seek", { t: 300_000 });
    await button(page, "Cut its links").click();
    await check("with a way back, another branch and a cut");
    await openSettings(page, "Slow down one server");
    const picture = await page.locator(".stage > .picture-box").boundingBox();
    const panel = await page.locator(".side").boundingBox();
    assert.ok(picture.x + picture.width <= panel.x || picture.y + picture.height <= panel.y, "the picture is covered");
    await check("the settings");
    await axe(page);
    await openAction(page, "Change voters …");
    await check("the voters");
    await axe(page);
    await page.keyboard.press("Escape");
    await showEvents(page);
    await check("with the side panel");
  });
}

test("on a phone, the time and the speed of a load fit their boxes", async (t) => {
  const script = "raft 1\nset load 100/s\nat 0ms timeout S1\nat 2s isolate S5\n";
  const page = await openPage(t, { touch: true, hash: `#text=${encodeURIComponent(script)}&at=2482.5ms` });
  await page.locator(".speed option:checked", { hasText: "(1×)" }).waitFor({ state: "attached" });

  for (const viewport of [
    { width: 390, height: 844 },
    { width: 844, height: 390 },
  ]) {
    await page.setViewportSize(viewport);
    await frames(page);
    assert.equal(await page.locator("#clock").evaluate((clock) => clock.scrollWidth - clock.clientWidth), 0);

    const spareWidth = await page.locator(".speed select").evaluate((select) => {
      const ARROW_AND_PADDING = 24;
      const { fontSize, fontFamily } = getComputedStyle(select);
      const ruler = document.createElement("canvas").getContext("2d");
      ruler.font = `${fontSize} ${fontFamily}`;
      return select.clientWidth - ARROW_AND_PADDING - ruler.measureText(select.selectedOptions[0].text).width;
    });
    assert.ok(spareWidth >= 0, `the speed lacks ${-spareWidth} px at ${viewport.width} px`);
    assert.deepEqual(await screenFaults(page), []);
  }
});

test("the knob is on the track as soon as a link shows the track", async (t) => {
  const watchTrack = () => {
    new MutationObserver(() => {
      if (Number(document.querySelector("#scrub .rail")?.getAttribute("width")) > 0) {
        window.wasKnobPlaced ??= document.querySelector("#scrub-hand").hasAttribute("transform");
      }
    }).observe(document, { subtree: true, attributeFilter: ["width"] });
  };
  const prepare = (page) => page.addInitScript(watchTrack);
  const page = await openPage(t, { prepare, hash: "#demo=leader-crash&at=585ms" });
  await page.locator("#scrub-hand[transform]").waitFor();
  assert.equal(await page.evaluate(() => window.wasKnobPlaced), true);
});

for (const [situation, fault] of [
  ["without a leader", ""],
  ["beside a deposed leader", "at 100ms partition S1 S2 | S3 S4 S5\n"],
]) {
  test(`the card of the voters has an added voter ${situation}`, async (t) => {
    const script = `raft 1\nat 0ms timeout S1\n${fault}at 110ms timeout S5\nat 250ms add S6\nat 600ms crash S5\n`;
    const page = await openPage(t, { hash: `#text=${encodeURIComponent(script)}&at=610ms` });
    await openAction(page, "Change voters …");
    const voters = page.getByRole("group", { name: "Voters" }).getByRole("button", { pressed: true });
    await voters.first().waitFor();
    assert.deepEqual(await voters.allTextContents(), ["S1", "S2", "S3", "S4", "S5", "S6"]);
  });
}

test("the speed is automatic unless a link or its scenario names one", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-8&in=tools" });
  const chosen = page.getByRole("combobox", { name: /speed/i });
  for (const [link, value] of [
    ["#demo=figure-8&speed=1/20", "1/20"],
    ["#text=raft%201%0Aset%20speed%201/2", "1/2"],
    ["#demo=leader-crash&in=tools", "auto"],
  ]) {
    await command(page, "load", { link });
    await frames(page);
    assert.equal(await chosen.inputValue(), value, link);
  }
});

for (const query of ["", "?embed=1&poster=0"]) {
  test(`the caption shows the author's note${query && " in an embed"}`, async (t) => {
    const page = await openPage(t, { query, hash: "#demo=figure-8&at=30ms" });
    await page.locator(".says", { hasText: "S1 asks for votes" }).waitFor();
    await command(page, "play");
    await page.locator(".says", { hasText: "S1 has won term 2" }).waitFor();
  });
}

test("a phone shows each server once, under a header of one line", async (t) => {
  const page = await openPage(t, { viewport: { width: 390, height: 844 }, hash: "#demo=figure-8&at=360ms" });
  const pictures = page.locator(".picture-frame:visible");
  assert.equal(await arrangement(page), "rows");
  assert.equal(await pictures.count(), 1);
  assert.ok((await pictures.boundingBox()).height > 844 / 2);
  const title = await page.locator(".chooser b").boundingBox();
  assert.ok(title.height < 20 && title.width > 90, JSON.stringify(title));
});

test("a phone shows the charts of a load between the picture and the sliders, and keeps its actions", async (t) => {
  const script = "raft 1\nset load 200/s\nat 0ms timeout S1\n";
  const hash = `#text=${encodeURIComponent(script)}&at=2s`;
  const page = await openPage(t, { stored: ["diagram"], viewport: { width: 390, height: 844 }, hash });
  await (await openSettings(page)).waitFor();
  const parts = page.locator(".time :is(.load-figure, .load-plot)");
  await parts.last().waitFor();
  for (const height of [844, 664]) {
    await page.setViewportSize({ width: 390, height });
    await frames(page);
    const picture = await page.locator(".stage > .picture-box").boundingBox();
    const panel = await page.locator(".side").boundingBox();
    for (const part of await parts.all()) {
      const box = await part.boundingBox();
      assert.ok(box.y >= picture.y + picture.height && box.y + box.height <= panel.y, await part.textContent());
    }
    await button(page, "Crash leader").waitFor();
    assert.deepEqual(await screenFaults(page, { inView: ".bar button" }), []);
  }
});

test("an exam and `caption=0` have no caption", async (t) => {
  for (const option of ["exam=1", "caption=0"]) {
    const page = await openPage(t, { query: `?embed=1&${option}`, hash: "#demo=figure-8&at=30ms" });
    await until(page, "the run", (now) => now.t === 30_000);
    await frames(page);
    assert.equal(await page.locator(".says").count(), 0, option);
  }
});

test("with reduced motion, neither a new cluster nor the replication modes play by themselves", async (t) => {
  const page = await openPage(t, { reducedMotion: "reduce", hash: "#tools" });
  await newCluster(page, { Servers: "3" });
  assert.equal((await until(page, "three servers", (now) => now.servers.length === 3)).playing, false);
  await openSettings(page, "Compare …");
  await page.getByLabel("Runs to compare").selectOption("All three replication modes");
  await page.getByRole("region", { name: "Streaming" }).waitFor();
  await button(page.getByRole("dialog"), "Play").waitFor();
});

test("a manual network pauses after its last step, and goes on automatically or by hand", async (t) => {
  const script = "raft 1\nservers 3\nset network manual\nset speed 1\nat 7ms timeout S1\n";
  for (const way of ["Auto", "By hand"]) {
    const page = await openPage(t, { hash: `#text=${encodeURIComponent(script)}` });
    assert.equal((await until(page, "the pause", (now) => now.t > 0 && !now.playing)).t, 7_000);
    const choice = page.getByRole("group", { name: "No steps are left." });
    await button(choice, way).click();
    await choice.waitFor({ state: "detached" });
    if (way === "Auto") await until(page, "S1 leads", (now) => now.servers[0].role === "leader");
    else await page.locator("[data-layout=board]").waitFor();
    await page.locator(".app :focus").waitFor({ state: "attached" });
  }
});
