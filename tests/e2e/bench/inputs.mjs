// The inputs of the part `actions`. A seed chooses their words, servers and times, but not their size.

import { deflateRawSync } from "node:zlib";

import { bigTrace } from "../lib/logs.mjs";

const WORDS =
  `the leader follower candidate entry term vote log commits sends waits crashes restarts asks majority index
  heartbeat timer client write reply because after before every no its and then again`.split(/\s+/);

/** Returns a deflated link, because the plain text of a large input is too long for one. */
export const hashOf = (text) => `#s1.${deflateRawSync(text).toString("base64url")}`;

const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));

export class Inputs {
  #state;

  constructor(seed) {
    this.#state = seed;
  }

  /** Returns a whole number from 0 to below a limit, from a linear congruential generator. */
  below(limit) {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  sentence(length = 10) {
    return `Now ${times(length, () => WORDS[this.below(WORDS.length)]).join(" ")}.`;
  }

  #header(...lines) {
    return ["raft 1", `seed ${1 + this.below(1_000)}`, ...lines, ""].join("\n");
  }

  /** Returns a scenario with about so many lines, whose actions are not indented. */
  unformatted(lines) {
    const step = () => `after ${1 + this.below(9)}ms\nwrite x=${this.below(100)}\nmark m${this.below(100)}\n`;
    return this.#header() + times(Math.round(lines / 3), step).join("");
  }

  /** Returns a story with a write before each stop. */
  story(stops) {
    const stop = (n) => `after ${20 + this.below(20)}ms write x=${n}\nafter 60ms stop ${this.sentence()}\n`;
    return this.#header("at 0ms timeout S1", "after 100ms mark elected") + times(stops, stop).join("");
  }

  /** Returns a story of the whiteboard, in which each stop follows an election and a write. */
  drawing(stops) {
    const stop = (n) => {
      const server = `S${1 + this.below(3)}`;
      const moves = [`timeout ${server}`, "settle", `write x=${n} to ${server}`, "settle", `stop ${this.sentence()}`];
      return moves.map((move) => `at 0ms ${move}\n`).join("");
    };
    return this.#header("servers 3", "set network manual", "drawn") + times(stops, stop).join("");
  }

  /** Returns a run that lasts so many seconds, with a load in writes per second. */
  steadyRun(seconds, load) {
    return this.#header(`set load ${load}/s`, `at ${seconds}s stop End.`);
  }

  idleRun(seconds) {
    return this.#header(`at ${seconds}s stop End.`);
  }

  /** Returns a run in which a server is down for a part of each second, during a write. */
  faultyRun(seconds) {
    const second = (n) => {
      const server = `S${1 + this.below(5)}`;
      const steps = [`crash ${server}`, `write x=${n}`, `restart ${server}`];
      return steps.map((step, index) => `at ${1_000 * n + 300 * (index + 1)}ms ${step}\n`).join("");
    };
    return this.#header() + times(seconds, second).join("");
  }

  /** Returns saved runs that open a link at different moments. */
  savedRuns(count, link) {
    return savedList(times(count, (n) => ({ name: this.sentence(3), at: n, link: `${link}&at=${n}ms` })));
  }

  /** Returns saved stories of the whiteboard, with ten stops each. */
  savedStories(count) {
    const link = () => `${hashOf(this.drawing(10))}&at=0ms&event=0&in=board`;
    return savedList(times(count, (n) => ({ name: this.sentence(3), at: n, link: link(), id: `s${n}`, draft: [] })));
  }

  /** Returns an exercise, and a table with the solution of each student. */
  homework(students) {
    const goal = ["servers 3", "goal leader and not one leader within 5s", "allow 1 partition"];
    const exercise = this.#header(...goal, "at 0ms timeout S1", "when S1 is leader mark elected");
    const row = (n) =>
      `Student ${n},${hashOf(`${exercise}after ${this.below(100)}ms isolate S${1 + this.below(3)}\n`)}`;
    return { exercise, table: ["name,link", ...times(students, row)].join("\n") };
  }

  /** Returns the trace of another implementation, with a violation in its second half. */
  trace(lines) {
    return bigTrace(lines, lines / 2 + this.below(lines / 2));
  }

  /** Returns lines in the style of etcd's log. */
  serverLog(lines) {
    const time = (n) => new Date(Date.UTC(2024, 0, 1) + 100 * n).toISOString();
    return times(lines, (n) => JSON.stringify({ level: "info", ts: time(n), msg: this.sentence() })).join("\n");
  }

  program(lines) {
    return times(lines, (n) => `const value${n} = ${this.below(1_000)}; // ${this.sentence(4)}\n`).join("");
  }
}

const savedList = (runs) => JSON.stringify({ raftPlayground: 1, runs });
