// The first minute of somebody who was never here, by the words that they read.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { button, command, leader, skipElection, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after }, { fresh: true });

const TIME = { timeout: 60_000 };

/** The choices that lead to each layout, with the least room for the picture. */
const STORED = { start: [], tools: ["tools", "panel", "diagram"] };

const PHONE = { width: 390, height: 844 };

/**
 * Runs in the page. Counts the controls and the words in each frame of the election, those of the picture included,
 * and returns the highest counts. A control is whatever a pointer can press, so each server counts, although Tab stops
 * at only one. A word has a letter or a digit.
 */
async function mostSeen() {
  const isThere = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest(".unseen");
  const all = "button, a[href], input, select, textarea, summary, [role=button], [role=slider], [tabindex='0']";
  const most = { controls: 0, words: 0 };
  do {
    await new Promise(requestAnimationFrame);
    const controls = [...document.querySelectorAll(all)].filter(isThere);
    const texts = controls.map((control) => control.placeholder ?? "");
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) if (isThere(walker.currentNode.parentElement)) texts.push(walker.currentNode.data);
    const words = texts.join(" ").split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
    most.controls = Math.max(most.controls, controls.length);
    most.words = Math.max(most.words, words.length);
  } while (!document.querySelector("main .says").textContent.includes("every write goes through it"));
  return most;
}

const sentence = (page) => page.getByRole("main").locator(".says");
const says = (page, words) => sentence(page).filter({ hasText: words }).waitFor(TIME);
const filled = (page) => page.locator("button.primary");

test("a first visit says what Raft is for, in at most 100 words and with at most 15 controls", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t);
  await page.getByRole("heading", { name: "Raft keeps your data when servers fail." }).waitFor();
  const most = await page.evaluate(mostSeen);
  t.diagnostic(JSON.stringify(most));
  assert.ok(most.controls <= 15 && most.words <= 100, JSON.stringify(most));
  const picture = await page.locator(".picture-box").boundingBox();
  assert.ok(picture.width >= 700 && picture.height >= 520, JSON.stringify(picture));
  assert.deepEqual(await filled(page).allInnerTexts(), ["Write x=2"]);
  await axe(page);
});

test("one button leads through a write, a crash and a wall, and the run stays with all tools", { timeout: 300_000 }, async (t) => {
  const page = await openPage(t);
  // The button cannot be pressed until its deed is due, and keeps the focus meanwhile.
  const deed = async (name) => {
    await filled(page).filter({ hasText: name }).and(page.locator("[aria-disabled=false]")).waitFor(TIME);
    await page.keyboard.press("Enter");
  };
  const commits = async () => (await state(page)).servers.map(({ commit }) => commit);
  await says(page, /^S\d leads: every write goes through it\.$/);
  const first = leader(await state(page));
  await filled(page).focus();
  await deed("Write x=2");
  await says(page, `C1 writes x=2, which the leader ${first.id} must store on a majority.`);
  assert.ok(Math.max(...(await commits())) === 2, "x=2 is entry 3");
  await says(page, `C1 hears “saved”. Does x=2 survive a crash of ${first.id}?`);
  assert.ok(Math.max(...(await commits())) === 3);
  await deed("Crash the leader");
  await says(page, new RegExp(`^${first.id} has crashed\\. S\\d asks for votes\\.$`));
  await says(page, /still has x=2\.$/);
  const second = leader(await state(page));
  assert.equal(await sentence(page).innerText(), `${first.id} is down, but the leader ${second.id} still has x=2.`);
  await deed(`Restart ${first.id}`);
  await says(page, /draw a line through the cluster\.$/);
  await deed("Partition the network");
  await says(page, `${second.id} reaches no majority, so it cannot commit a new write.`);
  await says(page, /both lead, but only the newer one reaches a majority\.$/);
  assert.equal((await state(page)).servers.filter(({ role }) => role === "leader").length, 2);
  await deed("Heal the network");
  await filled(page).filter({ hasText: "Start the course" }).waitFor(TIME);
  await command(page, "pause");
  await axe(page);
  const { t: moment } = await until(page, "it pauses", ({ playing }) => !playing);
  await page.getByRole("link", { name: /^Sandbox/ }).click();
  await button(page, /^Tools$/).waitFor();
  assert.equal((await state(page)).t, moment, "the run is the same");
  await page.reload();
  await page.getByRole("tab", { name: "Events" }).last().waitFor();
  // The bare URL still opens the home page.
  await page.goto("about:blank");
  await page.goto(openPage.server.url());
  await page.getByTitle("Continue where you left off?").waitFor();
  await page.getByRole("link", { name: /^Learn/ }).waitFor();
});

