// The states of the page that `shots.mjs` shows, and its screens.

import { EXAMPLE_NOTES, readPartition } from "./inline.mjs";
import { openLibrary, picturesDrawn } from "./library.mjs";
import { SHARED_ORIGIN } from "./manual.mjs";
import { button, command, openSettings, raftlab, until } from "./play.mjs";
import { PROGRAM_STATES } from "./program-shots.mjs";
import { keepStop } from "./whiteboard.mjs";

export const SCREENS = {
  desktop: { viewport: { width: 1280, height: 800 } },
  laptop: { viewport: { width: 1366, height: 650 } },
  zoomed: { viewport: { width: 640, height: 400 }, context: { deviceScaleFactor: 2 } },
  tablet: { viewport: { width: 820, height: 1180 }, touch: true },
  phone: { viewport: { width: 390, height: 844 }, touch: true },
  "low-phone": { viewport: { width: 390, height: 664 }, touch: true },
  sideways: { viewport: { width: 844, height: 390 }, touch: true },
  embed: { viewport: { width: 640, height: 400 }, query: "?embed=1&poster=0" },
};

const ALL = Object.keys(SCREENS);
const WINDOWS = ALL.filter((screen) => screen !== "embed");
const WITH_EMBED = ["desktop", "phone", "embed"];
const DESKTOP = ["desktop"];
const PHONES = ["phone", "low-phone", "sideways"];

/** Crashes in the past, and opens the list of what would have been. */
const otherFutures = async (page) => {
  await command(page, "pause");
  await command(page, "seek", { t: 700_000 });
  await page.keyboard.press("c");
  await command(page, "seek", { t: 1_400_000 });
  await button(page, /other branch/).click();
};
const text = (...lines) => `#text=${encodeURIComponent(["raft 1", ...lines, ""].join("\n"))}`;

