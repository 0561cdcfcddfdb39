// The viewer: a story is read by its link, in an embed and on a phone, and leads to an experiment and back.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { countWork, frames, staysTheSame } from "./lib/frames.mjs";
import { fragment } from "./lib/place.mjs";
import { button, command, link, openLink, scenario, state, until } from "./lib/play.mjs";
import { serveSite } from "./lib/server.mjs";
import { shippedScenarios } from "./lib/shipped.mjs";
import { fixedParts, hiddenParts, says } from "./lib/viewer.mjs";
import { Author } from "./lib/whiteboard.mjs";

const openPage = pages({ before, after });

const text = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines].join("\n"))}`;
const layout = (view, name) => view.locator(`[data-layout=${name}]`).waitFor();
const count = (view, words) => view.locator("#story-count").getByText(words).waitFor();

const MOVES = ["stop One.", "timeout S1", "deliver S1->S2", "stop Two.", "settle", "stop Three."];
const DRAWN = text("servers 3", "set network manual", "drawn", ...MOVES.map((move) => `at 0ms ${move}`));

const SCREENS = {
  link: { viewport: { width: 1280, height: 800 } },
  embed: { viewport: { width: 640, height: 475 }, query: "?embed=1" },
  phone: { viewport: { width: 390, height: 844 }, touch: true },
};

const STORIES = {
  "a timed story": {
    hash: "#demo=figure-8",
    first: "schedule of Figure 8",
    last: "Would they refuse to elect S5?",
    right: "No",
  },
  "a bug with a manual network": {
    hash: "#demo=double-vote",
    first: "Here it votes for every candidate.",
    last: "Which guarantee does that break at once?",
    right: "Election Safety",
    isManual: true,
  },
  "a drawn story": { hash: DRAWN, first: "One.", last: "Two.", isManual: true },
};

/** Opens a story, and returns the page and the part of it that has the viewer. An embed is the iframe of the docs. */
async function openOn(t, screen, hash) {
  if (screen !== "embed") {
    const page = await openPage(t, { ...SCREENS[screen], hash, reducedMotion: "reduce" });
    return [page, () => page];
  }
  const site = await serveSite({
    "/": `<!doctype html><title>A course</title><iframe src="${openPage.server.url(`?embed=1${hash}`)}"
      width="640" height="475" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>`,
  });
  t.after(site.close);
  const page = await openPage(t, { url: site.url(), wait: null, reducedMotion: "reduce" });
  return [page, () => page.frames()[1]];
}

for (const [turn, [name, { hash, first, last, right, isManual }]] of Object.entries(STORIES).entries()) {
  for (const screen of sample(Object.keys(SCREENS), 3, turn)) {
    const hand = { link: isManual ? "mouse" : "keyboard", embed: "mouse", phone: "touch" }[screen];
    test(`${name}, by ${screen} and ${hand}: read, answer, experiment, return, reload`, async (t) => {
      const [page, view] = await openOn(t, screen, hash);
      const reader = new Author(view(), hand);
      await says(view(), first);
      for (let stop = 0; !(await view().locator("#story-says").innerText()).includes(last); stop++) {
        assert.ok(stop < 8, `no stop says "${last}"`);
        await reader.press(stop === 0 && hash !== DRAWN ? "Start →" : "Next →");
      }
      if (right) await reader.press(right).then(() => says(view(), "Right."));

      const entries = await page.evaluate(() => history.length);
      const crashed = view().locator("#server-1", { hasText: "crashed" });
      await reader.press(/^S1,? /, /^Crash/);
      await layout(view(), isManual ? "board" : "tools");
      await crashed.waitFor();
      const back = link(view(), "Back to the story");
      await (hand === "keyboard" ? back.press("Enter") : back.click());
      await says(view(), last);
      await crashed.waitFor({ state: "detached" });
      if (screen === "embed") assert.equal(await page.evaluate(() => history.length), entries);
      else assert.match(await fragment(page), /&stop=\d$/);

      await page.reload();
      await says(view(), screen === "embed" ? first : last);
      await view().locator("#story-next").press("End");
      await count(view(), "The end");
      assert.equal(await view().getByText("Election Safety is violated:").count(), Number(name.includes("bug")));
    });
  }
}

const most = (measure) => {
  const stories = [...shippedScenarios()].filter(([, text]) => /\bask /.test(text) && !/^goal /m.test(text));
  return `#demo=${stories.reduce((a, b) => (measure(b[1]) > measure(a[1]) ? b : a))[0]}`;
};
const longest = (pattern) => (text) => Math.max(0, ...(text.match(pattern) ?? []).map((line) => line.length));
const CROWDED = [
  "#demo=figure-8",
  DRAWN,
  most(longest(/\b(note|stop) .*/g)),
  most(longest(/\bask .*/g)),
  most(longest(/(^about .*\n)+/gm)),
  most((text) => Number(/^servers (\d+)/m.exec(text)?.[1] ?? 5)),
  most(longest(/^start .*/gm)),
  text("servers 9", "set load 200/s", "at 1s partition S1 S2 | S3 S4 | S5 S6 S7 S8 S9", "note Long logs."),
];

