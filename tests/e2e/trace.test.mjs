// A log of another Raft implementation: the page reads it, checks it for safety violations and shows it step by step.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { actionsOf } from "./lib/cards.mjs";
import { bigTrace, drop, line, logFile, openTraces } from "./lib/logs.mjs";
import { command, showEvents, state } from "./lib/play.mjs";

const openPage = pages({ before, after });

test("a trace of 100,000 events is read while the page lives, and the planted double vote is found at its line", async (t) => {
  const page = await openPage(t, { fresh: true });
  const dialog = await openTraces(page);
  await dialog.getByLabel("Log file").setInputFiles(logFile(t, bigTrace(100_000, 81_277)));
  const finding = dialog.getByRole("region", { name: "Violations" }).getByRole("button").first();
  await finding.waitFor();
  assert.match(await finding.innerText(), /^line 81277: S2 voted twice in term \d+: for S\d, then for S\d \(see line \d+\)$/);
  await dialog.getByText("Events: 100000. Servers: 5.").waitFor();

  // It stands where it goes wrong, and every view shows that line.
  const place = dialog.getByRole("slider", { name: "Position in the log" });
  assert.equal(await place.getAttribute("aria-valuetext"), "line 81277");
  const now = dialog.getByRole("list", { name: "Events" }).locator("[aria-current=true]");
  assert.match(await now.innerText(), /81277\s+S2 votes for S\d in term/);
  const servers = dialog.getByRole("region", { name: "Servers at this line" }).getByRole("img");
  assert.match(await servers.getAttribute("aria-label"), /leader/);

  // To the very start by the keyboard: nobody leads.
  await place.focus();
  await page.keyboard.press("Home");
  assert.equal(await place.getAttribute("aria-valuetext"), "line 0");
  assert.doesNotMatch(await servers.getAttribute("aria-label"), /leader/);
  await dialog.getByRole("button", { name: "Next leader" }).click();
  assert.match(await servers.getAttribute("aria-label"), /leader/);
  await dialog.getByRole("button", { name: "Next violation" }).click();
  assert.equal(await place.getAttribute("aria-valuetext"), "line 81277");
});

test("this page's own run is a trace without a finding", async (t) => {
  const page = await openPage(t, { hash: "#demo=figure-7&in=tools" });
  const dialog = await openTraces(page);
  await dialog.getByRole("button", { name: "Use this page's run" }).click();
  await dialog.getByText("No violations of Raft's safety properties.").waitFor();
  await dialog.getByRole("img", { name: "Space-time diagram of the log" }).waitFor();
});

test("what cannot be checked is refused with its line, markup stays text, and the next trace is read", async (t) => {
  const page = await openPage(t, { paused: true });
  const dialog = await openTraces(page);
  await dialog.getByText("Or paste its text").click();
  const area = dialog.getByRole("textbox", { name: "Or paste its text" });
  const read = dialog.getByRole("button", { name: "Check" });
  await area.fill(`${line("S1", "term", { term: 1 })}\n${line("S1", "vote", { term: 1 })}`);
  await read.click();
  await dialog.getByRole("alert").getByText('This log cannot be checked: 2: the event "vote" has no field "for"').waitFor();
  await area.fill("hello");
  await read.click();
  await dialog.getByRole("alert").getByText("nothing was checked").waitFor();
  const name = "<img src=x onerror=alert(1)>";
  await area.fill([line(name, "vote", { term: 1, for: name }), line(name, "leader", { term: 1 })].join("\n"));
  await read.click();
  await dialog.getByText("No violations of Raft's safety properties.").waitFor();
  assert.equal(await page.locator("img[src=x]").count(), 0);
  await dialog.getByRole("list", { name: "Events" }).getByText(`${name} leads term 1`).waitFor();
});

