// The course: all stops on a phone, by keyboard and by touch, their addresses, and lessons of one's own.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { glimpse } from "./lib/frames.mjs";
import { makeMoves } from "./lib/game.mjs";
import { button, command, openLink, state, until } from "./lib/play.mjs";
import { DRAFT, serveHost } from "./lib/server.mjs";
import { course, lessons } from "./lib/shipped.mjs";
import { tapOnce } from "./lib/tap.mjs";

const openPage = pages({ before, after });

const STILL = { reducedMotion: "reduce" };
const LONG = { timeout: 400_000 };
const NEXT = ".prediction button:enabled, #lesson-go-on";

const strip = (page, name) => page.getByRole("region", { name });
const says = (page, words) => page.locator("#stop-says", { hasText: words }).waitFor();
const done = (page) => page.evaluate(() => (localStorage.getItem("raft-playground.done") ?? "").split(" ").filter(Boolean));
const frames = (page) => page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));

/** Takes each stop with `press`, until the address is `end`. `look` gets the address of each stop. */
async function walk(page, end, press, look = () => {}) {
  for (let stops = 0; stops < 600; stops++) {
    await frames(page);
    const here = await page.evaluate(() => location.hash);
    if (here === end) return stops;
    await look(here);
    await press();
    await page.waitForFunction((here) => location.hash !== here, here);
  }
  throw new Error(`the course does not reach ${end}`);
}

/** Returns the button of a wrong rule that has not failed yet, if the stop offers one. The buttons are in the order of their English words. */
async function wrongRules(page) {
  const buttons = page.locator(".rule-choice button");
  if ((await buttons.count()) === 0) return undefined;
  const name = /lesson=([\w-]+)/.exec(page.url())[1];
  const text = [...course().find((lesson) => lesson.name === name).texts.values()].join("");
  const [, right, options] = /switch (.+)\n((?: *option .+\n)+)/.exec(text);
  const rules = [right, ...Array.from(options.matchAll(/: (.+)/g), ([, words]) => words)].sort();
  for (const [place, rule] of rules.entries()) if (rule !== right && (await buttons.nth(place).isEnabled())) return buttons.nth(place);
}

const SUMMARY = "#lesson=still-lost&stop=14";

test("the mouse plays the last chapter of part one, and its summary leads on", LONG, async (t) => {
  const prepare = (page) => page.addInitScript((names) => (localStorage["raft-playground.done"] ??= names), lessons().slice(0, 11).join(" "));
  const page = await openPage(t, { ...STILL, prepare });
  await page.getByRole("link", { name: /^Learn/ }).click({ position: { x: 20, y: 20 } });
  await strip(page, "Chapter 12 of 21").waitFor();
  await walk(page, SUMMARY, () => page.locator(NEXT).first().click());
  assert.deepEqual(await done(page), lessons().slice(0, 12).sort());
  await page.getByRole("row", { name: /one vote in each term.*votedFor/ }).waitFor();
  await axe(page);
  await button(page, "Write Raft").click();
  await page.locator("#rule-step").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("banner").getByRole("button", { name: /^Library/ }).click();
  await page.getByText("12 of 21 chapters done").waitFor();
});