for (const [turn, [screen, options]] of Object.entries(SCREENS).entries()) {
  test(`nothing is clipped or covered in crowded stories, and the layout stays the same: ${screen}`, async (t) => {
    const page = await openPage(t, { ...options, reducedMotion: "reduce" });
    for (const hash of sample([...new Set(CROWDED)], 3, turn)) {
      await command(page, "load", { link: hash });
      // The layout is final once the story is simulated to its end.
      await page.locator("#story-next").press("End");
      await count(page, "The end");
      await frames(page);
      const fixed = await fixedParts(page);
      await page.keyboard.press("Home");
      for (let position = ""; position !== "The end"; await page.keyboard.press("PageDown")) {
        await page.locator("#lesson-events").waitFor({ state: "detached" });
        await frames(page);
        position = await page.locator("#story-count").innerText();
        assert.deepEqual(await hiddenParts(page), [], `${hash}, ${position}`);
        assert.deepEqual(await fixedParts(page), fixed, `${hash}, ${position}`);
      }
    }
  });

  test(`axe is silent at the beginning, a question and the end: ${screen}`, async (t) => {
    const page = await openPage(t, { ...options, colorScheme: screen === "phone" ? "dark" : "light" });
    for (const stop of ["0", "2", "end"]) {
      await command(page, "load", { link: `#demo=double-vote&stop=${stop}` });
      await frames(page);
      await axe(page);
    }
  });
}

