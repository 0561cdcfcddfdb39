// A correct Raft in JavaScript, and the typical mistakes of students as changes of its text.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** The correct program. It passes all stages without optional inputs. */
export const RAFT = readFileSync(new URL("../../../core/cli/tests/students/javascript/raft.mjs", import.meta.url), "utf8");

/** Returns the program with each text replaced by its partner. */
export function changed(...changes) {
  const change = (code, [right, wrong]) => {
    assert.equal(code.split(right).length, 2, `the program contains this text once: ${right}`);
    return code.replace(right, wrong);
  };
  return changes.reduce(change, RAFT);
}

/** This change alone is correct: Figure 2 has no empty entry of a new leader. */
export const NO_EMPTY_ENTRY = ["state.log.push({ term: state.term });", ""];

/** Each entry has its own key on the disk, and no write removes a key. */
const KEY_FOR_EACH_ENTRY = [
  ["vote: state.vote, log: state.log }", "vote: state.vote, ...state.log }"],
  ["input.disk.log ?? []", "Object.keys(input.disk).filter((key) => key >= 0).map((key) => input.disk[key])"],
];

/** A vote needs both a last term and a length that are not below the voter's. */
const NO_SHORTER_LOG = ["message.lastTerm > lastTerm || (message.lastTerm === lastTerm &&", "(message.lastTerm >= lastTerm &&"];

/** Each mistake with its program, and with the words of a verdict that names it. */
export const MISTAKES = [
  ["votes twice in a term", /voted for both/, ["&& isFree ", ""]],
  ["counts a repeated vote twice", /necessary votes/, ["state.votes.add(from)", "state.votes.add({ from })"]],
  ["counts a vote of an earlier term", /necessary votes/, ["message.term === state.term && message.granted", "message.granted"]],
  ["keeps its vote in a new term", /still has its vote/, ["state.vote = null;", ""]],
  ["restarts its timer after a refused vote", /timer again/, ["  if (granted) {", '  if (state.role !== "leader") waitForLeader(state);\n  if (granted) {']],
  ["sends only one heartbeat", /has no heartbeat timer/, ['state.effects.push(setTimer("heartbeat", state.heartbeat));', ""]],
  ["keeps its election timer as the leader", /gives up its own term/, ['state.effects.push(stopTimer("election"));', ""]],
  ["starts no election timer when it steps down", /has no election timer/, ['"heartbeat"));\n    waitForLeader(state);', '"heartbeat"));']],
  ["forgets its vote in a crash", /forgot this vote/, ["input.disk.vote ?? null", "null"]],
  ["compares logs by length alone", /log is older/, ["message.lastTerm > lastTerm || (message.lastTerm === lastTerm && message.lastIndex >= last)", "message.lastIndex >= last"]],
  ["ignores the term of the previous entry", /another entry before it|before it was committed/, ["termAt(state, message.previous) !== message.previousTerm", "message.previous > state.log.length"]],
  ["removes entries without a conflict", /removes only entries that conflict/, ["message.entries.findIndex((entry, n) => termAt(state, message.previous + 1 + n) !== entry.term)", "message.entries.length > 0 ? 0 : -1"]],
  ["commits an entry of an earlier term (Figure 8)", /Figure 8/, NO_EMPTY_ENTRY, [" && termAt(state, index) === state.term", ""]],
  ["trusts a reply of an earlier term", /before it was committed/, [" || message.term !== state.term) return", ") return"]],
  ["keeps matchIndex from its earlier term", /before it was committed/, ["state.match.set(server, 0)", "state.match.set(server, state.match.get(server) ?? 0)"]],
  ["takes its own last index as matchIndex", /before it was committed.*the leader counts more than/, ["Math.max(state.match.get(from), message.match)", "state.log.length"]],
  ["does not store a follower's entries", /./, ["...message.entries.slice(conflict));\n    save(state);", "...message.entries.slice(conflict));"]],
  ["answers before its disk has written", /S2 answers S1 before its write is on disk/, ["  return state.effects;", '  return state.effects.sort((a, b) => (a.type === "write") - (b.type === "write"));']],
  ["wins with half of the votes", /2 of 3 necessary votes/, ["isMajority(state, state.votes.size)", "2 * state.votes.size >= state.voters.length"]],
  ["commits with half of the copies", /2 of 3 necessary servers/, ["isMajority(state, copies)", "2 * copies >= state.voters.length"]],
  ["leaves removed entries on its disk", /removes all entries after it, also from its disk/, ...KEY_FOR_EACH_ENTRY],
  ["votes for no shorter log", /S1 does not vote for S\d.* is at least as up to date/, NO_SHORTER_LOG],
  ["stays a candidate under a leader", /S3 stays a candidate after the message/, ["  follow(state, message.term);\n  state.leader", "  state.leader"]],
].map(([name, says, ...changes]) => ({ name, says, code: changed(...changes) }));

/** Further mistakes, for the explanations of `raftlab test`: core/cli/tests/cli/typical_mistakes.rs. */
export const FURTHER_MISTAKES = [
  ["votes for no shorter log, and reports no log", NO_SHORTER_LOG, [", log: state.log.map((entry) => entry.term)", ""]],
  ["counts its own copy before it is on disk", ["input.command });\n        save(state);", "input.command });\n        state.effects.push({ ...write({ log: state.log }), id: input.id });"]],
  ["does not wait for its numbered writes", ["  return state.effects;", '  return state.effects.map((effect) => (effect.type === "write" ? { ...effect, id: 1 } : effect));']],
  ["has the same timeout as all others", ["input.election_timeout", "200"]],
  ["never goes back in a follower's log", ["if (!message.ok) {", "if (!message.ok) {\n    return;"]],
].map(([name, ...changes]) => ({ name, code: changed(...changes) }));
