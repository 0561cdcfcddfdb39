// Eight stories that people have drawn elsewhere, as the presses that draw them on an empty whiteboard. `ends` checks
// the state at the last stop.

import assert from "node:assert/strict";

import { card } from "./whiteboard.mjs";

const QUIET = "Deliver until quiet";
const BETWEEN = /^Deliver all between/;
const logs = ({ servers }) => servers.map(({ log }) => log.join(" "));
const leaders = ({ servers }) => servers.filter(({ role }) => role === "leader").map(({ id, term }) => `${id}@${term}`);

/** MIT 6.824, notes of Raft (2), "how to roll back quickly". */
const backUp = (log) => ({
  async draw(author) {
    await author.logs("S1", log, "4 6 6 6", "4 6 6 6");
    await author.type("Term: S1", "5\n");
    await author.type("Term: S2", "7\n");
    await author.choose("Role: S2", "leader");
    await author.protocol("Log repair by", "term");
    await author.press("Heartbeat: S2");
    await author.keep("S2 sends prevLogTerm 6.");
    await author.pile(2, 1, "Deliver");
    assert.match(await card(author.page), /prevLogIndex 4 prevLogTerm 6 .* S1 restarts its timer, and replies false/);
    await author.keep("S1 rejects.");
    await author.press("Deliver the reply");
    assert.match(await card(author.page), /hintIndex \d \* hintTerm \d \* .* nextIndex goes from 5 to 2/);
    await author.keep("nextIndex jumps to 2.");
    await author.pile(2, 1, "Deliver");
    await author.keep("One rejection was enough.");
  },
  ends: (state) => assert.deepEqual(logs(state), ["4 6 6 6", "4 6 6 6", "4 6 6 6"]),
});

/** Stack Overflow, answer 76035506. */
const twoCrashes = (holders, crashed, heir, ends) => ({
  async draw(author) {
    await author.servers("a", "b", "c", "d", "e");
    await author.choose("Role: a", "leader");
    await author.press(/^Go to the moves/);
    await author.menu("a", "Write to it");
    for (const holder of holders) await author.pile(1, holder, BETWEEN);
    await author.keep(`${holders.length + 1} of 5 servers have the entry.`);
    await author.press("Drop all");
    for (const server of crashed) await author.menu(server, "Crash");
    await author.menu(heir, "Time out");
    await author.press(QUIET);
    await author.keep(`${heir} leads, and hands the entry on.`);
  },
  ends: (state) => assert.deepEqual([leaders(state), logs(state)], ends),
});