test("a phone and an embed say in a whole sentence what the servers do wrong", async (t) => {
  const page = await openPage(t, { query: "?embed=1", hash: "#demo=votes-counted-by-message&stop=1" });
  const rule = page
    .getByRole("note")
    .getByText("Bug: A candidate counts the messages with a vote, so a duplicate counts twice.");
  for (const width of [320, 640]) {
    await page.setViewportSize({ width, height: 568 });
    await rule.waitFor();
    assert.ok(await rule.evaluate((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 1));
  }
});

test("Next moves the messages, a second press skips, and a story that waits needs no frames", async (t) => {
  const page = await openPage(t, { hash: `${DRAWN}&stop=2`, prepare: countWork });
  await page.keyboard.press("ArrowRight");
  const drawn = await page.locator(".picture .messages").evaluate((layer) => layer.innerHTML);
  await page.waitForFunction((drawn) => document.querySelector(".picture .messages").innerHTML !== drawn, drawn);
  await button(page, "Skip the motion").dispatchEvent("click");
  await says(page, "Three.");
  await frames(page, 10);
  await staysTheSame(page, () => page.evaluate(() => window.asked));
  await page.keyboard.press("ArrowLeft");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.keyboard.press("ArrowRight");
  const { playing, servers } = await state(page);
  assert.deepEqual([playing, servers[0].role], [false, "leader"]);
});

test("Play all ends when the last write is copied, and Keep running goes on", async (t) => {
  const hash = text("servers 3", "at 400ms stop Look.", "at 500ms write x=1", "note A write.");
  const page = await openPage(t, { hash, reducedMotion: "reduce" });
  await button(page, "Play all").click();
  await count(page, "The end");
  await says(page, "A write. Since then:");
  const end = await state(page);
  assert.deepEqual([end.playing, ...end.servers.map(({ commit }) => commit)], [false, 2, 2, 2]);
  await button(page, "Keep running").click();
  await until(page, "time runs", ({ t }) => t > end.t);
});

test("a question hides the later headings until it is skipped, and a message shows its checks", async (t) => {
  const page = await openPage(t, { hash: "#demo=double-vote&stop=2" });
  const last = page.locator(".stop-list li:visible").last();
  await last.getByText("After the question").waitFor();
  await button(page, "Show the answer").click();
  await says(page, "The right answer is");
  await last.getByText("votes again").waitFor();
  await button(page, /from S3 to S2/).press("Enter");
  await page.locator(".message-card .check[data-broken]").waitFor();
  await axe(page);
});

test("an answer stays in view until the run decides, and an embed's experiment offers an action", async (t) => {
  const hash = "#demo=prevote-reject-term-ignored&stop=1";
  const page = await openPage(t, { ...SCREENS.embed, hash, reducedMotion: "reduce" });
  await button(page, "Yes").click();
  await says(page, "You answered “Yes”.");
  await button(page, "To the end →").click();
  await says(page, "Wrong.");
  assert.equal(await page.getByText("You answered").count(), 0);
  await button(page, "Experiment").click();
  await button(page, /^Crash/).click();
  await page.locator("#server-1", { hasText: "crashed" }).waitFor();
});

test("an experiment inside a step is cut at its line, and a copy has the whole story", async (t) => {
  const page = await openPage(t, { hash: `${text("at 5ms crash S1", "note One.", "crash S2", "note Two.")}&stop=1` });
  await button(page, "Experiment from here").click();
  await layout(page, "tools");
  assert.match(await scenario(page), /note One\.\n$/);
  await page.goBack();
  await count(page, "1 of 2");
  await openLink(page, DRAWN);
  await button(page, "Edit a copy").click();
  await button(page, "Stop 3: Three.").waitFor();
});

test("a moment, an answer and a linked file lead into the story, and an unknown stop is refused", async (t) => {
  const page = await openPage(t, { fresh: true });
  for (const rest of ["&at=100ms", "&at=100ms&in=answer&of=terms&answer=about"]) {
    await openLink(page, `#demo=terms${rest}`);
    await button(page, "Read from the start").click();
    await count(page, "Preview");
  }
  await page.route("**/own.raft", (route) => route.fulfill({ body: "raft 1\nat 1ms note A.\nat 2ms note B.\n" }));
  await openLink(page, "#src=own.raft&stop=2");
  await says(page, "B.");
  await button(page, "← Back").click();
  assert.equal(await fragment(page), "#src=own.raft&stop=1");
  await openLink(page, "#demo=terms&stop=99");
  await page.getByRole("alert").getByText("The story has no such stop.").waitFor();
});

test("a read-only embed has no experiment, and its host still steps by events", async (t) => {
  const page = await openPage(t, { query: "?embed=1&readonly=1", hash: "#demo=leader-crash&stop=end" });
  await page.locator("#server-1").click();
  await page.keyboard.press("c");
  assert.equal(await page.getByRole("button", { name: /^(Experiment|Crash)/ }).count(), 0);
  await button(page, "Again").click();
  assert.equal((await command(page, "step", { n: 7 })).value, 7);
  const stepped = await state(page);
  assert.deepEqual((await command(page, "load", { link: "#demo=leader-crash&event=7" })).value, stepped);
});

/**
 * The page looks at the clock after each slice of work. This clock counts those looks as 0.2 ms each, so a frame does
 * the same work on every machine. `window.mostLooks` is their highest number in one frame.
 */
const tickAtEachLook = (page) =>
  page.addInitScript(() => {
    const request = requestAnimationFrame.bind(window);
    let looks = 0;
    performance.now = () => ++looks * 0.2;
    window.requestAnimationFrame = (work) =>
      request((time) => {
        const before = looks;
        work(time);
        window.mostLooks = Math.max(window.mostLooks ?? 0, looks - before);
      });
  });

for (const [name, lines, end] of [
  ["400 stops", Array.from({ length: 399 }, (_, n) => `at ${n + 2}s note N${n + 2}.`), "N400."],
  ["a condition that never holds", ["when S1 is down within 400s note Never."], "The story ends early"],
  ["a stop after an hour", ["at 3600s note Late."], "The story ends early"],
]) {
  test(`a story with ${name} leaves the tab responsive`, { timeout: 300_000 }, async (t) => {
    const prepare = (page) => Promise.all([countWork(page), tickAtEachLook(page)]);
    const page = await openPage(t, { hash: text("servers 3", "at 1ms note First.", ...lines), prepare });
    await count(page, "Preview");
    await page.keyboard.press("End");
    await page.locator(".ways-onward").waitFor({ timeout: 240_000 });
    const { asked, mostLooks } = await page.evaluate(() => ({ asked: window.asked, mostLooks: window.mostLooks }));
    t.diagnostic(`${asked} frames, each with at most ${mostLooks} slices`);
    assert.ok(asked >= 25, "the simulation is spread over many frames");
    assert.ok(mostLooks <= 80, "each frame ends with its budget");
    await says(page, end);
    await page.keyboard.press("Home");
    await count(page, "Preview");
  });
}

test("a stop shows the messages that caused it, and the keyboard reaches the others", async (t) => {
  const steps = ["at 0ms timeout S1", "at 25ms stop S1 wins.", "at 45ms stop S1 commits."];
  const page = await openPage(t, { hash: `${text("servers 3", "set latency 10ms", ...steps)}&stop=1` });
  const shows = (count) => page.waitForFunction((n) => document.querySelectorAll(".flight").length === n, count);
  await shows(2);
  await page.locator("#picture-summary").getByText("Vote, from S2 to S1, arrived.").waitFor({ state: "attached" });
  await page.getByRole("button", { name: "from S2 to S1, arrived" }).click();
  await page.locator(".message-card").getByText("Is voteGranted true?").waitFor();
  await page.getByRole("button", { name: "Show 2 other messages" }).press("Enter");
  await shows(4);
  await page.getByRole("button", { name: "Hide other messages" }).press("Space");
  await shows(2);
  await says(page, "S1 wins.");
});