test("a dropped log of etcd says first what went wrong, and shows that line", async (t) => {
  const page = await openPage(t);
  const at = (second, msg) => JSON.stringify({ level: "info", ts: `2024-05-01T10:00:${second}Z`, logger: "raft", caller: "etcdserver/zap_raft.go:77", msg });
  const slow = at("05.000", "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk");
  const lines = [at("00.010", "8e9e05c52164694d became leader at term 2"), slow, at("06.010", "91bc3c398fb3c146 became leader at term 3")];
  await drop(page, "etcd.log", lines.join("\n"));
  const dialog = page.getByRole("dialog", { name: "Check your own Raft's log" });
  const cause = dialog.getByText(/^8e9e05c52164694d loses its leadership: the leader did not send its heartbeats in time/);
  await cause.waitFor();
  const [first, rest] = [await cause.boundingBox(), await dialog.getByText(/^No violations/).boundingBox()];
  assert.ok(first.y < rest.y, "the cause comes first");
  await dialog.getByText(slow).waitFor();
});

test("a dropped recording of a failed test plays its messages up to the problem", async (t) => {
  const page = await openPage(t);
  const at = (time, server, event, fields) => JSON.stringify({ t: time, server, event, ...fields });
  const recording = [
    at(0, "S1", "term", { term: 1 }),
    at(0, "S1", "vote", { term: 1, for: "S1" }),
    at(0, "S1", "send", { to: "S2", message: 1, type: "vote" }),
    at(0, "S3", "send", { to: "S2", message: 2, type: "vote" }),
    at(80, "S2", "receive", { message: 1 }),
    at(80, "S2", "vote", { term: 1, for: "S1" }),
    at(90, "S2", "receive", { message: 2 }),
    at(90, "S2", "vote", { term: 1, for: "S3" }),
    at(90, "S2", "problem", { text: "S2 voted for both S1 and S3 in term 1 (§5.2).", raft: "S2 rejects the request." }),
  ];
  await drop(page, "seed-3.jsonl", recording.join("\n"));
  const dialog = page.getByRole("dialog", { name: "Check your own Raft's log" });
  await dialog.getByText("S2 voted for both S1 and S3 in term 1 (§5.2).").waitFor();
  await dialog.getByText("Raft does this instead: S2 rejects the request.").waitFor();

  // Two votes fly to S2, and move with each frame.
  const votes = dialog.locator(".messages .capsule");
  await votes.nth(1).waitFor();
  assert.deepEqual(await votes.allTextContents(), ["vote", "vote"]);
  const first = await votes.first().getAttribute("transform");
  await page.waitForFunction((first) => document.querySelector(".trace .capsule").getAttribute("transform") !== first, first);
  await dialog.getByRole("button", { name: "Pause" }).click();

  // At the end, S2 has both messages.
  await dialog.getByRole("button", { name: "To the end" }).click();
  assert.equal(await dialog.locator(".messages :is(.capsule, .token)").count(), 0);
  const place = dialog.getByRole("slider", { name: "Position in the log" });
  assert.match(await place.getAttribute("aria-valuetext"), /^line 8, 90/);
  await dialog.getByRole("button", { name: "Play" }).click();
  await votes.first().waitFor();
});

test("the logs of several servers show who led, and the same faults are played", async (t) => {
  const page = await openPage(t, { paused: true });
  const dialog = await openTraces(page);
  const raft = (time, words) => `2024-05-02 10:00:${time} I | raft: ${words}\n`;
  const first = [
    raft("00.100000", "a1 became candidate at term 5"),
    raft("00.200000", "a1 became leader at term 5"),
  ];
  const second = [
    raft("00.150000", "b2 [logterm: 4, index: 3, vote: 0] cast MsgVote for a1 [logterm: 4, index: 3] at term 5"),
    raft("21.000000", "b2 became candidate at term 6"),
    raft("21.500000", "b2 became leader at term 6"),
  ];
  const file = (name, lines) => ({ name, mimeType: "text/plain", buffer: Buffer.from(lines.join("")) });
  await dialog.getByLabel("Log files").setInputFiles([file("one.log", first), file("two.log", second)]);
  const leaders = dialog.getByRole("region", { name: "Leaders" });
  const rows = leaders.locator("tbody tr");
  await rows.first().waitFor();
  assert.deepEqual(
    await rows.evaluateAll((all) => all.map((row) => [...row.cells].slice(0, 2).map((cell) => cell.textContent))),
    [
      ["5", "a1"],
      ["6", "b2"],
    ],
  );
  await leaders.getByRole("button", { name: "Try this in the simulator" }).click();
  await dialog.waitFor({ state: "hidden" });
  await page.getByText("The leaders of a real cluster").first().waitFor();
});

