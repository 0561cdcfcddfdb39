// The kinds of run. Each opens in the sandbox at one moment, at which the leader has crashed and has no successor.

import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { drop } from "../lib/logs.mjs";
import { changed, RAFT } from "../lib/mistakes.mjs";
import { settled } from "../lib/place.mjs";
import { button, command, openTab, raftlab, raftlabPath, state, until } from "../lib/play.mjs";
import { copyProgram, run, write } from "../lib/program.mjs";

/** The moment, in microseconds. */
export const MOMENT = 600_000;

const FAULTS = "at 400ms crash S1\npartition S2 | S3\nat 600ms note The end.\n";
const ONE_LEADER = `at 0ms timeout S1\nat 200ms write x=1\n${FAULTS}`;
const TWO_CANDIDATES = `at 0ms timeout S1\ntimeout S2\ncut S1-S2\nat 400ms crash S1\ncrash S2\nat 600ms note The end.\n`;
const TWO_SUCCESSORS =
  "at 0ms timeout S1\nat 200ms write x=1\nat 500ms crash S1\nat 590ms timeout S2\ntimeout S3\nat 600ms note The end.\n";
const DRAWN = `drawn\nset network manual\nat 0ms timeout S1\nsettle\nwrite x=1\nsettle\nstop S1 leads.\n${FAULTS}`;

export const KINDS = {
  plain: { lines: ONE_LEADER },
  drawn: { lines: DRAWN },
  exercise: { lines: `goal leader\n${ONE_LEADER}` },
  paxos: { lines: `protocol multi-paxos\n${ONE_LEADER}` },
  rule: { lines: `rule majority = voters / 2 + 2\n${ONE_LEADER}` },
  violated: { lines: `bug double-vote\n${TWO_CANDIDATES}` },
  correct: { lines: ONE_LEADER, code: RAFT },
  broken: { lines: TWO_SUCCESSORS, code: changed(["&& isFree ", ""]) },
  recorded: { lines: "", isRecording: true },
};

/**
 * Tests a program that starts only the first election. Returns the recording of a failed test.
 * @param {string} folder
 */
function record(folder) {
  writeFileSync(
    join(folder, "once.mjs"),
    changed(['if (input.timer === "election")', 'if (input.timer === "election" && state.term === 0)']),
  );
  spawnSync(raftlabPath(), ["test", "--stage", "re-election", "--seeds", "1..2", "--", process.execPath, "once.mjs"], {
    cwd: folder,
  });
  return join(folder, "raftlab-failures", "re-election-a-new-leader-replaces-a-crashed-leader.jsonl");
}

/** Returns the scenario of a kind. */
export const textOf = ({ lines }) => `raft 1\ntitle The run\nservers 3\nset latency 10ms\n${lines}`;

/** Returns the servers that are down. */
export const down = ({ state }) => state.servers.filter(({ role }) => role === "down").map(({ id }) => id);

/** Waits until a tool offers its service or refuses it. Returns the reason of a refusal. */
export async function refusal(reason, service) {
  await reason.or(service).first().waitFor({ timeout: 60_000 });
  return (await reason.isVisible()) ? reason.innerText() : undefined;
}

/** Presses a control that saves a file. Returns its path. */
export async function save(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  return file.path();
}

/** Returns the time of the run's first crash in milliseconds, from the list of events. */
export async function crashTime(page) {
  await openTab(page, "Events");
  return Number.parseFloat(
    await page.getByRole("tabpanel").getByRole("listitem").filter({ hasText: "crashes" }).first().innerText(),
  );
}

async function goToMoment(page) {
  await command(page, "pause");
  await command(page, "seek", { t: MOMENT });
  await until(page, "the moment", (now) => now.t === MOMENT && !now.playing, 60_000);
  await settled(page);
}

/** Opens the run of a kind as its user would. Returns its page. */
async function openRun(kind, openPage, recording) {
  const hash = recording ? "#tools" : `#text=${encodeURIComponent(textOf(kind))}&at=600ms&in=tools`;
  const page = await openPage({ hash, stored: ["tools", "panel"] });
  if (recording) {
    await drop(page, "run.jsonl", readFileSync(recording, "utf8"));
    await button(page, /^Library.*a new leader/).waitFor();
  } else if (kind.code) {
    await write(page, kind.code);
    await run(page);
  }
  await goToMoment(page);
  return page;
}

/**
 * Opens a kind of run, and collects what the tools are compared with.
 * @param {string} name
 * @param {(options: object) => Promise<import("playwright-core").Page>} openPage
 * @param {string} folder A temporary folder.
 */
export async function openKind(name, openPage, folder) {
  const kind = KINDS[name];
  const program = [process.execPath, copyProgram("javascript", "mjs", folder)];
  const ownProgram = join(folder, "own.mjs");
  writeFileSync(ownProgram, kind.code ?? RAFT);
  const recording = kind.isRecording ? record(folder) : undefined;
  const page = await openRun(kind, openPage, recording);

  await button(page, "Share").click();
  const link = await page.locator("#share-link").inputValue();
  await page.keyboard.press("Escape");

  const source = recording ? recording.replace(/jsonl$/, "raft") : `#text=${encodeURIComponent(textOf(kind))}`;
  return {
    kind: name,
    page,
    /** The state at the moment, as the embed protocol reports it. */
    state: await state(page),
    text: raftlab("format", source),
    /** What a user passes to `raftlab`: the link, or the file of the recording. */
    input: recording ?? link,
    majority: name === "rule" ? 3 : 2,
    isUnsafe: name === "violated" || name === "broken",
    hasProgram: Boolean(kind.code || recording),
    isRecording: Boolean(recording),
    /** The commands of a correct program, and of the one that plays this run. */
    program,
    ownProgram: [process.execPath, ownProgram],
    folder,
    openPage,
    goToMoment() {
      return goToMoment(this.page);
    },
    /** Replaces the page by a fresh one, after a tool has changed the run. */
    async reopen() {
      await this.page.goto("about:blank");
      this.page = await openRun(kind, openPage, recording);
    },
  };
}