export const STORIES = {
  "back up by a term, from 4 5 5": { ...backUp("4 5 5"), hand: "keyboard" },
  "back up by a term, from 4 4 4": backUp("4 4 4"),
  "back up by a term, from 4": backUp("4"),
  "two crashes after the commit": {
    ...twoCrashes([2, 3], ["a", "b"], "c", [["S3@2"], ["1", "1", "1", "1", "1"]]),
    hand: "touch",
  },
  "two crashes before the commit": twoCrashes([2], ["a", "e"], "b", [["S2@2"], ["1", "1", "1", "1", ""]]),

  // github.com/atomix/copycat/issues/265
  "the empty AppendEntries": {
    async draw(author) {
      await author.servers("A", "B", "C");
      await author.type("First index", "8\n");
      await author.logs("A", "1 1c 1", "1 1c", "1 1c");
      await author.breakRule("Commitment", "Commit only as far as logs match");
      await author.protocol("Replication", "Pipelined");
      await author.keep("Only A has entry 10.");
      await author.press("Time out: B", QUIET);
      await author.menu("A", "Crash");
      await author.press("Write: B", QUIET, "Write: B", QUIET);
      await author.keep("B has committed up to 11.");
      await author.press("Restart: A", "Heartbeat: B");
      await author.pile(2, 1, "Deliver");
      assert.match(
        await card(author.page),
        /leaderCommit 11 prevLogIndex 9 .* entries none .* The rule follower-commit is broken here/,
      );
      await author.keep("A commits its own entry 10.");
    },
    ends: ({ servers: [a], violations }) =>
      assert.deepEqual([a.commit, a.log[9], violations], [10, 1, ["state-machine-safety"]]),
  },

  // The Secret Lives of Data, "Log Replication".
  "two leaders": {
    async draw(author) {
      await author.servers("A", "B", "C", "D", "E");
      await author.choose("Role: B", "leader");
      await author.press(/^Go to the moves/, "More …", "Partition …");
      await author.sides(["A", "B"]);
      await author.press("Partition", "Time out: C", QUIET);
      await author.keep("Two leaders.");
      await author.write("x=3", "B");
      await author.write("x=8", "C");
      await author.press(QUIET);
      await author.keep("Only 8 is committed.");
      await author.press("Heal links", "Heartbeat: C", QUIET);
      await author.keep("All logs have only 8.");
      assert.deepEqual(
        await author.page.locator(".picture .cell").getByText(/^x=/).allTextContents(),
        Array(5).fill("x=8"),
      );
    },
    ends: (state) => assert.deepEqual([leaders(state), logs(state)], [["S3@2"], ["2", "2", "2", "2", "2"]]),
  },

  // The FAQ of openraft, on wiping one node.
  "the wiped disk": {
    async draw(author) {
      await author.servers("N1", "N2", "N3", "N4", "N5");
      await author.choose("Role: N1", "leader");
      await author.press(/^Go to the moves/);
      await author.write("x=a", "N1");
      await author.pile(1, 2, BETWEEN);
      await author.pile(1, 3, BETWEEN);
      await author.keep("Committed on three of five.");
      await author.press("Drop all");
      await author.menu("N3", "Disk and clock", "Crash and wipe its disk");
      await author.press("Restart: N3");
      await author.menu("N1", "Crash");
      await author.keep("N3 is empty, N1 is down.");
      await author.press("Time out: N5", QUIET);
      await author.keep("N5 leads without the entry.");
    },
    ends: (state) =>
      assert.deepEqual([leaders(state), logs(state)[4], state.violations], [["S5@2"], "", ["leader-completeness"]]),
  },

  // github.com/Hoverbear/old-raft-rs/issues/27
  "the deaf server": {
    async draw(author) {
      await author.choose("Role: S1", "leader");
      await author.press(/^Go to the moves/);
      await author.menu("S3", "Links", "Cut its incoming links");
      await author.keep("S3 hears nothing.");
      await author.press("Time out: S3", QUIET);
      await author.keep("S1 steps down.");
      await author.press("Time out: S1", QUIET, "Time out: S3", "Time out: S3", QUIET);
      await author.keep("And again.");
    },
    ends: (state) => assert.deepEqual([leaders(state), state.servers.map(({ term }) => term)], [[], [4, 4, 4]]),
  },

  // isno/theByteBook, section 6.4.3
  "from three to five": {
    async draw(author) {
      await author.breakRule("Membership changes", "Joint consensus for several voters");
      await author.press("Time out: S3", QUIET, "Write: S3", QUIET);
      await author.press("More …", "Change voters …", "S4 new", "S5 new", "Change voters");
      await author.press("More …", "Partition …");
      await author.sides(["S1", "S2"]);
      await author.press("Partition", QUIET);
      await author.keep("Two configurations.");
      await author.press("Time out: S5", "Time out: S1", QUIET);
      await author.keep("Two leaders of term 2.");
    },
    ends: (state) =>
      assert.deepEqual(
        [leaders(state), state.servers.map(({ config }) => config.voters.length)],
        [
          ["S1@2", "S5@2"],
          [3, 3, 5, 5, 5],
        ],
      ),
  },

  // github.com/scylladb/scylladb/issues/9552. No rule expresses its bug, so B accepts the entry.
  "sent again after a snapshot": {
    async draw(author) {
      await author.servers("A", "B", "C");
      await author.type("First index", "9\n");
      await author.logs("A", "1 1c", "1 1c", "1 1c");
      await author.type("Term: A", "2\n");
      await author.choose("Role: A", "leader");
      await author.press("Write: A");
      await author.pile(1, 3, BETWEEN);
      await author.press("Heartbeat: A");
      await author.pile(1, 2, "Deliver");
      await author.press("Drop all");
      await author.keep("B has committed 11. Its reply is lost.");
      await author.menu("B", "Snapshot");
      await author.press("Heartbeat: A");
      await author.pile(1, 2, "Deliver");
      assert.match(
        await card(author.page),
        /prevLogIndex 10 .* It is in the snapshot.* B restarts its timer, and replies true/,
      );
      await author.keep("Correct Raft accepts it.");
    },
    ends: ({ servers, violations }) => assert.deepEqual([servers[1].commit, violations], [11, []]),
  },
};