test("a file that is refused leaves no verdict of the log before it", async (t) => {
  const dialog = await openTraces(await openPage(t, { hash: "#demo=figure-7&in=tools" }));
  const verdict = dialog.getByText("No violations of Raft's safety properties.");
  await dialog.getByRole("button", { name: "Use this page's run" }).click();
  await verdict.waitFor();

  const buffer = Buffer.from(`${line("Zo\xeb", "leader", { term: 1 })}\n`, "latin1");
  await dialog.getByLabel("Log file").setInputFiles({ name: "old.jsonl", mimeType: "text/plain", buffer });
  await dialog.getByRole("alert").getByText("old.jsonl: Line 1 is not UTF-8").waitFor();
  assert.equal(await verdict.count(), 0);
});

test("pasted logs show every leader with its end and its reason, also after Back from the simulator", async (t) => {
  const page = await openPage(t, { paused: true });
  const dialog = await openTraces(page);
  const raft = (second, words) => `${new Date(Date.UTC(2024, 4, 2, 10, 0, second)).toISOString()} I | raft: ${words}`;
  const logs = { a1: [], b2: [] };
  for (let term = 1; term <= 120; term++) {
    const id = term % 2 ? "a1" : "b2";
    logs[id].push(
      raft(10 * term, `${id} became candidate at term ${term}`),
      raft(10 * term, `${id} became leader at term ${term}`),
      raft(10 * term + 8, `${id} stepped down to follower since quorum is not active`),
      raft(10 * term + 8, `${id} became follower at term ${term}`),
    );
  }
  await dialog.getByText("Or paste its text").click();
  await dialog.getByRole("textbox", { name: "Or paste its text" }).fill(`${[...logs.a1, ...logs.b2].reverse().join("\n")}\n`);
  await dialog.getByRole("button", { name: "Check" }).click();

  const leaders = dialog.getByRole("region", { name: "Leaders" });
  const cells = (row) => leaders.locator("tbody tr").nth(row).locator("td").allInnerTexts();
  await leaders.getByText("No line names a later leader.").waitFor();
  assert.deepEqual((await cells(1)).slice(0, 5), ["2", "b2", "2024-05-02 10:00:20.000", "2024-05-02 10:00:28.000", "2s"]);
  await leaders.getByRole("columnheader", { name: "From (UTC)" }).waitFor();
  const last = await cells(119);
  assert.deepEqual(last.slice(0, 5), ["120", "b2", "2024-05-02 10:20:00.000", "2024-05-02 10:20:08.000", ""]);
  assert.match(last[5], /^no majority\s+line 2: /);

  await leaders.getByRole("button", { name: "Try this in the simulator" }).click();
  await page.getByText("The leaders of a real cluster").first().waitFor();
  await page.goBack();
  await leaders.getByText("No line names a later leader.").waitFor();
});

test("local times are not called UTC, and a term that a restart loses is a violation", async (t) => {
  const dialog = await openTraces(await openPage(t, { paused: true }));
  await dialog.getByText("Or paste its text").click();
  /** @param {string[]} lines */
  const check = async (lines) => {
    await dialog.getByRole("textbox", { name: "Or paste its text" }).fill(`${lines.join("\n")}\n`);
    await dialog.getByRole("button", { name: "Check" }).click();
  };

  await check(["raft2024/05/02 10:00:01 INFO: a1 became leader at term 2"]);
  const leaders = dialog.getByRole("region", { name: "Leaders" });
  await leaders.getByRole("columnheader", { name: "From", exact: true }).waitFor();
  assert.doesNotMatch(await leaders.innerText(), /UTC/);

  await check([
    line("S2", "vote", { term: 1, for: "S1" }),
    line("S1", "leader", { term: 1 }),
    line("S2", "restart", {}),
    line("S2", "term", { term: 0 }),
    line("S2", "vote", { term: 1, for: "S3" }),
    line("S3", "leader", { term: 1 }),
  ]);
  await dialog.getByRole("status").getByText("2 violations").waitFor();
});

