// The ring keeps at least half of its column's height, whatever the page says above and under it.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { command, openLink, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const text = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}`;

/** Plays to the next stop, `stops` times. */
const stops = (stops) => async (page) => {
  for (let n = 0; n < stops; n += 1) {
    await command(page, "speed", { value: 10 });
    await command(page, "play");
    await until(page, "it stops", ({ playing }) => !playing);
  }
};

/** Two leaders of one term, because S2 votes twice; then the scenario asks. */
const TWO_VOTES = text(
  "title Two votes in one term",
  "servers 3",
  "set network manual",
  "set election-timeout 5s..6s",
  "bug double-vote",
  "at 0ms timeout S1",
  "timeout S3",
  "after 10ms deliver S1->S2 vote",
  "deliver S2->S1 vote-reply",
  "after 10ms deliver S3->S2 vote",
  "deliver S2->S3 vote-reply",
  'after 10ms ask "Which rule does S2 break?" ("A server votes once in a term") "A leader never deletes an entry" "A vote goes to a log that is at least as up to date"',
);

const CRASH = "#demo=leader-crash&at=585ms";

const STATES = {
  "a first visit": { hash: "#tools" },
  "a crash": { hash: CRASH },
  "a question": { hash: "#demo=first-election&at=0ms", act: stops(1) },
  "a violation": { hash: `${TWO_VOTES}&at=0ms`, act: stops(1) },
  "a violation and a question": { hash: `${TWO_VOTES}&at=0ms`, act: stops(2) },
  "a stall": { hash: `${text("servers 3", "set latency 400ms")}&at=20s` },
  "an exercise": { hash: "#demo=two-leaders&in=tools" },
  "an exercise and a text": { hash: "#demo=two-leaders&at=0ms", act: stops(1) },
  "a solved exercise": { hash: `${text("title A leader", "about Elect a leader.", "goal leader within 2s")}&at=1s` },
  "a lesson": { hash: "#lesson=9" },
  "a lesson and a question": { hash: "#lesson=old-leader&stop=4" },
  "nine servers and a lens": {
    hash: `${text("servers 9", "clients 3", "at 1s write x=1")}&at=1.2s`,
    act: async (page) => {
      for (const key of ["b", "2"]) await page.keyboard.press(key);
    },
  },
};

const WINDOWS = [
  { width: 1280, height: 800 },
  { width: 1024, height: 640 },
  { width: 390, height: 844 },
];

const FIGURE = { viewport: { width: 640, height: 400 }, query: "?embed=1&poster=0" };

/** The picture's share of the height, and what cannot be seen of the servers and of the first answer. */
const look = (page) =>
  page.evaluate(() => {
    const box = (element) => element.getBoundingClientRect();
    const frame = box(document.querySelector(".picture-box"));
    const discs = [...document.querySelectorAll(".picture .server .face")].map((face) => {
      const { x, y, width, height } = box(face);
      return { x: x + width / 2, y: y + height / 2, r: height / 2 };
    });
    const overlap = (a, b) => Math.hypot(a.x - b.x, a.y - b.y) < a.r + b.r;
    const inside = ({ x, y, r }) => x - r >= frame.left && x + r <= frame.right && y - r >= frame.top && y + r <= frame.bottom;
    const notes = document.querySelector(".notes, .talk, .viewer");
    const buttons = [...notes.querySelectorAll(".stop-card button, .violation > button, .violation-line button, .talk-buttons button, #story-next")];
    const first = buttons.find((button) => box(button).height > 0);
    return {
      share: frame.height / box(document.querySelector("main")).height,
      overlapping: discs.some((a, n) => discs.slice(n + 1).some((b) => overlap(a, b))),
      outside: discs.filter((disc) => !inside(disc)).length,
      hidden: first && box(first).bottom > box(notes).bottom ? first.innerText : "",
    };
  });

async function checkHeight(page, screen) {
  // The picture fits itself to a box that has changed.
  await frames(page);
  const { share, ...seen } = await look(page);
  assert.ok(share >= 0.5, `${Math.round(share * 100)} % of the height in ${screen}`);
  assert.deepEqual({ screen, ...seen }, { screen, overlapping: false, outside: 0, hidden: "" });
}

describe("the picture has half of the height", () => {
  const stored = ["tools", "panel", "diagram"];
  for (const [name, { hash, act }] of Object.entries(STATES)) {
    test(`${name}, in three windows`, async (t) => {
      const page = await openPage(t, { stored, hash });
      await act?.(page);
      for (const viewport of WINDOWS) {
        await page.setViewportSize(viewport);
        await checkHeight(page, `${viewport.width}x${viewport.height}`);
      }
    });

    test(`${name}, in a figure`, async (t) => {
      const page = await openPage(t, { stored, hash, ...FIGURE });
      await act?.(page);
      await checkHeight(page, "a figure");
    });
  }
});

test("an exercise shows its task from the first moment, and while the scenario says something", async (t) => {
  const page = await openPage(t, { stored: ["tools"], hash: "#demo=two-leaders&at=0ms" });
  const task = page.getByRole("main").getByText("Your task");
  assert.equal((await state(page)).t, 0);
  assert.ok(await task.isVisible());
  await stops(1)(page);
  assert.ok(await task.isVisible());
  await axe(page);
});

test("the facts of a violation make room for a question, and one press brings them back", async (t) => {
  const page = await openPage(t, { hash: `${TWO_VOTES}&at=0ms` });
  const facts = page.locator(".violation li").first();
  await stops(1)(page);
  assert.ok(await facts.isVisible());
  await stops(1)(page);
  assert.ok(await facts.isHidden());
  await page.locator("#open-violation").press("Enter");
  assert.ok(await facts.isVisible());
  await axe(page);
});

test("the course is found by its name", async (t) => {
  const page = await openPage(t, { stored: ["tools"] });
  await page.getByRole("banner").getByRole("button", { name: /^Library/ }).click();
  await page.getByRole("button", { name: "Start the course" }).click();
  await page.getByRole("region", { name: /^Chapter 1 of 21/ }).waitFor();
  await openLink(page, CRASH);
  await page.getByRole("region", { name: /^Chapter 1 of 21/ }).waitFor({ state: "detached" });
});
