// A sentence points: its words look like their things, what it names keeps its colour, and the rest turns pale.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { eventually } from "./lib/place.mjs";
import { command, showEvents, state, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const run = (...lines) => `#text=${encodeURIComponent(["raft 1", "at 0ms timeout S1", "at 100ms write x=1", ...lines, ""].join("\n"))}`;

/** Returns the servers that are not pale. A pale leader has a tinted rim, and a crashed server is always pale. */
const lit = (page) =>
  page.evaluate(() => {
    const names = [...document.querySelectorAll(".picture-box .server .name")];
    const isPale = (name) => {
      const { fill, stroke } = getComputedStyle(name.closest(".server").querySelector(".face"));
      return name.getAttribute("fill") === "var(--on)" ? fill !== stroke : name.getAttribute("fill") === "var(--soft)";
    };
    return names.filter((name) => !isPale(name)).map((name) => name.textContent);
  });

/** Waits until exactly these servers are lit. */
async function lights(page, servers) {
  assert.deepEqual(await eventually(() => lit(page), servers), servers);
}

/** Checks that a sentence has the words of these servers, and that the picture lights them. */
async function points(page, sentence, servers) {
  for (const id of servers) await sentence.locator(".word-server", { hasText: id }).first().waitFor({ timeout: 60_000 });
  await lights(page, servers);
}

const waits = (page) => until(page, "it waits", ({ playing }) => !playing, 60_000);

for (const [language, query] of Object.entries({ English: "", Chinese: "?lang=zh-Hans" })) {
  describe(`in ${language}`, () => {
    const isInLanguage = async (sentence) => assert.equal(/\p{Script=Han}/u.test(await sentence.innerText()), query !== "");

    test("the sentence of the start", async (t) => {
      const page = await openPage(t, { query });
      const sentence = page.locator(".says");
      await sentence.locator(".is-leader").waitFor({ timeout: 60_000 });
      await points(page, sentence, ["S1"]);
      await isInLanguage(sentence);
    });

    test("the sentence with all tools, until a lens takes its place; pointing at a word lights its thing", async (t) => {
      const page = await openPage(t, { query, hash: `${run("at 300ms crash S4")}&at=420ms` });
      await page.keyboard.press("w");
      const sentence = page.locator(".says");
      await sentence.locator(".word-client").waitFor();
      await command(page, "seek", { t: 600_000 });
      await sentence.locator(".is-down").waitFor();
      await lights(page, ["S1", "S2", "S3", "S5"]);
      await command(page, "seek", { t: 421_000 });
      await points(page, sentence, ["S1"]);
      await isInLanguage(sentence);
      await sentence.locator(".word-server", { hasText: "S1" }).hover();
      await page.locator("#server-1[data-lit]").waitFor();
      await page.mouse.move(3, 3);
      await command(page, "seek", { t: 600_000 });
      await page.keyboard.press("q");
      await lights(page, ["S1", "S2", "S3", "S5"]);
    });

    test("the text of a lesson, while the run waits", async (t) => {
      const page = await openPage(t, { query, hash: "#lesson=write-and-commit" });
      const sentence = page.locator("#stop-says");
      await points(page, sentence, ["S3"]);
      await isInLanguage(sentence);
      await axe(page);
      await command(page, "speed", { value: 0.001 });
      await page.locator("#lesson-go-on").click();
      await lights(page, ["S1", "S2", "S3", "S4", "S5"]);
    });

    test("the answer to a question of the reader", async (t) => {
      const page = await openPage(t, { query });
      await page.locator("#question").fill("is a heartbeat special");
      await page.keyboard.press("Enter");
      const sentence = page.locator("#answer .sentence").first();
      await sentence.locator(".word-message").first().waitFor();
      await isInLanguage(sentence);
      assert.ok((await lit(page)).length < (await state(page)).servers.length, await sentence.innerText());
    });

    test("a text and a question of an author, also in a presentation", async (t) => {
      const [stop, ask, note] = query
        ? ["S2和S3都有x=1。", "S4有条目2吗？", "S5也有。"]
        : ["S2 and S3 have x=1.", "Does S4 have entry 2?", "So does S5."];
      const page = await openPage(t, { query, hash: run(`at 300ms stop ${stop}`, `at 310ms ask "${ask}" (Yes) No`, `at 320ms note ${note}`).concat("&in=tools") });
      const sentence = page.locator("#stop-says");
      await command(page, "speed", { value: 1 });
      await points(page, sentence, ["S2", "S3"]);
      assert.equal(await sentence.locator(".word-entry.is-known").innerText(), "x=1");
      await command(page, "play");
      await points(page, sentence, ["S4"]);
      await page.keyboard.press(";");
      await points(page, page.locator(".viewer"), ["S4"]);
      await command(page, "seek", { t: 330_000 });
      await points(page, page.locator(".speech"), ["S5"]);
    });

    test("the selected line of the event list, and the answer of Why?", async (t) => {
      const page = await openPage(t, { stored: ["panel"], query, hash: `${run("at 300ms crash S4", "at 350ms restart S4")}&at=600ms` });
      await showEvents(page);
      // With all tools, nothing is pale in a quiet cluster.
      const all = ["S1", "S2", "S3", "S4", "S5"];
      await page.locator(".says .word-client").waitFor();
      await lights(page, all);
      const line = page.locator(".story .line", { hasText: /^350\.0/ });
      await line.locator("time").click();
      await page.mouse.move(3, 3);
      await points(page, line, ["S4"]);
      await isInLanguage(line);
      assert.equal(await page.locator(".story .sentence").count(), 1);
      await page.keyboard.press("Escape");
      await command(page, "seek", { t: 600_000 });
      await lights(page, all);
      assert.equal(await page.locator(".story .sentence").count(), 0);
      await page.keyboard.press("2");
      await page.keyboard.press("/");
      const answer = page.locator(".facts-of");
      await answer.locator(".word-server", { hasText: "S2" }).first().waitFor();
      await isInLanguage(answer);
      await lights(page, ["S1", "S2"]);
    });
  });
}
