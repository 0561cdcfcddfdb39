// Random scenarios with settings, faults and texts from the whole language. A seed always gives the same one.

import { deflateRawSync } from "node:zlib";

import { shippedScenarios } from "./shipped.mjs";

/** Real headers: what the shipped scenarios switch off, replace or take from other systems. */
const shippedLines = (word) => [...new Set([...shippedScenarios().values()].flatMap((text) => text.match(new RegExp(`^${word} .*`, "gm")) ?? []))];
const [BUGS, RULES] = ["bug", "rule"].map(shippedLines);

const SETTINGS = [
  ...["loss 10%", "duplicate 20%", "latency 1ms..60ms", "bandwidth 20KB/s", "ordered-links on", "latency-slow 90ms"],
  ...["fsync 8ms", "fsync-jitter 4ms", "fsync-slow 200ms", "disk-blocks on", "no-op off", "pre-vote on", "sessions off"],
  ...["sessions-kept 1", "reads index", "reads local", "check-quorum on\nset reads lease", "replication pipelined"],
  ...["replication streaming", "window 2", "batch 1", "adaptive-batch on", "backtrack term", "eager-commit on"],
  ...["snapshot-every 3", "snapshot-piece 16B", "load 30/s", "entry-size 1KiB", "client-timeout 100ms", "heartbeat 120ms"],
];

const ACTIONS = [
  ...["timeout A", "heartbeat leader", "crash A", "crash leader", "restart A", "restart A", "pause A", "resume A"],
  ...["write x=1", "write y=2 to A by C2", "read x", "read x from A by C2", "cas x 1 2", "append x abc", "delete x"],
  ...["lock job ttl 300ms by C1", "write x=3 token job by C1", "write z=1 ttl 200ms", "pause C2", "resume C2", "retry C1"],
  ...["partition A", "partition A B", "isolate leader", "cut A->B", "heal A-B", "heal", "set loss 50% on A->B"],
  ...["set fsync 30ms on A", "hold A->B append", "release A->B append", "deliver A->B all", "drop A->B all"],
  ...["duplicate A->B all", "transfer to A", "add S9", "remove A", "promote S8", "reconfigure A B S9", "snapshot A"],
  ...["clock A x1.5", "wipe A", "lose A last 1", "forget-vote A", "force-new-cluster A", "note A and B wait.", "stop Look at A."],
  ...["mark here", 'ask "Who leads?" A (B)', 'ask "Will A lead?" = A is leader', 'ask text "Why?"', "expect A term >= 2"],
  ...["expect one leader within 300ms", "expect linearizable", "expect commit >= 2 on majority or quiet"],
];

/** Returns the text of a scenario. */
export function randomScenario(seed) {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  const below = (count) => Math.floor((((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) >>> 8) / 2 ** 24) * count);
  const pick = (list) => list[below(list.length)];
  const sometimes = (times, line) => (below(times) === 0 ? [line] : []);
  const [servers, isPaxos] = [3 + below(5), below(12) === 0];
  // One value for each setting.
  const settings = new Map(Array.from({ length: below(6) }, () => pick(SETTINGS)).map((it) => [/(\S+) \S+$/.exec(it)[1], `set ${it}`]));
  const ofRaft = ["learners S8", "spares S9", ...settings.values(), ...sometimes(4, pick(BUGS)), ...sometimes(8, pick(RULES))];
  const header = ["raft 1", `title Random ${seed}`, `servers ${servers}`, "clients 2", `seed ${seed}`];
  header.push(...(isPaxos ? ["protocol multi-paxos"] : ofRaft), ...sometimes(6, "site east S1 S2"), ...sometimes(8, "goal no leader within 5s"));
  header.push(...sometimes(isPaxos ? 1e9 : 5, `start S1 term 3 log 1 ${pick(["1", "2", "3:x=9"])} 3\nstart S2 term 2 log ${pick(["1 2", "2"])}`));
  const actions = isPaxos ? ACTIONS.filter((action) => /^(timeout|crash|restart|write .=. ?$|partition|heal|cut|note)/.test(action)) : ACTIONS;
  const steps = Array.from({ length: 4 + below(12) }, () => {
    const [first, other] = [below(servers), 1 + below(servers - 1)];
    const action = pick(actions).replace(/\bA\b/g, `S${first + 1}`).replace(/\bB\b/g, `S${((first + other) % servers) + 1}`);
    return `after ${pick([0, 5, 40, 150, 400])}ms ${action}`;
  });
  return `${[...header, "at 0ms timeout S1", "after 60ms write x=0", ...steps].join("\n")}\n`;
}

/** Returns the link of a text, in one of two forms by turns. Only the page and `raftlab` can write the form `s2.`. */
export const asLink = (text, turn) => (turn % 2 === 0 ? `#s1.${deflateRawSync(text).toString("base64url")}` : `#text=${encodeURIComponent(text)}`);

/** The scenario `leader-crash`, as *Share* writes it. */
export const SHARE_LINK =
  "#s2.pMyombAU0V9iF1YnmZ1Y4wK3HNse-qNedKLfNdgpd_vRjs-2Q8wDV3nV0qrrlqnfs3hQSAwX5h1cd54-pcrD8BwRSU1u4asxNZtfr6Hd8avDDTGW5ZFl0vahqA2eiVhaU79Jw3dVgO5S08ItuVi6UKWxtlJGhbsrnyMGAetOIVGgyOqxNSr4Pi9qZiNJh4sEKWJiiHRlletf7elP_0eGhuY4K_qd4jcTbZJxrkeMfoSEs8pIPsOmsa04tPRgqXsC4x5n2nEqu7aW6oa4DHWxNn1noK1lZBnhiyRuPVKwyxMZkQDaMMobvZVS2u5Y715R7dIYCBBsm1us3jczvvYDV0qwAlAkSvirhf9yTzSZnNIKosr__-DX4lxcA7ygZFfbm9wpVV31g5V_M2x";