/** Runs in the page: what is wrong with the things that must be visible without scrolling. */
function hiddenThings() {
  const isInside = (element, around) => {
    const [own, other] = [element, around].map((it) => it.getBoundingClientRect());
    return own.width > 0 && ["left", "top"].every((side) => own[side] >= other[side] - 1) && ["right", "bottom"].every((side) => own[side] <= other[side] + 1);
  };
  const [app, frame] = [".app", ".picture-frame"].map((selector) => document.querySelector(selector));
  const scrolls = (element) => element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1;
  const wrong = ["html", ".picture-frame", ".talk-text", ".viewer"].filter((selector) => scrolls(document.querySelector(selector))).map((it) => `${it} scrolls`);
  for (const control of document.querySelectorAll("#lesson button:not([hidden])")) if (!isInside(control, app)) wrong.push(control.textContent);
  for (const [, kind, number] of document.querySelector("#stop-says").textContent.matchAll(/\b([SC])(\d)\b/g)) {
    const thing = document.querySelector(`#${kind === "S" ? "server" : "client"}-${number}`);
    if (!thing || !isInside(thing, frame)) wrong.push(kind + number);
  }
  for (const { dataset, textContent } of document.querySelectorAll("#stop-says .word-entry")) {
    const things = [...frame.querySelectorAll(`[data-fact="${dataset.fact}"]`)];
    // A stale value is on the card of the client that has heard it, and leaves its column to the lost write.
    things.push(...[...frame.querySelectorAll(".client")].filter((card) => new RegExp(`(stale: |陈旧：)${textContent}`).test(card.textContent)));
    if (!things.some((thing) => isInside(thing, frame))) wrong.push(dataset.fact);
  }
  return wrong;
}