test("a reader who wants less motion starts the run with the same button", async (t) => {
  const page = await openPage(t, { reducedMotion: "reduce" });
  await filled(page).filter({ hasText: "Continue" }).click();
  await until(page, "a leader", leader, 60_000);
});

test("Play leads to the levels and the exercises, and Teach the tools for a class", async (t) => {
  const page = await openPage(t);
  const exercise = page.locator("a[href^='#demo=two-leaders']").first();
  await page.getByRole("link", { name: /^Teach/ }).click();
  await button(page, /^Make exam questions/).waitFor();
  assert.equal(await exercise.isVisible(), false);
  await page.keyboard.press("Escape");
  await page.getByRole("navigation").getByRole("link", { name: /^Play/ }).click();
  await button(page, /^Level 1/).click();
  await button(page, "Start the game").waitFor();
  await button(page, "Exercises in the library").click();
  await exercise.click();
  await page.getByRole("main").getByText("Your task").waitFor();
});

/** Returns the parts that are outside the window, cut, or under another element. */
const hidden = (page, parts) =>
  page.evaluate((parts) => {
    const servers = [...document.querySelectorAll("main [role=button]")].filter(({ ariaLabel }) => /^S\d /.test(ariaLabel));
    const notices = [...document.querySelectorAll(".notice")].map((notice) => notice.getBoundingClientRect());
    const isHidden = (element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const isCovered = notices.some((box) => box.left < right && left < box.right && box.top < bottom && top < box.bottom);
      const isCut = element.matches(".says, .talk-text") && element.scrollHeight > element.clientHeight + 1;
      return isCovered || isCut || left < 0 || top < 0 || right > innerWidth || bottom > innerHeight;
    };
    const all = [...servers, ...parts.map((part) => document.querySelector(part))];
    return servers.length === 5 ? all.filter(isHidden).map((element) => element.ariaLabel ?? element.className) : ["five servers"];
  }, parts);

describe("a phone shows five servers with their logs, the sentence and the button without scrolling", () => {
  const check = async (page, parts) => {
    const { width, height } = await page.locator(".picture-box").boundingBox();
    assert.ok(width >= 374 && height >= 440, `${width}×${height}`);
    await page.locator(".picture-box").getByText("x=1").first().waitFor();
    assert.deepEqual(await hidden(page, [".picture-box", ...parts]), []);
    assert.equal(await page.evaluate(() => scrollY), 0);
  };
  for (const query of ["", "?lang=zh-Hans"]) {
    test(`on the start${query}`, async (t) => {
      const page = await openPage(t, { viewport: PHONE, touch: true, query });
      // A finger does not scroll to the button first, as a locator does.
      const { x, y } = await filled(page).and(page.locator("[aria-disabled=false]")).boundingBox(TIME);
      await page.touchscreen.tap(x + 40, y + 20);
      await says(page, /x=2.*S\d|S\d.*x=2/);
      await check(page, [".says", "button.primary"]);
    });
  }
});

describe("a notice covers neither a server nor the sentence", () => {
  const last = (page) => page.addInitScript(() => (localStorage["raft-playground.last"] = "#text=raft%201%0A&at=1s"));
  for (const layout of ["start", "tools"]) {
    for (const viewport of [{ width: 1280, height: 800 }, PHONE]) {
      test(`${layout}, ${viewport.width}×${viewport.height}`, async (t) => {
        const page = await openPage(t, { stored: STORED[layout], viewport, prepare: last });
        // Only the home page offers to continue.
        if (layout === "tools") await command(page, "load", { link: "#lesson=none" });
        await (layout === "tools" ? page.getByText("No chapter has this name.") : page.locator(".resume")).first().waitFor();
        await frames(page);
        assert.deepEqual(await hidden(page, [".says"]), []);
      });
    }
  }
  test("in a lesson", async (t) => {
    const page = await openPage(t, { hash: "#lesson=write-and-commit" });
    await command(page, "load", { link: "#lesson=none" });
    await page.getByRole("alert").getByText("No chapter has this name.").waitFor();
    await frames(page);
    assert.deepEqual(await hidden(page, [".talk-text", ".talk-buttons"]), []);
  });
});