const TWO_LEADERS = [
  "title Two leaders",
  "servers 3",
  "seed 3",
  "goal leader and not one leader within 5s",
  "allow 1 partition",
  "at 0ms timeout S1",
  'when S1 is leader ask text "Why did S1 win?"',
];
const EXERCISE = text(...TWO_LEADERS);
/** The results of a small class. */
const results = async (page) => {
  const solution = (answer, ...steps) =>
    text(...TWO_LEADERS.slice(0, -1), `${TWO_LEADERS.at(-1)} = ${answer}`, ...steps);
  const rows = [
    [
      "Ada Example",
      solution(
        "Its timer ran out first, so it asked for votes before the others, and both of them voted for it.",
        "after 5ms isolate S1",
      ),
    ],
    [
      "Ben Other",
      solution(
        "It was first.",
        "after 5ms isolate S1",
        "at 900ms",
        "  mark Moment 1",
        "  note S1 does not know the new term.",
      ),
    ],
    ["Eve", solution("Because.", "after 5ms crash S1")],
    ["Zoe", ""],
  ];
  await page.keyboard.press("o");
  await page.getByRole("link", { name: /^Teach a class/ }).click();
  await button(page, "Grade solutions …").click();
  const list = rows
    .map((row) => row.join("\t"))
    .join("\n")
    .replace(/[()']/g, (c) => `%${c.charCodeAt(0).toString(16)}`);
  await page.getByText("Or paste the list").click();
  await page.getByRole("textbox", { name: "Or paste the list" }).fill(list);
  await page.getByRole("button", { name: "Grade", exact: true }).click();
  await page.getByText("of 4 solved").waitFor();
};
const CRASH = "#demo=leader-crash&at=585ms";
/** Answers the question of a stop, and waits for the verdict. */
const answered = async (page) => {
  await page.locator(".prediction button").first().click();
  await page.locator(".stop-verdict:not(:empty)").waitFor();
};
/** A file of an exam. */
const printed = (form) => ({
  screens: ["desktop"],
  url: "about:blank",
  wait: null,
  act: (page) =>
    page.setContent(raftlab("exam", "--edition=2", "--level=hard", "--questions=8", "--seed=7", `--as=${form}`)),
});

/** Two leaders, on both sides of a partition. */
const SPLIT = `${text("at 0ms timeout S3", "at 270ms partition S1 S3 | S2 S4 S5", "at 280ms write x=1")}&at=1010ms`;
const CHINESE = "?lang=zh-Hans";

const press =
  (...keys) =>
  async (page) => {
    for (const key of keys) await page.keyboard.press(key);
  };

/** Keeps the server's random port out of share links. */
const fixPublicUrl = (page) =>
  page.addInitScript(() => localStorage.setItem("raft-playground.public-url", "https://school.example/raft/"));

/** Plays until a question or a violation stops the run. */
async function playToHalt(page) {
  await command(page, "speed", { value: 10 });
  await command(page, "play");
  await until(page, "a halt", ({ playing }) => !playing);
}

/** A page beside the playground, which only a release has. */
const published = (path, act) => ({ isPublished: true, path, wait: "main h1", allow: SHARED_ORIGIN, act });

/** Scrolls to the first embed of a page, and waits for its picture. */
async function showEmbed(page) {
  await page.locator("raft-playground, main iframe").first().scrollIntoViewIfNeeded();
  await page.frameLocator("main iframe >> nth=0").locator("html[data-boot=ready] .picture .server").first().waitFor();
}

/** Taps a server on a phone, which opens its menu or its card. */
const menuOfServer = (hash, server) => ({ screens: PHONES, hash, act: (page) => page.tap(`#server-${server}`) });

/**
 * A state has the options of `open`, the steps in `act`, and its `screens`, by default the desktop and the phone.
 * The report leaves out its `expectedFaults`. A state must not depend on real time.
 */
export const STATES = {
  home: { screens: ALL },
  "home-chinese": { query: CHINESE },
  "home-search": { act: (page) => page.locator("#question").fill("why is votedFor on disk") },
  chapter: { screens: [...WITH_EMBED, "sideways"], hash: "#lesson=a-majority&stop=11" },
  "chapter-answered": { query: CHINESE, hash: "#lesson=write-and-commit&stop=2", act: answered },
  level: { screens: [...WITH_EMBED, "zoomed"], hash: "#level=figure-8&moves=w11t3s23w32s12t1" },
  "level-won": { hash: "#level=anyone&moves=w11s12t3s23", act: (page) => page.click("#win-go-on") },
  "level-map": { hash: "#solved=first-write.t1s12w11s12.half.t1w11s12t3s34.end" },
  viewer: { screens: ALL, hash: "#demo=figure-8&stop=4" },
  "viewer-end": { hash: "#demo=double-vote&stop=end" },
  exercise: { screens: WITH_EMBED, hash: "#demo=two-leaders" },
  whiteboard: { hash: "#board=figure-7", wait: ".setup-row >> nth=0" },
  "whiteboard-card": {
    screens: [...WITH_EMBED, "tablet"],
    hash: `${text("servers 3", "start S1 log 1 3", "start S2 log 1 3", "start S3 log 1 2", "set network manual", "at 0ms timeout S1", "at 0ms settle S1 S2", "at 0ms deliver S1->S3 append", "at 0ms stop S3 has another entry 2.")}&in=board`,
    wait: ".check.decides",
  },
  "whiteboard-logs": { hash: "#logs=1.2.4_1.2_1.2_1_1.3", wait: ".logs-future" },
  library: { act: (page) => openLibrary(page, "Commitment").then(() => picturesDrawn(page)) },

  "embed-run": { screens: ["embed"], hash: SPLIT },
  "embed-card": { screens: ["embed"], hash: SPLIT, act: (page) => page.click("#server-4") },
  "embed-all-parts": { query: "?embed=1&poster=0&view=all&controls=all", hash: SPLIT },
  "embed-trial": { screens: ["embed"], hash: "#trial=batch&at=1s" },
  "embed-snapshot": { screens: ["embed"], hash: "#demo=snapshot-laggard&at=715ms" },
  "embed-streaming": { screens: ["embed"], hash: "#demo=streaming-heartbeats&at=2.950s" },
  "embed-joint": { screens: ["embed"], hash: "#demo=joint-consensus&at=230ms" },
  "embed-paxos": { screens: ["embed"], hash: "#demo=paxos-old-log&at=370ms" },
  "embed-inline": { screens: ["embed"], query: "?embed=1&inline=1&caption=1", hash: "#demo=write-and-commit&stop=4" },
  notes: EXAMPLE_NOTES,
  "notes-partition": { ...EXAMPLE_NOTES, act: readPartition },
  "print-run": { screens: ["desktop", "embed"], hash: SPLIT, act: (page) => page.emulateMedia({ media: "print" }) },
  "print-exam": printed("sheet"),
  "print-key": printed("key"),

  sandbox: { screens: WINDOWS, hash: SPLIT },
  "sandbox-settings": { screens: WINDOWS, hash: SPLIT, act: (page) => openSettings(page) },
  "sandbox-server": { hash: SPLIT, act: press("4", "Enter") },
  "sandbox-message": {
    hash: `${text("at 0ms timeout S1")}&at=5ms`,
    act: (page) => page.locator("[id^=flight-]").first().press("Enter"),
  },
  "sandbox-story": { hash: SPLIT, act: (page) => keepStop(page, "S3 cannot commit.") },
  "sandbox-diagram": { stored: ["diagram"], hash: CRASH },
  "sandbox-why": { hash: CRASH, act: press("2", "/") },
  "sandbox-highlight": { hash: SPLIT, act: press("b") },
  "sandbox-rules": { hash: CRASH, act: press("!") },
  "sandbox-branches": { hash: "#demo=first-election&at=900ms", act: otherFutures },
  "sandbox-question": { hash: "#demo=first-election&in=tools", act: playToHalt },
  "sandbox-violation": {
    screens: ["desktop", "phone", "sideways"],
    hash: text("servers 3", "bug double-vote", "at 0ms cut S1-S2", "at 0ms timeout S1", "at 0ms timeout S2"),
    act: playToHalt,
  },
  "sandbox-exercise": { hash: "#demo=two-leaders&at=1s&in=tools" },
  "sandbox-load": { hash: `${text("set load 200/s", "at 0ms timeout S1")}&at=2s`, act: (page) => openSettings(page) },
  "sandbox-trial": { hash: "#trial=batch&at=1s" },
  "sandbox-15-servers": { screens: ["laptop", "phone"], hash: `${text("servers 15", "at 400ms write x=1")}&at=1s` },
  "sandbox-chinese": { stored: ["panel"], query: CHINESE, hash: SPLIT },
  "sandbox-projector": { screens: DESKTOP, query: "?theme=projector", hash: CRASH },
  "sandbox-code": PROGRAM_STATES.code,

  "menu-exercise": menuOfServer("#demo=two-leaders", 3),
  "menu-long-exercise": menuOfServer("#demo=observed-crash", 3),
  "menu-sandbox": menuOfServer(SPLIT, 3),
  "menu-viewer": menuOfServer("#demo=figure-8&stop=4", 3),

  "published-contents": published("docs/"),
  "published-manual": published("docs/interface.html#the-picture"),
  "published-manual-table": published("docs/scenario-language.html#settings"),
  "published-manual-embed": published("docs/scenario-guide.html", showEmbed),
  "published-manual-search": { ...published("docs/?search=offline"), wait: "#mdbook-searchresults li >> nth=0" },
  "published-manual-menu": {
    ...published("docs/teach.html", (page) => page.tap("#mdbook-sidebar-toggle")),
    screens: ["phone"],
    // The sidebar pushes the text aside.
    expectedFaults: /leaves the window/,
  },
  "published-library": published("s/"),
  "published-story": published("s/figure-8.html"),
  "published-questions": published("a/"),
  "published-answer": published("a/entry-on-a-majority.html", showEmbed),
  "published-course": published("course/#one-vote"),
  "published-course-chinese": published("course/zh-Hans.html"),

  "dialog-share": { hash: "#demo=figure-8&stop=4", prepare: fixPublicUrl, act: press("s") },
  "dialog-help": { act: press("?") },
  "dialog-exam": { hash: "#exam=2.mixed.hard.8.7", prepare: fixPublicUrl, wait: "#exam-preview" },
  "dialog-grades": { hash: EXERCISE, act: results },
  "dialog-compare": {
    hash: "#demo=paxos-old-log&at=1.200s&compare=protocol.raft.multi-paxos",
    act: (page) => page.getByRole("region", { name: "Multi-Paxos" }).waitFor(),
  },
  "error-link": { hash: text("at 0ms crsh S1"), act: (page) => page.getByRole("alert").waitFor() },
  "error-browser": {
    allow: /has no WebAssembly/,
    wait: "[role=alert]",
    prepare: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
  },
};
