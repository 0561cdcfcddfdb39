// The texts of the picture as the browser measures them: none overlaps another, leaves the picture or is too small.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { sample } from "./lib/effort.mjs";
import { atRest, measure } from "./lib/picture.mjs";
import { command, openLink, raftlab, until } from "./lib/play.mjs";

const openPage = pages({ before, after });

const SCENARIOS = [
  "write-and-commit",
  "leader-crash",
  "minority-leader-and-heal",
  "figure-7",
  "figure-8",
  "stale-read",
  "joint-consensus",
  "snapshot-laggard",
  "split-vote",
  "paxos-figure-8",
];

/** Returns the times of a scenario's marks, in microseconds. */
function marks(name) {
  const story = raftlab("run", `core/library/scenarios/${name}.raft`);
  const times = [...story.matchAll(/^ *([\d.]+) ms {2}This moment is marked/gm)].map(([, ms]) => Math.round(ms * 1_000));
  assert.ok(times.length > 0, `${name} has marks`);
  return times;
}

const MARKS = new Map(SCENARIOS.map((name) => [name, marks(name)]));

const PLACES = {
  "rows on a desktop": { viewport: { width: 1280, height: 800 }, query: "?", smallest: 13 },
  "rows on a phone": { viewport: { width: 390, height: 844 }, query: "?", smallest: 12 },
  "a figure with a ring": { viewport: { width: 640, height: 420 }, query: "?embed=1&view=ring,legend&poster=0&", smallest: 13 },
};

/** Returns true if the browser has a font with Chinese letters, which are one em wide. */
const hasChinese = (page) =>
  page.evaluate(() => {
    const pen = Object.assign(document.createElement("canvas").getContext("2d"), { font: "100px sans-serif" });
    return pen.measureText("领").width >= 95;
  });

for (const [index, language] of ["en", "zh"].entries()) {
  for (const [place, { viewport, query, smallest }] of sample(Object.entries(PLACES), 2, index)) {
    test(`${place}, ${language}: the texts fit at each mark of ten scenarios`, { timeout: 180_000 }, async (t) => {
      const page = await openPage(t, { stored: ["diagram"], viewport, query: `${query}lang=${language}`, reducedMotion: "reduce" });
      if (language === "zh") assert.ok(await hasChinese(page), "install a Chinese font, such as fonts-wqy-microhei");
      const [found, seen] = [[], { texts: 0, messages: 0 }];
      for (const name of SCENARIOS) {
        await openLink(page, `#demo=${name}&at=1us`);
        await until(page, name, (now) => now.t === 1 && !now.playing);
        // At a mark, messages have just left their sender. A little later, they are on their way.
        for (const time of MARKS.get(name).flatMap((time) => [time, time + 6_000])) {
          await command(page, "seek", { t: time });
          await until(page, `${time} µs of ${name}`, (now) => now.t === time);
          await atRest(page);
          const { faults, texts, messages } = await measure(page, smallest);
          found.push(...faults.map((fault) => `${name} at ${time} µs: ${fault}`));
          Object.assign(seen, { texts: seen.texts + texts, messages: seen.messages + messages });
        }
      }
      assert.deepEqual(found, []);
      assert.ok(seen.texts > 500 && seen.messages > 50, JSON.stringify(seen));
    });
  }
}