test("a key for a tool shows the tools", async (t) => {
  const page = await openPage(t);
  await page.keyboard.press("/");
  await page.getByRole("tab", { name: "Inspect" }).waitFor();
});

describe("the picture stays where it is, whatever happens and whatever the page says", () => {
  const sizes = [
    ["start", 1280, 800],
    ["start", 390, 844],
    ["tools", 1280, 800],
    ["tools", 1024, 640],
  ];
  for (const [layout, width, height] of sizes) {
    test(`${layout}, ${width}×${height}`, { timeout: 120_000 }, async (t) => {
      const page = await openPage(t, { stored: STORED[layout], viewport: { width, height } });
      const places = () =>
        page.evaluate(() => {
          const box = document.querySelector(".picture").getBoundingClientRect();
          const servers = [...document.querySelectorAll(".picture .server")].map((server) => server.getAttribute("transform"));
          return JSON.stringify([box.x, box.y + scrollY, box.width, box.height, servers]);
        });
      await skipElection(page);
      await frames(page);
      let before = await places();
      await page.keyboard.press("c");
      await until(page, "a server is down", ({ servers }) => servers.some(({ role }) => role === "down"));
      await frames(page);
      assert.equal(await places(), before, "after a crash");
      await until(page, "another leader", (now) => leader(now)?.term > 1, 60_000);
      await page.keyboard.press("w");
      await frames(page, 90);
      if (layout === "start") {
        // The first write turns the ring into rows, in the same box.
        assert.deepEqual(JSON.parse(await places()).slice(0, 4), JSON.parse(before).slice(0, 4));
        before = await places();
      }
      assert.equal(await places(), before, "after a write");
      await page.keyboard.press("1");
      await page.keyboard.press("Enter");
      await page.locator(".menu, .server-actions").waitFor();
      await frames(page);
      assert.equal(await places(), before, "with an open menu");
    });
  }
});

test("the first write leaves only when the logs have been named and the servers are at rest", async (t) => {
  const page = await openPage(t);
  await page.locator(".deed-button[aria-disabled=false]", { hasText: "Write" }).waitFor();
  await page.evaluate(() => {
    window.slides = [];
    const look = () => {
      const picture = document.querySelector(".picture[data-sliding]");
      if (picture) window.slides.push([picture.querySelector(".messages").textContent, picture.querySelector(".clients").textContent.includes("x=2")]);
      requestAnimationFrame(look);
    };
    look();
  });
  await filled(page).click();
  await page.locator(".says", { hasText: "Each server keeps a log of the writes." }).waitFor();
  await page.locator(".messages .capsule", { hasText: "x=2" }).first().waitFor();
  const slides = await page.evaluate(() => window.slides);
  assert.deepEqual([...new Set(slides.map(String))], [",true"], "each frame has the client's write, and no message");
});

test("the sandbox marks the leader's indexes only for a selection, and has a server's actions near the click", async (t) => {
  const page = await openPage(t, { hash: "#text=raft%201%0Aat%200ms%20timeout%20S1&at=300ms&in=tools", viewport: { width: 1440, height: 900 } });
  const indexes = page.locator(".picture .legend", { hasText: "matchIndex" });
  await page.locator(".picture .legend", { hasText: "stored" }).waitFor();
  assert.equal(await indexes.count(), 0);

  await page.locator("#server-2 .face").click();
  await indexes.waitFor();
  const top = async (part) => (await page.locator(`.inspect-card ${part}`).boundingBox()).y;
  assert.ok((await top(".first-actions")) < (await top(".inspect-body")));

  await page.locator("#server-3 .face").click({ button: "right" });
  await button(page.getByRole("dialog", { name: "Actions for S3" }), /^Crash/).click();
  await page.locator("#server-3", { hasText: "crashed" }).waitFor();
});