/** The recording of a test in which S2 answers a vote request by leading the same term. */
const TWO_LEADERS = [
  { event: "run", protocol: 1, scenario: "raft 1\nservers 2\nat 1s expect safe\n" },
  ...[1, 2].map((server) => ({
    event: "step",
    t: 0,
    server: `S${server}`,
    input: { type: "start", protocol: 1, server, voters: [1, 2], disk: {}, election_timeout: [150, 300], heartbeat: 50 },
    answer: {
      effects: server === 1 ? [{ type: "set_timer", timer: "election", ms: 20 }] : [],
      role: "follower",
      term: 0,
      note: `S${server} waits`,
    },
  })),
  {
    event: "step",
    t: 20,
    server: "S1",
    input: { type: "timer", timer: "election" },
    answer: { effects: [{ type: "send", to: 2, message: { type: "vote" } }], role: "leader", term: 1, vote: 1 },
  },
  {
    event: "step",
    t: 35,
    server: "S2",
    input: { type: "message", from: 1, message: { type: "vote" } },
    answer: { effects: [], role: "leader", term: 1, vote: 2 },
  },
];

test("the recorded run of a program opens like any other run", async (t) => {
  const page = await openPage(t);
  await drop(page, "election.jsonl", TWO_LEADERS.map((line) => JSON.stringify(line)).join("\n"));
  await page.getByText("S1 and S2 are both leaders of term 1 (§5.2).").first().waitFor();
  const roles = async () => (await state(page)).servers.map((server) => server.role);
  assert.deepEqual(await roles(), ["leader", "leader"]);
  await showEvents(page);
  await page.getByText("S2: S2 waits").waitFor();
  await page.getByRole("group", { name: "Logs, one row per server" }).waitFor();

  // Nobody knows the checks of a program, so the card of its message has only the fields.
  await command(page, "seek", { t: 21_000 });
  await page.keyboard.press("m");
  const card = page.locator(".message-card");
  await card.getByRole("definition").first().waitFor();
  assert.equal(await card.getByRole("button", { name: /^(Follow|If it arrived)/ }).count(), 0);
  await card.getByRole("button", { name: "Close" }).click();

  // The past is there. For another future, the page needs the program.
  await command(page, "seek", { t: 10_000 });
  assert.deepEqual(await roles(), ["follower", "follower"]);
  await page.getByRole("button", { name: /^S2 / }).first().click();
  const menu = actionsOf(page, "S2");
  await menu.getByRole("button", { name: /^Crash/ }).click();
  await page.getByRole("button", { name: /^S2 / }).first().click();
  await menu.getByRole("button", { name: /^Restart/ }).click();
  await command(page, "play");
  await page.getByText("Only S2's program knows how the run goes on from here").waitFor();
});

test("the traceback of a program keeps its lines, and the story has only its first one", async (t) => {
  const page = await openPage(t);
  const text = "S2: The program ended instead of an answer.\n    | File raft.py, line 7\n    | KeyError: term";
  const campaign = TWO_LEADERS.at(-2);
  const lines = [
    ...TWO_LEADERS.slice(0, -2),
    { ...campaign, answer: { ...campaign.answer, printed: ["\u001b[31mI lead\u001b[0m"] } },
    { ...TWO_LEADERS.at(-1), answer: undefined },
    { event: "problem", text },
  ];
  await drop(page, "ended.jsonl", lines.map((line) => JSON.stringify(line)).join("\n"));
  assert.match(await page.locator("#stop-says.traceback").innerText(), /line 7\n +\| KeyError/);
  await showEvents(page);
  await page.getByText("S1: I lead").first().waitFor();
  assert.doesNotMatch(await page.locator(".line", { hasText: "The program ended" }).innerText(), /KeyError/);
});