/** Reaches a control with Tab from where the stop has put the focus, and presses Enter. */
async function byKeyboard(control) {
  const page = control.page();
  await page.waitForFunction(() => document.activeElement.matches("#lesson-go-on, #lesson-answers, #to-control-run"));
  for (let tabs = 0; !(await control.evaluateAll(([it]) => it === document.activeElement)); tabs++) {
    assert.ok(tabs < 6, `Tab reaches the answer at ${page.url()}`);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.press("Enter");
}

for (const [way, query, use] of sample([["in Chinese by touch", "?lang=zh-Hans", tapOnce], ["in English by keyboard", "", byKeyboard]], 2)) {
  test(`a phone shows each stop and all that it names without scrolling, and the rules collect, ${way}`, LONG, async (t) => {
    const chunks = [];
    const prepare = (page) => page.on("request", (request) => chunks.push(...(/(?<=split_)\w+(?=\.wasm$)/.exec(request.url()) ?? [])));
    const page = await openPage(t, { ...STILL, viewport: { width: 390, height: 844 }, touch: true, query, hash: "#lesson=one-server", prepare });
    const [wrong, tried, ruleCounts] = [[], new Set(), new Set()];
    let isPartOne = true;
    const look = async (here) => {
      if (here === SUMMARY) {
        isPartOne = false;
        assert.deepEqual(await done(page), lessons().slice(0, 12).sort());
      }
      if (here.includes("&try=")) tried.add(/try=([\w-]+)/.exec(here)[1]);
      else if (isPartOne) {
        ruleCounts.add(await page.locator(".found-rules li").count());
        assert.equal(await page.locator(".banner").count(), 0, "no name of a safety property");
      }
      wrong.push(...(await page.evaluate(hiddenThings)).map((what) => `${here}: ${what}`));
      if (!query) return;
      const words = await page.locator("#lesson").innerText();
      if (/\b[a-z]+ [a-z]+ [a-z]+\b/.test(words)) wrong.push(`${here}: ${words}`);
    };
    // Each choice goes through all its wrong rules first, each with its control run.
    const controlRun = page.locator("#to-control-run");
    const wayOn = async () => ((await controlRun.count()) > 0 ? controlRun : page.locator(NEXT).last());
    const press = async () => use((await wrongRules(page)) ?? (await wayOn()));
    await walk(page, "#lesson=raft-or-paxos&stop=8", press, look);
    await look("the last stop");
    assert.equal(tried.size, 27);
    assert.deepEqual(wrong, []);
    assert.deepEqual([...ruleCounts], Array.from({ length: 13 }, (_, n) => n));
    assert.equal((await done(page)).length, course().length);
    if (!DRAFT) assert.deepEqual(chunks, ["course"]);
    await press();
    await page.getByRole("dialog", { name: query ? "你就是网络" : "You are the network" }).waitFor();
  });
}

test("a fault waits for its button, a prediction gets its verdict, and the rule cures the same fault", async (t) => {
  const page = await openPage(t, { hash: "#lesson=one-server&stop=2" });
  const picture = await page.locator(".picture-box").boundingBox();
  const { t: waiting, playing } = await state(page);
  assert.deepEqual([waiting, playing], [245_000, false]);
  await button(page, "Crash S1").click();
  await page.getByRole("group", { name: "Predict: What will C2 hear?" }).getByRole("button", { name: "x=1" }).click();
  await until(page, "the run moves", (now) => now.playing);
  await page.getByText("✕ You predicted: x=1.").waitFor({ timeout: 60_000 });
  await page.locator("#client-2", { hasText: "hears no x" }).waitFor();
  await axe(page);
  await button(page, "Let the client wait for the disk").click();
  await page.locator(".found-rules li", { hasText: "wait for the disk" }).waitFor();
  await page.locator("#client-1", { hasText: "waiting" }).waitFor();
  assert.equal((await state(page)).t, waiting);
  assert.deepEqual(await page.locator(".picture-box").boundingBox(), picture, "the picture stays where it is");
  await button(page, "← Back").click();
  await says(page, "The promise is broken.");
  assert.deepEqual(await done(page), []);
});

test("a wrong rule survives one fault, fails on another, and leads back to its choice", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=one-server&stop=4" });
  const choice = page.getByRole("group", { name: "Which rule would you add?" });
  await choice.getByRole("button", { name: "Buy a much faster disk" }).click();
  await page.locator(".found-rules li", { hasText: "Buy a much faster disk" }).waitFor();
  await button(page, "← Back").click();
  await choice.getByRole("button", { name: "Buy a much faster disk", exact: true }).click();
  await button(page, "Crash S1 again").click();
  await says(page, "The promise holds.");
  await page.waitForURL(/#lesson=one-server&try=faster-disk&stop=2$/);
  await page.reload();
  for (const words of ["Try another fault", "Crash S1 now"]) await button(page, words).click();
  await page.locator("#client-1", { hasText: "saved, but lost" }).waitFor();
  await button(page, "Choose another rule").click();
  assert.ok(await choice.getByRole("button", { name: "✕ Buy a much faster disk: failed" }).isDisabled());
  await axe(page);
  assert.deepEqual(await done(page), []);
});

test("a wrong choice leads to the right rule under the same fault, and the chapter ends with its essay", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=cheap-reads&stop=3" });
  await button(page, "Use heartbeats, and no entry at all").click();
  await walk(page, "#lesson=cheap-reads&try=heartbeat-only&stop=5", () => page.locator(NEXT).click());
  await page.locator("#client-2", { hasText: "x=1" }).waitFor();
  assert.deepEqual(await page.locator(".talk-buttons .primary").allTextContents(), ["Watch the right rule"]);
  await page.locator("#to-control-run:focus").press("Enter");
  await page.waitForURL(/&try=heartbeat-only&stop=6$/);
  await page.reload();
  await page.getByText("The right rule: Use heartbeats, but a new leader commits an entry first").waitFor();
  await button(page, "Continue").click();
  await page.locator("#client-2", { hasText: "x=2" }).waitFor();
  await button(page, "Back to the choice").click();
  assert.ok(await button(page, /no entry at all: failed$/).isDisabled());
  assert.deepEqual(await done(page), []);

  await walk(page, "#lesson=cheap-reads&stop=9", () => page.locator(NEXT).first().click());
  const essay = page.getByRole("region", { name: "Chapter summary" });
  assert.equal(await essay.count(), 0);
  await button(page, "Chapter summary").click();
  await essay.getByText("etcd uses ReadIndex by default").waitFor();
  await axe(page);
  await button(page, "Next chapter").click();
  await essay.waitFor({ state: "detached" });
});

test("the essay of a chapter loads its translation when it unfolds", async (t) => {
  const page = await openPage(t, { ...STILL, query: "?lang=zh-Hans", hash: "#lesson=one-server&stop=8" });
  await page.locator(".essay-button").click();
  await page.getByText(/^Raft 的存在/).waitFor();
});

test("a trade-off ends with its price, and is not marked as failed", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=old-answer&try=lease&stop=6" });
  await page.getByText(/^Works, at a price\. .*clocks/).waitFor();
  await button(page, "Choose another rule").click();
  await button(page, /^✓ Trust the last majority.*: works, at a price$/).waitFor();
});

test("part one leads to part two, which ends with the three modes and its own rules", async (t) => {
  const prepare = (page) => page.addInitScript((names) => (localStorage["raft-playground.done"] ??= names), lessons().slice(0, 12).join(" "));
  const page = await openPage(t, { ...STILL, prepare });
  await page.getByRole("link", { name: /^Learn/ }).first().click({ position: { x: 20, y: 20 } });
  await strip(page, "Chapter 13 of 21").waitFor();
  await openLink(page, SUMMARY);
  await says(page, /Still missing:.*snapshots/);
  await button(page, "Go on to part two").click();
  await strip(page, "Chapter 13 of 21").waitFor();
  await openLink(page, "#lesson=large-entry&stop=9");
  await page.getByRole("link", { name: "Compare the three modes" }).click();
  await page.getByRole("dialog").getByText("Two writes of 400 KB per second.").waitFor();
  await page.keyboard.press("Escape");
  await button(page, "See all your rules").click();
  await page.getByRole("row", { name: /Joint consensus: paper §6/ }).waitFor();
  assert.equal(await page.locator(".course-summary tbody tr").count(), 9);
});

test("the caption of a stop leaves when the run moves, and the events take its place", async (t) => {
  for (const [hash, press, event] of [
    ["#lesson=old-leader&stop=2", "Let S3 take over", "S3 becomes the leader of term 2."],
    ["#lesson=still-lost&stop=4", "Join S1 and S2", "S1 steps down."],
  ]) {
    const page = await openPage(t, { hash });
    await button(page, press).click();
    await button(page, "Skip the motion").waitFor();
    assert.equal(await page.locator("#stop-says").textContent(), "");
    await glimpse(page, "#lesson-events li", event);
    // Otherwise the motion could end before the click.
    await command(page, "speed", { value: 0.001 });
    await button(page, "Skip the motion").click();
    await page.locator("#lesson-events").waitFor({ state: "detached" });
    assert.notEqual(await page.locator("#stop-says").textContent(), "");
  }
});

test("a press in the picture causes the fault that the button names", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=one-server&stop=2" });
  const pressAt = async (thing) => {
    await page.locator(".fault-target").first().waitFor();
    const { x, y, width, height } = await page.locator(thing).first().boundingBox();
    await page.mouse.click(x + width / 2, y + height / 2);
  };
  await pressAt(".picture .server .face");
  await says(page, "S1 has crashed.");
  for (const [stop, label, next] of [
    ["the-log&stop=2", "Lose it", "S2 never got x=1"],
    ["old-leader", "Cut here", "S1 cannot save y=1."],
    ["old-leader&stop=3", "Heal here", "The old leader speaks first."],
  ]) {
    await openLink(page, `#lesson=${stop}`);
    await page.locator(".fault-target").getByText(label).click();
    await says(page, next);
  }
});

test("a chapter leads to the level without its rule, and a win leads back", async (t) => {
  const page = await openPage(t, { ...STILL, hash: "#lesson=who-may-lead&stop=13" });
  await page.getByRole("link", { name: "Try it yourself" }).click();
  await makeMoves(page, "w11s12");
  await page.waitForURL(/moves=w11s12&back=/);
  await page.reload();
  await page.getByRole("link", { name: "Back to the course" }).waitFor();
  await makeMoves(page, "t3s23");
  await button(page, "Back to the course").click();
  await button(page, "Next chapter").waitFor();
  await page.waitForURL(/#lesson=who-may-lead&stop=13$/);
});

test("the motion can be skipped, other keys change nothing, and the run opens with all tools", async (t) => {
  const page = await openPage(t, { hash: "#lesson=old-leader&stop=2" });
  await command(page, "speed", { value: 0.001 });
  await page.keyboard.press("ArrowRight");
  await button(page, "Skip the motion").click();
  await says(page, "Two leaders, from two terms.");
  const { digest } = await state(page);
  for (const key of "1cw") await page.keyboard.press(key);
  await button(page, "Experiment from here").click();
  await button(page, "Partition …").waitFor();
  assert.equal((await state(page)).digest, digest);
  assert.equal(await page.locator("#lesson").count(), 0);
});

test("a screen reader hears the picture with the parts of its chapter", async (t) => {
  const page = await openPage(t, { hash: "#lesson=copies&stop=6" });
  await page.locator("#picture-summary", { hasText: /^S1, x=1\. S2, x=1\. S3, x=1\. C1, writes x=1, saved\./ }).waitFor({ state: "attached" });
  const { nodes } = await (await page.context().newCDPSession(page)).send("Accessibility.getFullAXTree");
  const heard = nodes.filter(({ ignored }) => !ignored).map(({ name }) => name?.value).join("\n");
  assert.match(heard, /Three disks have/);
  assert.doesNotMatch(heard, /\bterm|follower|Logs/);
});

test("each stop has an address, and the browser goes back to the lesson before", async (t) => {
  const page = await openPage(t, { stored: ["tools"], ...STILL, hash: "#lesson=copies&stop=7" });
  await says(page, "S1 is gone again.");
  await button(page, "Continue").click();
  await says(page, "The promise holds.");
  await page.reload();
  await says(page, "The promise holds.");
  await button(page, "Next chapter").click();
  await strip(page, "Chapter 3 of 21").waitFor();
  await page.goBack();
  await says(page, "S2 has its own copy");
  await button(page, "Leave the course").click();
  await page.locator("#lesson").waitFor({ state: "detached" });
  await page.waitForURL(({ hash }) => hash === "");
});

test("old addresses open their lessons, and old progress counts", async (t) => {
  const prepare = (page) => page.addInitScript(() => (localStorage["raft-playground.done"] ??= "terms leader-crash"));
  const page = await openPage(t, { hash: "#lesson=4", prepare });
  await strip(page, "Extra 2 · Split vote").waitFor();
  await openLink(page, "#lesson=figure-8");
  await strip(page, "Chapter 12 of 21").waitFor();
  await page.keyboard.press("o");
  await page.getByText("2 of 21 chapters done").waitFor();
  await page.keyboard.press("Escape");
  await openLink(page, "#lesson=10");
  await page.locator(".goal").waitFor();
  const figure = await openPage(t, { query: "?embed=1", hash: "#lesson=figure-8" });
  await until(figure, "the run of the paper", ({ servers }) => servers.length === 5);
});

test("a lesson plays in a figure, and in a sandboxed frame", async (t) => {
  for (const query of ["?embed=1", ""]) {
    const host = await serveHost(openPage.server.url(`${query}#lesson=copies&stop=8`), { width: 900, height: 700 });
    t.after(() => host.close());
    const frame = (await openPage(t, { ...STILL, url: host.url, wait: null })).frameLocator("iframe");
    await frame.getByRole("button", { name: "Next chapter" }).click();
    await frame.getByRole("button", { name: "Cut the network" }).click();
    await says(frame, "The network is cut.");
  }
});

test("an author's file opens as a lesson, and a false claim is refused with its line", async (t) => {
  const text = "raft 1\ntitle Mine\nservers 3\nshow roles\nat 5ms stop Nobody leads.\nexpect no leader\npress Wake S1\nat 50ms timeout S1\nat 150ms stop S1 leads.\nexpect S1 is leader\n";
  const page = await openPage(t, STILL);
  const drop = (text) =>
    page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "mine.raft"));
      for (const type of ["dragover", "drop"]) dispatchEvent(new DragEvent(type, { dataTransfer }));
    }, text);
  await drop(text.replace("S1 is leader", "S2 is leader"));
  await page.getByRole("alert").getByText(/^Line 10: expected S2 is leader/).waitFor();
  await drop(text);
  await strip(page, "Mine").getByRole("button", { name: "Wake S1" }).click();
  await says(page, "S1 leads.");
  assert.doesNotMatch(await page.locator(".picture").textContent(), /term/);
});
